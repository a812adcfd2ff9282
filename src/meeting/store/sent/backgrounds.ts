import type { ISql } from 'postgres'
import type { MinutesItem } from '../../minutes/facts.ts'
import { counterpartsOf } from './counterparts.ts'
import type { WholeItem } from './differences.ts'
import { readWholePlan } from './snapshot.ts'

/** The items, each with the first background and present wording that members were sent and that it no longer has. */
export async function withSentBackgrounds(
  sql: ISql,
  meeting: number,
  items: MinutesItem[],
): Promise<MinutesItem[]> {
  const invitations = await sql<{ agenda: WholeItem[] }[]>`
    select plan -> 'items' agenda from plenum.sent_plan
    where meeting_id = ${meeting} and since = 'invitation' and not is_links_only and not is_difference order by id`
  const all = [...items, ...invitations.flatMap(({ agenda }) => agenda)]
  if (!all.some(({ background, presentWording }) => background || presentWording)) return items
  const present = await readWholePlan(sql, meeting)
  const pairs = invitations.flatMap(({ agenda }) => [...counterpartsOf(agenda, present.items)])
  return items.map((item) => {
    const sentOther = (field: 'background' | 'presentWording'): WholeItem | undefined =>
      pairs.find(([sent, now]) => now.id === item.id && sent[field] !== now[field])?.[0]
    const [reasons, wording] = [sentOther('background'), sentOther('presentWording')]
    return {
      ...item,
      ...(reasons && { backgroundSent: reasons.background ?? '' }),
      ...(wording && { presentWordingSent: wording.presentWording ?? '' }),
    }
  })
}
