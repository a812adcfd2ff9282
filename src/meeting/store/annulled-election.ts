// Members see an annulment in the meeting. One that follows a reopening may come when those elected have gone home.

import type { ISql } from 'postgres'
import type { Annulment, QuestionResult } from '../assembly/data.ts'
import { recordIncident } from '../incidents/store.ts'
import type { Candidate } from '../parts/agenda/data.ts'
import { verdictOf } from '../voting/verdict.ts'

type EndedPoll = Pick<QuestionResult, 'kind' | 'outcome'> & {
  question: string
  answers: string[]
  bloc: string[] | null
  candidates: Candidate[] | null
}

function electedIn({ kind, bloc, outcome, answers }: EndedPoll): readonly string[] {
  if (!outcome) return []
  const verdict = verdictOf({ kind, bloc: bloc ?? undefined }, outcome)
  if (verdict.type === 'bloc') return verdict.elected
  return verdict.type === 'elected' ? verdict.names.flatMap((index) => answers[index] ?? []) : []
}

/** Tells those whom this poll had elected, if the meeting was finished and opened again since. */
export async function tellOfAnnulledElection(
  tx: ISql,
  meeting: number,
  poll: number,
  annulled: Annulment,
): Promise<void> {
  const [ended] = await tx<EndedPoll[]>`
    select p.question, to_json(p.answers) answers, p.kind, to_json(p.bloc) bloc, p.outcome, i.candidates
    from plenum.poll p left join plenum.item i on i.meeting_id = p.meeting_id and i.id = p.item_id
    where p.id = ${poll} and exists (select from plenum.activity where meeting = ${meeting} and act = 'reopened' and done_at > p.opened_at)`
  const names = ended ? [...electedIn(ended)] : []
  if (!ended || names.length === 0) return
  const listed = await tx<{ user: number; name: string }[]>`
    select member_id::float8 "user", name from plenum.roll where meeting_id = ${meeting} and name = any(${names}::text[])`
  // A name that was only typed means the members who have it.
  const members = names.flatMap(
    (name) =>
      ended.candidates?.find((one) => one.name === name)?.user ??
      listed.filter((one) => one.name === name).map(({ user }) => user),
  )
  const { by, reason } = annulled
  await recordIncident(tx, meeting, {
    type: 'electionAnnulled',
    question: ended.question,
    names,
    members,
    by,
    reason,
  })
}
