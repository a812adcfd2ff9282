import type { ISql } from 'postgres'
import type { Draft } from '../preparation/advance/items.ts'
import { copyPapers } from '../../secretariat/papers.ts'

export const hasTellers = async (sql: ISql, meeting: number): Promise<boolean> =>
  (await sql`select from plenum.election where meeting_id = ${meeting} and tellers > 0`).count > 0

type Item = {
  id: number
  draft: Draft
  candidates: object[]
  isNominated: boolean
  withdrawn: number[] | null
}

/** A question without its withdrawn names, unless it has no others. */
function withoutWithdrawn({ withdrawn, ...item }: Item): Omit<Item, 'withdrawn'> {
  const stays = (_: unknown, n: number): boolean => !withdrawn?.includes(n)
  const { election, answers = [] } = item.draft
  const names = answers.filter(stays).length - (election?.reopen ? 1 : 0)
  const draft =
    election && names > 0 && !item.isNominated
      ? { ...item.draft, answers: answers.filter(stays) }
      : item.draft
  return { ...item, draft, candidates: item.candidates.filter(stays) }
}

/**
 * Gives a new long vote the text, terms, questions, papers and tellers of another. The time to accept a nomination ends when it opens.
 * Those who stood in an election that `wasHeld` have not agreed to stand in the next. Statements that are still hidden are left out,
 * since the copy could open first.
 */
export async function copyVotePlan(tx: ISql, from: number, to: number, wasHeld: boolean): Promise<void> {
  await tx`
    update plenum.long_vote l set text = source.text, terms = source.terms, made_as = source.made_as,
      nominations_until = case when source.nominations_until is not null
        then m.dateandtime - coalesce((source.terms ->> 'acceptDays')::int, 0) * interval '24 hours' end
    from plenum.long_vote source, membership_meeting m where source.meeting_id = ${from} and l.meeting_id = ${to} and m.id = ${to}`
  const items = await tx<Item[]>`
    select id, draft, case when ${wasHeld} or nominations_closed is null then '[]' else to_jsonb(array(
        select case when not nominations_closed and 'true' in (c ->> 'isHidden', terms ->> 'hidesStatements') then c - 'statement' else c end
        from jsonb_array_elements(candidates) c)) end candidates,
      nominations_closed is not null "isNominated", withdrawals -> 'names' withdrawn
    from plenum.item join plenum.long_vote using (meeting_id) where meeting_id = ${from} and draft is not null`
  await tx`
    insert into plenum.item (meeting_id, id, position, label, kind, title, text, draft, candidates, nominations_closed)
    select ${to}, id, position, label, kind, title, text, c.draft, c.candidates, case when c."isNominated" then false end
    from plenum.item join jsonb_to_recordset(${JSON.stringify(items.map(withoutWithdrawn))}::text::jsonb)
      c(id integer, draft jsonb, candidates jsonb, "isNominated" boolean) using (id)
    where meeting_id = ${from}`
  // The opening wrote the vote's majority into each motion. In the copy those follow the vote's terms again.
  const [{ rules, majority }] = await tx<
    [{ rules: { majorities: Record<string, object> }; majority: string | object | null }]
  >`
    select rules, terms -> 'majority' majority from plenum.long_vote join plenum.assembly using (meeting_id) where meeting_id = ${to}`
  const usual =
    majority === null || typeof majority === 'string' ? rules.majorities[majority ?? 'ordinary'] : majority
  await tx`
    update plenum.item set draft = draft - 'majority'
    where meeting_id = ${to} and kind = 'motion' and draft -> 'majority' = ${JSON.stringify(usual ?? null)}::text::jsonb`
  await copyPapers(tx, from, to)
  await tx`
    insert into plenum.election (meeting_id, stage, tellers, threshold)
    select ${to}, case when tellers > 0 then 'keys' else 'ready' end, tellers, threshold
    from plenum.election where meeting_id = ${from}`
  await tx`
    insert into plenum.election_teller (meeting_id, place, member_id)
    select ${to}, place, member_id from plenum.election_teller where meeting_id = ${from}
      and member_id in (select member_id from membership_membermeetingkey where meeting_id = ${to})`
}
