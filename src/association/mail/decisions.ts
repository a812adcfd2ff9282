// A meeting's decisions in a mail. They are worded once, when its minutes are listed, however many members get them.
import type { ISql } from 'postgres'
import { bodyOf, decisionLines, decisionName, wordedFor } from '../../meeting/api.ts'
import { bodyText, decisionTextsIn } from '../../secretariat/decisions.ts'
import type { WordedDecision } from '../../secretariat/result-data.ts'
import type { Holder } from '../invitations/list.ts'
import type { Notice } from '../invitations/notice.ts'
import { isForAll } from '../outlines.ts'
import { type Body, indented, strong, warning } from './body.ts'

type Told = Readonly<{
  subject: string
  decision: WordedDecision
  group: string | null
  isOfAll: boolean
  isTypedUp: boolean
  isCorrected: boolean
}>

/** Says who could vote only if that was not everybody. A guest gets what the public would. */
export async function readMailedDecisions(
  sql: ISql,
  { id, language }: Notice,
  { isGuest }: Pick<Holder, 'isGuest'>,
): Promise<Body> {
  const reader = isGuest ? 'public' : 'member'
  const rows = await sql<Told[]>`
    select ${decisionName(sql)} subject, ${wordedFor(sql, reader, language)} decision, "group", "isOfAll", is_corrected "isCorrected",
      exists (select from plenum.details where meeting_id = ${id} and typed_up_by is not null) "isTypedUp"
    from plenum.decision d,
      (select ${bodyOf(sql, sql`m.id`)} "group", ${isForAll(sql)} "isOfAll" from membership_meeting m where m.id = ${id}) voters
    where d.meeting_id = ${id} and d.worded is not null order by place`
  const [first] = rows
  if (!first) return []
  // A mail says only once when they were entered.
  const entered = first.isTypedUp ? first.decision.remarks.at(-1) : undefined
  const ownRemarks = ({ remarks }: WordedDecision): string[] => remarks.filter((one) => one !== entered)
  return [
    first.isOfAll ? '' : decisionTextsIn(language)('voters', { body: bodyText(first, language) }),
    ...rows.map(({ subject, decision }) => [
      strong(subject),
      ...decisionLines({ ...decision, remarks: ownRemarks(decision), warnings: [] }, language).map(indented),
      ...decision.warnings.map(warning),
    ]),
    rows.some(({ isCorrected }) => isCorrected) ? decisionTextsIn(language)('corrected') : '',
    entered ?? '',
  ]
}
