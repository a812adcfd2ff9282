// What an officer can still do once a long vote has opened. Each is an incident in its minutes.

import type { TransactionSql } from 'postgres'
import { askForMail } from '../../secretariat/post.ts'
import { withoutDirections } from '../../hub/text.ts'
import { giveSpare } from './secret/setup.ts'
import { dropKeys } from './secret/tally.ts'
import { systemLine } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import { entitledWithWeights } from '../parts/shares/store.ts'
import { requireOpen } from './cast.ts'
import { closeVote } from './close.ts'
import { type Instant, longLimits } from './data.ts'
import { noteIncident } from './incidents.ts'
import { writeChange } from './lines.ts'
import { findElector, isBefore, type Vote } from './read.ts'
import { refused } from './refused.ts'

/** `id` is 0 for an organiser. */
export type Officer = Readonly<{ id: MemberId; name: string }>

/** Adds somebody who has a link and the right to vote, and was not on the list at the opening. */
export async function addElector(
  tx: TransactionSql,
  vote: Vote,
  { member, reason }: { member: MemberId; reason: string },
  by: Officer,
): Promise<void> {
  if (vote.phase !== 'interrupted') requireOpen(vote)
  if (await findElector(tx, vote, member)) return
  const { meeting } = vote
  const [known] = await tx<{ name: string; weight: string }[]>`
    select name, trim_scale(weight)::text weight from (${entitledWithWeights(tx, meeting)}) e
    where member_id = ${member} and not is_voteless`
  if (!known) throw refused('notInvited')
  const name = withoutDirections(known.name)
  await writeChange(tx, meeting, {
    lines: [systemLine('enrolled', { by: by.name, name, reason })],
    assembly: { roll: { member, name, entitled: true, reason, by: by.id, weight: known.weight } },
  })
  await noteIncident(tx, meeting, { type: 'added', member, name, reason, by: by.name })
  await askForMail(tx, meeting, [member], { kind: 'added' })
  if (vote.terms.names === 'secret') await giveSpare(tx, meeting, { id: member, name, weight: known.weight })
}

const dayMs = 86_400_000

/** Nothing reopens: only a vote that still runs, or that an outage has interrupted, can be extended. */
export async function extendVote(tx: TransactionSql, vote: Vote, until: Instant, by: Officer): Promise<void> {
  if (vote.phase !== 'interrupted') requireOpen(vote)
  // The same request again.
  if (vote.phase === 'open' && until === vote.until) return
  const isTooLong = Date.parse(until) - Date.parse(vote.opens) > longLimits.days * dayMs
  if (!isBefore(vote.until, until) || !isBefore(vote.now, until) || isTooLong) throw refused('notLater')
  await tx`
    update plenum.long_vote set phase = 'open', until = ${until}::text::timestamptz where meeting_id = ${vote.meeting}`
  await noteIncident(tx, vote.meeting, { type: 'extended', from: vote.until, until, by: by.name })
  await askForMail(tx, vote.meeting, 'voters', { kind: 'extension' })
}

/** Has the votes counted as they are, although members may have been kept from voting. */
export async function countAnyway(tx: TransactionSql, vote: Vote, by: Officer): Promise<void> {
  if (vote.phase !== 'interrupted') throw refused('notInterrupted')
  await noteIncident(tx, vote.meeting, { type: 'countedAnyway', by: by.name })
  await closeVote(tx, vote, 'time')
}

/** Ends a vote without a count, as when its question is wrong. A vote whose time is up can no longer be called off. */
export async function callOff(tx: TransactionSql, vote: Vote, reason: string, by: Officer): Promise<void> {
  // The same request again.
  if (vote.calledOff !== null) return
  if (vote.phase !== 'interrupted') requireOpen(vote)
  await noteIncident(tx, vote.meeting, { type: 'calledOff', reason, by: by.name })
  await closeVote(tx, vote, 'calledOff')
  if (vote.terms.names === 'secret') await dropKeys(tx, vote.meeting)
}
