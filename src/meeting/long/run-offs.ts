import type { ISql } from 'postgres'
import { withoutDirections } from '../../hub/text.ts'
import { readSeatChanges, recordIncident } from '../incidents/store.ts'
import { type Counted, type RunOff, runOffIn, passingsOn } from '../voting/seats.ts'
import { phasesWith } from '../voting/phase-kinds.ts'

/** A run-off is a vote of its own, whose elections keep the ids of their items. */
export type RunOffItem = RunOff & { id: number }

/** `followsRunOff`: an earlier run-off has filled its seats, and this tie is for one that was freed since. */
type DueRunOff = RunOffItem & { followsRunOff: boolean }

/** The run-offs that a long vote calls for. It has none until it is over, since they would give a held result away. */
export async function readRunOffs(sql: ISql, meeting: number): Promise<DueRunOff[]> {
  const polls = await sql<(Counted & { id: number })[]>`
    select item_id id, answers, election, outcome from plenum.poll o join plenum.long_vote l using (meeting_id)
    where meeting_id = ${meeting} and l.phase in ${phasesWith(sql, 'isFinished')} and outcome is not null order by o.id`
  const changes = await readSeatChanges(sql, meeting)
  const made = await readMadeRunOffs(sql, meeting)
  return polls.flatMap(({ id, answers, ...poll }) => {
    const found = runOffIn({
      ...poll,
      answers: answers.map(withoutDirections),
      passings: passingsOn(id, changes),
    })
    const followsRunOff = passingsOn(id, changes).at(-1)?.byRunOff !== undefined
    return found ? [{ ...remainingTie(made, { id, ...found }), followsRunOff }] : []
  })
}

/** An erased run-off hands the tie that it has left back to the round before. */
const remainingTie = (made: readonly MadeRunOff[], first: RunOffItem): RunOffItem =>
  made.reduceRight((due, one) => (one.tie && contestOf(one) === contestOf(due) ? one.tie : due), first)

/** One that has `failed` leaves its seats as they were: it was called off or abandoned, or ended with no winner, tie or new nominations. */
type MadeRunOff = RunOffItem & {
  meeting: number
  isErased: boolean
  /** What an erased one has left undecided. */
  tie: RunOffItem | null
  state: 'unopened' | 'running' | 'held' | 'failed'
}

/** The elections of the run-offs that have been made of a vote. The newest comes first. */
export const readMadeRunOffs = (sql: ISql, meeting: number): Promise<MadeRunOff[]> => sql<MadeRunOff[]>`
  select meeting_id::int meeting, id, draft -> 'answers' answers, draft -> 'election' election,
    case when ending = 'calledOff' then 'failed' when opened_at is null then 'unopened' when phase not in ${phasesWith(sql, 'isFinished')} then 'running'
      when exists (select from plenum.poll o where o.meeting_id = i.meeting_id and item_id = i.id
        and coalesce(outcome #> '{election,elected,0}', outcome #> '{election,runOff,0}', outcome #> '{election,reopened}') is not null) then 'held' else 'failed' end state,
    false "isErased", null::jsonb tie
  from plenum.long_vote join plenum.item i using (meeting_id) where run_off_of = ${meeting} and kind = 'election'
  union all select meeting::int, id, answers, election, 'held', true, tie
  from plenum.erased_run_off, jsonb_to_recordset(contests) c(id int, answers jsonb, election jsonb, tie jsonb) where run_off_of = ${meeting}
  order by 1 desc`

/** The run-off that decides the tied seats of an item. */
export const runOffFor = (made: readonly MadeRunOff[], item: number): MadeRunOff | undefined =>
  made.find(({ id, state }) => id === item && state !== 'failed')

/** Like `runOffFor`, but where that one continues an erased round, this gives the round that was held for all tied seats. */
export function wholeRunOffFor(made: readonly MadeRunOff[], item: number): MadeRunOff | undefined {
  const rounds = made.filter(({ id, state }) => id === item && state !== 'failed')
  return rounds.find((_, n) => !rounds[n + 1]?.tie)
}

export function needsRunOff(made: readonly MadeRunOff[], due: DueRunOff): boolean {
  const last = runOffFor(made, due.id)
  if (last?.tie && contestOf(last.tie) === contestOf(due)) return true
  // The names of a tie are a part of the run-off that has left it. One that is made for it has no others.
  return (
    !last ||
    (due.followsRunOff && last.state === 'held' && last.answers.some((name) => !due.answers.includes(name)))
  )
}

export async function markAsRunOff(tx: ISql, from: number, copy: number): Promise<void> {
  await tx`update plenum.long_vote set run_off_of = ${from}, made_as = null where meeting_id = ${copy}`
}

