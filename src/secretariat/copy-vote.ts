import type { ISql } from 'postgres'
import { withoutDirections } from '../hub/text.ts'
import type { Draft } from './advance.ts'
import { readSeatChanges } from './incidents.ts'
import { copyPapers } from './papers.ts'
import { type Counted, type RunOff, runOffIn, passingsOn } from './seats.ts'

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

/** A run-off is a vote of its own, whose elections keep the ids of their items. */
type RunOffItem = RunOff & { id: number }

/** The run-offs that a long vote calls for. It has none until it is over, since they would give a held result away. */
export async function readRunOffs(sql: ISql, meeting: number): Promise<RunOffItem[]> {
  const polls = await sql<(Counted & { id: number })[]>`
    select item_id id, answers, election, outcome from plenum.poll o join plenum.long_vote l using (meeting_id)
    where meeting_id = ${meeting} and l.phase = 'over' and outcome is not null order by o.id`
  const changes = await readSeatChanges(sql, meeting)
  return polls.flatMap(({ id, answers, ...poll }) => {
    const found = runOffIn({
      ...poll,
      answers: answers.map(withoutDirections),
      passings: passingsOn(id, changes),
    })
    return found ? [{ id, ...found }] : []
  })
}

/** One that has `failed` leaves its seats as they were: it was called off or abandoned, or ended with no winner, tie or new nominations. */
type MadeRunOff = RunOffItem & { meeting: number; state: 'unopened' | 'running' | 'held' | 'failed' }

/** The elections of the run-offs that have been made of a vote. The newest comes first. */
export const readMadeRunOffs = (sql: ISql, meeting: number): Promise<MadeRunOff[]> => sql<MadeRunOff[]>`
  select meeting_id::int meeting, id, draft -> 'answers' answers, draft -> 'election' election,
    case when ending = 'calledOff' then 'failed' when opened_at is null then 'unopened' when phase <> 'over' then 'running'
      when exists (select from plenum.poll o where o.meeting_id = i.meeting_id and item_id = i.id
        and coalesce(outcome #> '{election,elected,0}', outcome #> '{election,runOff,0}', outcome #> '{election,reopened}') is not null) then 'held' else 'failed' end state
  from plenum.long_vote join plenum.item i using (meeting_id) where run_off_of = ${meeting} and kind = 'election' order by 1 desc`

/** The run-off that decides the tied seats of an item. There is at most one. */
export const runOffFor = (made: readonly MadeRunOff[], item: number): MadeRunOff | undefined =>
  made.find(({ id, state }) => id === item && state !== 'failed')

export async function markAsRunOff(tx: ISql, from: number, copy: number): Promise<void> {
  await tx`update plenum.long_vote set run_off_of = ${from}, made_as = null where meeting_id = ${copy}`
}

/**
 * Cuts the copy of a vote down to its run-offs. It takes no nominations, and the next election does not begin with its terms.
 * It follows no group, so that a question keeps the voters of its first round.
 */
export async function keepRunOffs(
  tx: ISql,
  from: number,
  copy: number,
  items: readonly RunOffItem[],
): Promise<void> {
  const ids = items.map(({ id }) => id)
  await markAsRunOff(tx, from, copy)
  await tx`update plenum.long_vote set nominations_until = null, terms = terms - 'standingGroup' where meeting_id = ${copy}`
  await tx`delete from plenum.attachment where meeting_id = ${copy} and item_id <> all(${ids}::int[])`
  await tx`delete from plenum.item where meeting_id = ${copy} and id <> all(${ids}::int[])`
  await tx`
    update plenum.item i set position = n, label = n::text, nominations_closed = null,
      draft = (draft - 'barredGroup' #- '{class,group}') || jsonb_build_object('answers', r -> 'answers', 'election', (draft -> 'election') || (r -> 'election'))
    from jsonb_array_elements(${JSON.stringify(items)}::text::jsonb) with ordinality e(r, n)
    where meeting_id = ${copy} and i.id = (r ->> 'id')::int`
}

/** Gives a run-off that opens the candidates of the round before, in the order of its ballot, unless a name was edited. */
export async function carryCandidates(tx: ISql, meeting: number): Promise<void> {
  await tx`
    update plenum.item i set candidates = (
      select case when count(*) = max(n) then jsonb_agg(c order by n) else '[]' end
      from jsonb_array_elements(i.draft -> 'answers') with ordinality a(name, n) join jsonb_array_elements(earlier.candidates) c on c -> 'name' = a.name)
    from plenum.long_vote l join plenum.item earlier on earlier.meeting_id = l.run_off_of
    where l.meeting_id = ${meeting} and i.meeting_id = ${meeting} and i.id = earlier.id and i.nominations_closed is null`
}
