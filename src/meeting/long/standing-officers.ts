// An officer who stands for election must not decide it from the desk.
import type { ISql } from 'postgres'
import { answersFor } from '../../activity/actor.ts'
import { readLoggedChanges } from '../../activity/changes.ts'
import { entryAtSending } from '../store/sent/period.ts'
import type { Officer } from '../../access/caller.ts'
import { groupOfMeeting } from '../../access/group-scope.ts'
import type { Incident } from '../incidents/kinds.ts'
import { concernedBy, readHolds, readIncidents, recordIncident } from '../incidents/store.ts'
import { holdMeetingWrites } from '../preparation/meeting-tables.ts'
import { isCandidate, readStandingOrganisers } from './organising.ts'
import { isBefore } from './phases.ts'
import type { Vote } from './read.ts'

/** An organiser is known by name, also without a pass to the meeting. */
export type NamedOfficer = Officer | Readonly<{ type: 'actingOrganiser'; name: string }>

export async function isStanding(sql: ISql, meeting: number, officer: NamedOfficer): Promise<boolean> {
  if (officer.type === 'chair') return await isCandidate(sql, meeting, officer)
  return (await readStandingOrganisers(sql, meeting)).some(({ name }) => name === officer.name)
}

/** Only organisers have a page on which to release a count, so a person in charge is not waited for. */
async function hasNeutralOrganiser(sql: ISql, meeting: number): Promise<boolean> {
  const standing = await readStandingOrganisers(sql, meeting)
  const all = await sql<{ name: string }[]>`
    select name from plenum.organiser where role <> 'groupOrganiser' or group_id = ${groupOfMeeting(sql, sql`${meeting}`)}`
  return all.some(({ name }) => standing.every((one) => one.name !== name))
}

/** Whether this officer stands, and no organiser is left who could check them. */
export const standsUnchecked = async (sql: ISql, meeting: number, officer: Officer): Promise<boolean> =>
  (await isStanding(sql, meeting, officer)) && !(await hasNeutralOrganiser(sql, meeting))

export function touchesContest(incident: Incident, officer: Pick<Officer, 'name'>): boolean {
  if (incident.type === 'withdrew' || incident.type === 'leftOff') return incident.name !== officer.name
  if (incident.type === 'nominationEntered') return incident.reason !== undefined
  return ['added', 'struck', 'putBack', 'standsAgain', 'paperTakenBack', 'slipsChanged'].includes(
    incident.type,
  )
}

async function recordCandidateAct(tx: ISql, meeting: number, by: string): Promise<void> {
  const hasOther = await hasNeutralOrganiser(tx, meeting)
  await recordIncident(tx, meeting, { type: 'candidateActed', by, hasOther })
}

/** Does an officer's `work`, and holds the count if they stand and it has touched a rival or a voter. Each such act has a reason. */
export async function watchStandingOfficer<Result>(
  tx: ISql,
  { meeting, kind }: Vote,
  officer: Officer,
  work: () => Promise<Result>,
): Promise<Result> {
  if (kind !== 'long' || !(await isStanding(tx, meeting, officer))) return await work()
  const known = (await readIncidents(tx, meeting)).length
  const result = await work()
  if ((await readIncidents(tx, meeting)).slice(known).some((one) => touchesContest(one, officer)))
    await recordCandidateAct(tx, meeting, officer.name)
  return result
}

/** Whether the time is up, and that hold waits for somebody other than this officer. */
export async function needsOtherOfficer(sql: ISql, vote: Vote, officer: Officer): Promise<boolean> {
  const { meeting, now, until } = vote
  if (isBefore(now, until)) return false
  const isHeld = (await readHolds(sql, meeting, vote)).some(({ type }) => type === 'candidateActed')
  return isHeld && (await isStanding(sql, meeting, officer)) && (await hasNeutralOrganiser(sql, meeting))
}

/** Pages offer a candidate no way past that hold. A program can still count, extend or call off, and all are told. */
export async function noteOwnDecision(tx: ISql, vote: Vote, officer: Officer): Promise<void> {
  if (await needsOtherOfficer(tx, vote, officer))
    await recordIncident(tx, vote.meeting, { type: 'candidateDecided', by: officer.name })
}

/** Holds the count, too, if an organiser who stands has edited the member who was their rival, and the ballot lacks or renames that rival. */
export async function watchEditedRivals(tx: ISql, { meeting, questions }: Vote): Promise<void> {
  const standing = questions.flatMap(({ candidates }) => candidates.map(({ user }) => user))
  const rivals = (await readIncidents(tx, meeting)).flatMap((one) => {
    if (one.type === 'leftOff') return one.cause === 'ineligible' ? (one.nominee ?? []) : []
    const isAffected = one.type === 'candidateLeft' || one.type === 'candidateRenamed'
    return isAffected ? concernedBy(one).filter((member) => standing.includes(member)) : []
  })
  if (rivals.length === 0) return
  const period = { meeting, afterEntry: entryAtSending(tx, meeting) }
  const edits = [
    ...(await readLoggedChanges(tx, { ...period, members: rivals })),
    ...(await readLoggedChanges(tx, {
      ...period,
      subjects: ['membership_meeting'],
      altered: ['allmembers'],
    })),
  ]
  const people = await tx<{ id: number; name: string }[]>`
    select user_id id, fullname as name from membership_member where user_id = any(${rivals}::bigint[])`
  for (const organiser of await readStandingOrganisers(tx, meeting)) {
    const { name } = organiser
    const isOwn = (member: number | null): boolean =>
      people.some((one) => one.id === member && one.name === name)
    if (edits.some(({ actor, member }) => answersFor(organiser, actor) && !isOwn(member)))
      await recordCandidateAct(tx, meeting, name)
  }
}

/** Holds the count, too, if an officer on the final ballot has touched a rival before being nominated. Incidents have officers' names only. */
export async function watchLateCandidates(tx: ISql, meeting: number): Promise<void> {
  const incidents = await readIncidents(tx, meeting)
  const unchecked = new Set(
    incidents.flatMap((one) =>
      'by' in one && one.by && touchesContest(one, { name: one.by }) ? one.by : [],
    ),
  )
  for (const one of incidents) if (one.type === 'candidateActed') unchecked.delete(one.by)
  for (const name of unchecked) {
    const isNamed = await isCandidate(tx, meeting, { id: null, name })
    if (isNamed || (await isStanding(tx, meeting, { type: 'actingOrganiser', name })))
      await recordCandidateAct(tx, meeting, name)
  }
}

/** Records, once for each, the candidates who can read a held result as organisers. */
export async function noteStandingOrganisers(tx: ISql, meeting: number): Promise<void> {
  const known = await readIncidents(tx, meeting, 'organiserStands')
  for (const { name } of await readStandingOrganisers(tx, meeting))
    if (known.every((one) => one.name !== name))
      await recordIncident(tx, meeting, { type: 'organiserStands', name })
}

/** Call it when the organisers have changed. */
export async function reviewHeldResults(tx: ISql): Promise<void> {
  const readHeld = () =>
    tx<{ id: number }[]>`select meeting_id::int id from plenum.long_vote where phase = 'counted' order by 1`
  for (const { id } of await readHeld()) await holdMeetingWrites(tx, id)
  // One may have been announced meanwhile.
  for (const { id } of await readHeld()) await noteStandingOrganisers(tx, id)
}
