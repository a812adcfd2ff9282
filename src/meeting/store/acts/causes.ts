// Tells the upkeep of an association's list from taking a vote: members leave, committees are elected, and twins are found.

import type { ISql } from 'postgres'
import { readLeavers } from '../../../secretariat/departed.ts'
import { countingEntries, type Incident } from '../../incidents/kinds.ts'
import type { FoundAct } from '../../minutes/acts/data.ts'
import type { WeighedFacts } from '../../minutes/acts/effect.ts'
import { lookBackDays } from '../../minutes/facts.ts'
import type { MemberId } from '../../model/member.ts'
import { readWinners } from '../elected.ts'
import { hasVoted } from '../turnout.ts'

const isLoss = ({ kind }: FoundAct): boolean => kind === 'taken' || kind === 'excluded'

/** Whoever leaves only later has still lost their vote as a member. So has somebody who is a member again. */
const mayBeLeaving = (act: FoundAct): boolean => isLoss(act) && !act.wasMember

const membersOf = (acts: readonly FoundAct[]): MemberId[] => acts.flatMap(({ member }) => member ?? [])

/** Whom other meetings and votes have lately elected. */
async function readElected(sql: ISql, meeting: number): Promise<Set<MemberId | null | undefined>> {
  const elections = await sql<{ id: number; winners: { item: number; name: string }[] }[]>`
    select d.meeting_id::int id, json_agg(json_build_object('item', p.item_id, 'name', bar -> 'name')) winners
    from plenum.decision d join plenum.poll p on p.id = (d.worded ->> 'poll')::bigint, jsonb_array_elements(d.figures -> 'bars') bar
    where d.meeting_id <> ${meeting} and d.verdict = 'elected' and bar ->> 'hasWon' = 'true'
      and p.ended_at > now() - make_interval(days => ${2 * lookBackDays}) group by 1`
  const elected = new Set<MemberId | null>()
  for (const { id, winners } of elections)
    for (const { member } of await readWinners(sql, id, winners)) elected.add(member)
  return elected
}

/** The winners who have joined the meeting's group, and those who made room for them, unless more have gone than came. */
async function readSuccession(
  sql: ISql,
  facts: WeighedFacts,
  acts: readonly FoundAct[],
): Promise<Set<FoundAct>> {
  const changes = acts.filter(({ isBeforeOpening, items }) => isBeforeOpening && !items)
  const joined = changes.filter(({ kind }) => kind === 'joined')
  if (!facts.body || joined.length === 0) return new Set()
  const elected = await readElected(sql, facts.meeting.id)
  const coming = joined.filter(({ member }) => elected.has(member))
  const going = changes.filter((act) => isLoss(act) && !elected.has(act.member))
  return new Set([...coming, ...(going.length <= coming.length ? going : [])])
}

/** The places of the incidents whose person has voted under several entries that count. */
async function readDoubleVotes(
  sql: ISql,
  meeting: number,
  incidents: readonly Incident[],
): Promise<number[]> {
  const places: number[] = []
  for (const [place, incident] of incidents.entries()) {
    if (incident.type !== 'listedTwice') continue
    const voters = await sql`
      select from unnest(${countingEntries(incident.entries, incidents)}::bigint[]) entry
      where ${hasVoted(sql, sql`${meeting}`, sql`entry`)}`
    if (voters.count > 1) places.push(place)
  }
  return places
}

export async function withCauses(
  sql: ISql,
  facts: WeighedFacts,
  found: readonly FoundAct[],
): Promise<FoundAct[]> {
  const { id } = facts.meeting
  const doubleVotes = await readDoubleVotes(sql, id, facts.long?.incidents ?? [])
  const departed = new Set(await readLeavers(sql, id, membersOf(found.filter(mayBeLeaving))))
  const acts = found
    .filter(({ kind, incident = -1 }) => kind !== 'listedTwice' || doubleVotes.includes(incident))
    .map((act): FoundAct =>
      mayBeLeaving(act) && departed.has(act.member ?? NaN) ? { ...act, kind: 'left' } : act,
    )
  const succession = await readSuccession(sql, facts, acts)
  return acts.map((act) => (succession.has(act) ? { ...act, kind: 'elected' } : act))
}