/** The items whose tie was settled by a run-off that has been erased. */
export async function readErasedRunOffs(sql: ISql, meeting: number): Promise<number[]> {
  const made = await readMadeRunOffs(sql, meeting)
  if (!made.some(({ isErased }) => isErased)) return []
  const due = await readRunOffs(sql, meeting)
  return due.filter((one) => runOffFor(made, one.id)?.isErased && !needsRunOff(made, one)).map(({ id }) => id)
}

/** A vote that repeats an erased run-off fills no seat of the first round, and its minutes say so. */
export async function markAsRepetition(tx: ISql, erased: number, copy: number): Promise<void> {
  const [cited] = await tx<[{ title: string; code: string }]>`
    update plenum.erased_run_off set repeated_in = ${copy} where meeting = ${erased} returning title, code`
  await recordIncident(tx, copy, { type: 'runOffErased', ...cited })
}

export async function findRepetition(sql: ISql, erased: number): Promise<number | undefined> {
  const [found] = await sql<{ id: number }[]>`
    select meeting_id::int id from plenum.erased_run_off join plenum.long_vote on meeting_id = repeated_in
    where meeting = ${erased} and ending is distinct from 'calledOff'`
  return found?.id
}

/** Gives a run-off that opens the candidates of the round before, in the order of its ballot, unless a name was edited. */
async function carryCandidates(tx: ISql, meeting: number): Promise<void> {
  await tx`
    update plenum.item i set candidates = (
      select case when count(*) = max(n) then jsonb_agg(c order by n) else '[]' end
      from jsonb_array_elements(i.draft -> 'answers') with ordinality a(name, n) join jsonb_array_elements(earlier.candidates) c on c -> 'name' = a.name)
    from plenum.long_vote l join plenum.item earlier on earlier.meeting_id = l.run_off_of
    where l.meeting_id = ${meeting} and i.meeting_id = ${meeting} and i.id = earlier.id and i.nominations_closed is null`
}

/** Equal for two run-offs of one item with the same names and seats. */
export const contestOf = ({ id, answers, election }: RunOffItem): string =>
  JSON.stringify([id, election.seats, answers.toSorted()])

/** Otherwise a run-off that goes badly could be called off and held again, with no word of that in the minutes. */
async function citeEarlierAttempts(tx: ISql, first: number, meeting: number): Promise<void> {
  const made = await readMadeRunOffs(tx, first)
  const attempts = await tx<{ id: number; title: string }[]>`
    select id::int, name title from plenum.long_vote join membership_meeting on id = meeting_id where run_off_of = ${first} and opened_at is not null
    union all select meeting::int, title from plenum.erased_run_off where run_off_of = ${first} order by 1`
  for (const { id, title } of attempts) {
    const contests = made.filter((one) => one.meeting === id)
    const isTied = contests.some(({ tie }) => tie !== null)
    if (isTied || contests.every(({ state }) => state === 'failed'))
      await recordIncident(tx, meeting, { type: 'runOffRepeated', title, fate: isTied ? 'tied' : 'failed' })
  }
}

/** If this vote is a run-off, records of which vote, and whether an officer has edited its names or seats. */
export async function openRunOff(tx: ISql, meeting: number): Promise<void> {
  const [earlier] = await tx<{ id: number; title: string; ended: Date }[]>`
    select m.id, m.name title, least(e.closed_at, e.until) ended from plenum.long_vote l
      join plenum.long_vote e on e.meeting_id = l.run_off_of join membership_meeting m on m.id = e.meeting_id
    where l.meeting_id = ${meeting}`
  if (!earlier) return
  const { id, title, ended } = earlier
  await carryCandidates(tx, meeting)
  await recordIncident(tx, meeting, { type: 'runOff', title, until: new Date(ended).toISOString() })
  await citeEarlierAttempts(tx, id, meeting)
  const due = (await readRunOffs(tx, id)).map(contestOf)
  if ((await readMadeRunOffs(tx, id)).some((one) => one.meeting === meeting && !due.includes(contestOf(one))))
    await recordIncident(tx, meeting, { type: 'runOffChanged' })
}

type LaterRound = Readonly<{ later: number; meeting: number; office: string; title: string }>

/** For the elections of these votes, the titles of the run-offs that are running or were held. */
export async function readLaterRounds(sql: ISql, meetings: number[]): Promise<LaterRound[]> {
  const pairs = await sql<(LaterRound & { item: number })[]>`
    select run_off_of::int meeting, i.id item, i.title office, later::int, r.title from (
      select run_off_of, meeting_id later, name title from plenum.long_vote join membership_meeting on id = meeting_id
      union all select run_off_of, meeting, title from plenum.erased_run_off) r join plenum.item i on i.meeting_id = run_off_of
    where run_off_of = any(${meetings}::bigint[]) and i.kind = 'election'`
  const rounds: LaterRound[] = []
  for (const pair of pairs) {
    const runOff = runOffFor(await readMadeRunOffs(sql, pair.meeting), pair.item)
    if (runOff?.meeting === pair.later && runOff.state !== 'unopened') rounds.push(pair)
  }
  return rounds
}
