import type { ISql } from 'postgres'
import { type Markup, markup } from '../../../edge/html/markup.ts'
import { readClubRules } from '../../../secretariat/club-rules.ts'
import { decisionTextsIn } from '../../../secretariat/decisions.ts'
import { utc } from '../../../secretariat/zone.ts'
import { dayText, type InvitationTexts } from '../../invitations/notice.ts'
import { boardMarkup } from '../../members/seat-list.ts'

/** The board and a link to the club rules. They are for members, and not for a guest or somebody who has left. */
export async function clubMarkup(sql: ISql, rulesAddress: string, t: InvitationTexts): Promise<Markup> {
  const rules = await readClubRules(sql)
  const day = rules && dayText(new Date(rules.day), { zone: utc }, t)
  const link =
    day && markup`<p><a href="${rulesAddress}">${decisionTextsIn(t.language)('clubRules', { day })}</a></p>`
  return markup`${await boardMarkup(sql, t.language)}${link}`
}
