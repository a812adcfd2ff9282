// Who has won and who has lost the elections of a meeting or vote, in all rounds. It reads the list of decisions, and opens no minutes.

import type { ISql } from 'postgres'
import type { ResultBar } from '../../secretariat/result-data.ts'
import { isSame, readCandidates, readKeptWinners, readRounds } from '../store/elected.ts'
import { needsRunOff, readMadeRunOffs, readRunOffs, runOffFor } from './run-offs.ts'

type Stood = Record<'name' | 'title' | 'day', string> & {
  item: number
  meeting: number
  seats: number
  hasWon: boolean
}

/** `meeting` is the first round. The winners of each election are in the order of their election. */
type ElectionResults = Readonly<{
  meeting: number
  title: string
  day: string
  awaitsRunOff: boolean
  contenders: (Stood & { key: string; member: number | null })[]
}>

type Count = Omit<Stood, 'name' | 'hasWon'> & {
  bars: ResultBar[]
  answers: string[]
  elected: number[] | null
}

/** An election to a role in the meeting itself fills no seat. */
async function readStood(sql: ISql, meeting: number): Promise<Stood[]> {
  const counts = await sql<Count[]>`
    select d.meeting_id::int meeting, to_char(d.day, 'YYYY-MM-DD') "day", coalesce(p.item_id, -p.id) item, coalesce(i.title, p.question) title,
      coalesce((p.election ->> 'seats')::int, 1) seats, d.figures -> 'bars' bars, to_json(p.answers) answers, p.outcome #> '{election,elected}' elected
    from plenum.decision d join plenum.poll p on p.id = (d.worded ->> 'poll')::int
      left join plenum.item i on (i.meeting_id, i.id) = (p.meeting_id, p.item_id)
    where d.meeting_id = ${meeting} and d.figures is not null and p.annulled is null and p.office is null
      and (d.verdict = 'elected' or p.election is not null)
    order by d.place`
  return counts.flatMap(({ bars, answers, elected, ...count }) => {
    const order = (elected ?? []).map((n) => answers[n])
    // A successor comes after those whom the count has elected.
    const placeOf = ({ name }: ResultBar): number =>
      order.includes(name) ? order.indexOf(name) : order.length
    return bars
      .filter(({ isOut }) => !isOut)
      .toSorted((one, other) => placeOf(one) - placeOf(other))
      .map(({ name, hasWon }) => ({ ...count, name, hasWon }))
  })
}

async function awaitsRunOff(sql: ISql, meeting: number): Promise<boolean> {
  const made = await readMadeRunOffs(sql, meeting)
  return (await readRunOffs(sql, meeting)).some(
    (due) => needsRunOff(made, due) || runOffFor(made, due.id)?.state !== 'held',
  )
}

/** Null while no round is in the list of decisions. */
export async function readElectionResults(sql: ISql, meeting: number): Promise<ElectionResults | null> {
  const rounds = await readRounds(sql, meeting)
  const [first] = await sql<Pick<ElectionResults, 'meeting' | 'title' | 'day'>[]>`
    select id meeting, name title, to_char(day, 'YYYY-MM-DD') "day" from membership_meeting join plenum.decision on meeting_id = id
    where id = any(${rounds}::bigint[]) order by id limit 1`
  if (!first) return null
  const all: Stood[] = []
  let isPending = false
  for (const round of rounds) {
    all.push(...(await readStood(sql, round)))
    for (const { item, name, office } of await readKeptWinners(sql, round))
      all.push({ item, name, title: office, meeting: first.meeting, day: first.day, seats: 1, hasWon: true })
    isPending ||= await awaitsRunOff(sql, round)
  }
  const items = all.map(({ item }) => item)
  const stood = [...all.filter(({ hasWon }) => hasWon), ...all]
    .filter((one, at, list) => list.findIndex((other) => isSame(one, other)) === at)
    .toSorted((one, other) => items.indexOf(one.item) - items.indexOf(other.item))
  const known = await readCandidates(sql, first.meeting, stood)
  const contenders = stood.map((one) => ({
    ...one,
    key: `${one.item} ${one.name}`,
    member: known.find((other) => isSame(one, other))?.member ?? null,
  }))
  return { ...first, awaitsRunOff: isPending, contenders }
}
