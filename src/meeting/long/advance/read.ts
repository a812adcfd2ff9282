// A meeting whose rules allow votes in advance, as a vote in writing.

import type { ISql } from 'postgres'
import {
  advanceTermsText,
  advanceUntil,
  type AskedItem,
  readAskedItems,
} from '../../../secretariat/advance.ts'
import { isRejection } from '../../../hub/rejection.ts'
import { withoutDirections } from '../../../hub/text.ts'
import { guess, majorityOn } from '../../parts/agenda/invitation/kinds.ts'
import type { Rules } from '../../assembly/rules.ts'
import { readTerms } from '../../assembly/terms.ts'
import { usualTerms } from '../data.ts'
import type { Question } from '../questions.ts'
import { instantOf, type Vote } from '../read.ts'
import { isBefore } from '../phases.ts'
import { canonical, sha256 } from '../../minutes/hashes.ts'
import type { AskedBefore } from '../../model/advance.ts'
import { codeOf } from '../../store/states.ts'

/** A draft is checked only when it is put. One that would be refused then is not asked before either. */
function questionOn({ item, label, title, text, draft, isUsual }: AskedItem, rules: Rules): Question[] {
  const usual = draft.kind === 'election' ? null : majorityOn(guess({ title }).matter, rules.majorities)
  const terms = readTerms({ majority: usual, ...draft, minutes: 1 })
  if (isRejection(terms)) return []
  const { question, kind, answers, roles, election } = terms
  const asked: AskedBefore = {
    ...{ title, text, question: isUsual ? null : question, kind, answers, roles },
    ...(election && {
      election: { method: election.method, seats: election.seats, ...(election.reopen && { reopen: true }) },
    }),
  }
  const version = sha256(canonical(asked)).slice(0, 32)
  return [{ item, label, text, terms, candidates: [], isClosed: null, wording: { version, asked } }]
}

type MeetingRow = Pick<Vote, 'title' | 'association' | 'rules' | 'zone' | 'now' | 'isFixed'> & {
  until: string | null
  language: string | null
}

/** Returns null unless the meeting takes votes in advance. They end with its opening at the latest. */
export async function readAdvanceVote(sql: ISql, meeting: number): Promise<Vote | null> {
  const [row] = await sql<MeetingRow[]>`
    select m.name title, coalesce(d.association, '') association, y.rules,
      coalesce(plenum.known_zone(d.timezone), current_setting('timezone')) "zone",
      y.roll_fixed_at is not null or m.state <> ${codeOf('pending')} "isFixed",
      (select language from plenum.association) "language",
      ${instantOf(sql, sql`clock_timestamp()`)} "now", ${instantOf(sql, advanceUntil(sql, sql`y.rules #>> '{advance,days}'`))} "until"
    from membership_meeting m join plenum.assembly y on y.meeting_id = m.id left join plenum.details d using (meeting_id)
    where m.id = ${meeting}`
  if (!row?.until || !row.rules.advance) return null
  const { title, until, language, ...known } = row
  const { rules, now, isFixed } = known
  const text = advanceTermsText(row.rules.advance, language)
  const isInTime = isBefore(now, until)
  return {
    ...{ ...known, kind: 'advance', meeting, title: withoutDirections(title), text, terms: usualTerms },
    ...{
      phase: isInTime && !isFixed ? 'open' : 'over',
      opens: isInTime ? now : until,
      until,
      nominationsUntil: null,
      calledOff: null,
      chair: null,
    },
    questions: (await readAskedItems(sql, meeting)).flatMap((item) => questionOn(item, rules)),
  }
}
