// Tells tellers of their turn and its deadline, and reminds those who miss it.

import type { ISql } from 'postgres'
import { msBetween } from '../../incidents/outages.ts'
import { askForMail, type TellerRound } from '../../../secretariat/post.ts'
import type { MemberId } from '../../model/member.ts'
import { isBefore } from '../phases.ts'
import { instantOf, readVote, type Vote } from '../read.ts'
import { type Election, readElection, stepDue, turnOf } from './read.ts'
import { phaseHas } from '../../voting/phase-kinds.ts'

const dayMs = 86_400_000
const mostReminders = 3

type Round = Pick<TellerRound, 'task' | 'number' | 'of'>

/** The visit that tellers are called for. In a signed election the key's third round can wait for the signature. */
function roundOf(election: Election): Round | null {
  const { stage, isSigned, isRanked } = election
  const task = stepDue(election)
  if (task === null || (task === 'key' && isSigned)) return null
  if (stage === 'keys')
    return { task, number: task === 'certificate' ? 1 : task === 'polynomial' ? 2 : 3, of: 3 }
  const of = isSigned || isRanked ? 2 : 1
  return { task, number: task === 'decryption' ? of : 1, of }
}

/** The rounds that are left share the time until the opening, and one more share is kept for chasing a late teller. */
function allowedMs({ phase, now, opens }: Vote, { number, of }: Round): number {
  return phaseHas(phase, 'isScheduled')
    ? Math.min(Math.max(msBetween(now, opens), 0) / (of - number + 2), 3 * dayMs)
    : dayMs
}

/** Mails those whose turn it is, once for each round and reminder, unless the vote is a draft. `present` is looking at their page. */
export async function callTellers(tx: ISql, meeting: number, present?: MemberId): Promise<void> {
  const [vote, election] = [await readVote(tx, meeting), await readElection(tx, meeting)]
  if (!vote || !election) return
  const round = phaseHas(vote.phase, 'isHidden') ? null : roundOf(election)
  if (!round) {
    await tx`update plenum.election set round = null, round_due = null, remind_at = null where meeting_id = ${meeting}`
    return
  }
  const name = `${round.task} ${election.attempt} ${election.setupCode ?? ''} ${vote.opens}`
  const allowed = tx`make_interval(secs => ${allowedMs(vote, round) / 1000})`
  await tx`
    update plenum.election set round = ${name}, reminders = 0, round_due = now() + ${allowed},
      remind_at = now() + greatest(${allowed}, interval '30 minutes')
    where meeting_id = ${meeting} and round is distinct from ${name}`
  const reminded = await tx`
    update plenum.election set reminders = reminders + 1,
      remind_at = case when reminders + 1 < ${mostReminders} then now() + interval '1 day' end
    where meeting_id = ${meeting} and remind_at <= now()`
  const [{ due, reminders }] = await tx<[{ due: string; reminders: number }]>`
    select ${instantOf(tx, tx`round_due`)} due, reminders from plenum.election where meeting_id = ${meeting}`
  const awaited = election.tellers.filter((teller) => teller.id !== present && turnOf(election, teller))
  const about = { step: election.stage === 'keys' ? 'key' : 'count', turn: `${name} ${reminders}` } as const
  const urgency = reminders > 0 ? 'late' : isBefore(vote.now, due) ? 'ahead' : 'now'
  await askForMail(
    tx,
    meeting,
    awaited.map(({ id }) => id),
    { ...about, kind: 'teller', page: 'teller', round: { ...round, due, urgency } },
  )
  if (reminded.count > 0 && awaited.length > 0)
    await askForMail(tx, meeting, 'chairs', {
      ...about,
      kind: 'lateTellers',
      due,
      names: awaited.map((one) => one.name),
    })
}
