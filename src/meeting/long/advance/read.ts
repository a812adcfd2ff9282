// A meeting whose rules allow votes in advance, as a vote in writing.

import type { ISql } from 'postgres'
import {
  advanceTermsText,
  advanceUntil,
  proxyCaveatText,
  readAskedItems,
} from '../../preparation/advance/items.ts'
import { isRejection } from '../../../hub/rejection.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { readTerms } from '../../assembly/terms.ts'
import { usualTerms } from '../data.ts'
import type { Question } from '../questions.ts'
import { instantOf, type Vote } from '../read.ts'
import { isBefore } from '../phases.ts'
import { codeOf } from '../../store/states.ts'
import type { Printed } from '../../preparation/advance/forms.ts'
import { withUsualMajority, wordingOf } from '../../voting/asked.ts'

/** A draft is checked only when it is put. One that would be refused then is not asked before either. */
export const questionsOn = ({ items, rules }: Printed): Question[] =>
  items.flatMap((one) => {
    const { item, label, text, background, presentWording } = one
    const terms = readTerms({ ...withUsualMajority(one, rules), minutes: 1 })
    return isRejection(terms)
      ? []
      : [
          {
            item,
            label,
            text,
            ...(background && { background }),
            ...(presentWording && { presentWording }),
            terms,
            candidates: [],
            isClosed: null,
            wording: wordingOf(one, rules),
          },
        ]
  })

type MeetingRow = Pick<Vote, 'title' | 'association' | 'rules' | 'zone' | 'now' | 'isFixed'> & {
  until: string | null
  language: string | null
}

/** Returns null unless the meeting takes votes in advance, or has taken some. They end with its opening at the latest. */
export async function readAdvanceVote(sql: ISql, meeting: number): Promise<Vote | null> {
  const [row] = await sql<MeetingRow[]>`
    select m.name title, coalesce(d.association, '') association, y.rules,
      coalesce(plenum.known_zone(d.timezone), current_setting('timezone')) "zone",
      y.roll_fixed_at is not null or m.state <> ${codeOf('pending')} "isFixed",
      (select language from plenum.association) "language",
      ${instantOf(sql, sql`clock_timestamp()`)} "now", ${instantOf(sql, advanceUntil(sql, sql`y.rules #>> '{advance,days}'`))} "until"
    from membership_meeting m join plenum.assembly y on y.meeting_id = m.id left join plenum.details d using (meeting_id)
    where m.id = ${meeting}
      and (y.rules -> 'advance' is not null or exists (select from plenum.advance_question where meeting_id = m.id))`
  if (!row?.until) return null
  const { title, until, language, ...known } = row
  const { rules, now, isFixed } = known
  const { advance } = rules
  const text = advance ? advanceTermsText(advance, proxyCaveatText(rules, language), language) : ''
  const isInTime = isBefore(now, until)
  return {
    ...{ ...known, kind: 'advance', meeting, title: withoutDirections(title), text, terms: usualTerms },
    ...{
      phase: advance && isInTime && !isFixed ? 'open' : 'over',
      opens: isInTime ? now : until,
      until,
      nominationsUntil: null,
      acceptUntil: null,
      calledOff: null,
      chair: null,
    },
    questions: advance
      ? questionsOn({ items: await readAskedItems(sql, meeting), rules: { ...rules, advance } })
      : [],
  }
}
