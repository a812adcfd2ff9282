// Takes a member's ballot. It is checked between two transactions, so that the check holds no lock.

import type { ISql } from 'postgres'
import { Fault } from '../../../belenios/fault.ts'
import { askForMail } from '../../../secretariat/post.ts'
import { requireSeen } from '../answers.ts'
import { castingTime, requireOpen } from '../phases.ts'
import { findElector, instantOf, type Vote } from '../read.ts'
import { refused } from '../refused.ts'
import type { MemberId } from '../../model/member.ts'
import { inThread } from './threads.ts'
import { append } from './archive.ts'
import { electionLimits, type SentBallot } from './data.ts'
import { readElection } from './read.ts'
import { isFinalVote } from '../data.ts'
import { watchReplacement } from '../replaced-answers.ts'

export type Ballot = Readonly<Omit<SentBallot, 'ballot'> & { member: MemberId; text: string; code: string }>

/** What a ballot is checked against: the election's description, and its member's public credential. */
export type Expected = Readonly<{ description: string; credential: string }>

export async function ballotOf(member: MemberId, { ballot: text, ...known }: SentBallot): Promise<Ballot> {
  const { trackerOf } = await import('../../../belenios/hashes.ts')
  return { member, text, code: trackerOf(text), ...known }
}

/** Throws unless the member may cast this ballot now. Returns null if it is the one that is stored for them. */
export async function admitBallot(
  sql: ISql,
  vote: Vote,
  { member, code, replaces, changedAt }: Ballot,
  waitedMs: number,
): Promise<(Expected & { at: string | null }) | null> {
  if (vote.terms.names !== 'secret') throw refused('noElection')
  const [own] = await sql<
    (Expected & {
      code: string | null
      at: string | null
      ballots: number
      isKnown: boolean
      hasKey: boolean
      wasCounted: boolean | null
    })[]
  >`
    select e.description, c.credential, c.code, c.ballots, ${instantOf(sql, sql`c.cast_at`)} "at", e.server_key is not null "hasKey",
      c.ballots > 0 and ${code} = any(e.codes) "wasCounted",
      exists (select from plenum.election_event where meeting_id = c.meeting_id and code = ${code}) "isKnown"
    from plenum.election_credential c join plenum.election e using (meeting_id)
    where c.meeting_id = ${vote.meeting} and c.member_id = ${member}`
  if (own?.code === code || own?.wasCounted) return null
  requireOpen(vote, waitedMs)
  if (!own || !(await findElector(sql, vote, member))) throw refused('noVote')
  if (!own.hasKey) throw refused('keyLost')
  if (own.at !== null && isFinalVote(vote.terms, vote.questions, own.at)) throw refused('voteFinal')
  requireSeen(vote, changedAt)
  if (own.isKnown) throw refused('ballotReplayed')
  if (own.code !== null && replaces !== undefined && replaces !== own.code) throw refused('overtaken')
  if (own.ballots >= electionLimits.ballotsEach) throw refused('tooManyBallots')
  return own
}

let waitingBytes = 0

/** Checks signature and proofs, off the main thread. */
export async function checkBallot({ description, credential }: Expected, { text }: Ballot): Promise<void> {
  if (waitingBytes + text.length > electionLimits.waitingBytes) throw refused('electionBusy')
  waitingBytes += text.length
  const signed = await inThread('checkBallot', description, text)
    .catch((error: unknown) => {
      throw error instanceof Fault ? refused('badBallot', { reason: error.message }) : error
    })
    .finally(() => (waitingBytes -= text.length))
  if (signed.credential !== credential)
    throw refused('badBallot', { reason: "the ballot is not signed with this member's credential" })
}

/** By meeting, the members whose ballots this process has in hand. */
const underWay = new Map<number, Set<MemberId>>()

/** Each member has one request checked at a time, so nobody fills the threads' queue alone. */
export function requireNoneUnderWay(meeting: number, member: MemberId): void {
  if (underWay.get(meeting)?.has(member)) throw refused('electionBusy')
}

/** Checks and stores what a member has sent. */
export async function inQueue<T>(meeting: number, member: MemberId, work: () => Promise<T>): Promise<T> {
  requireNoneUnderWay(meeting, member)
  const members = underWay.get(meeting) ?? new Set()
  underWay.set(meeting, members.add(member))
  try {
    return await work()
  } finally {
    members.delete(member)
    if (members.size === 0) underWay.delete(meeting)
  }
}

/** Stores a ballot that has been checked. */
export async function storeBallot(tx: ISql, vote: Vote, ballot: Ballot, waitedMs: number): Promise<void> {
  const { meeting } = vote
  const { member, text, code } = ballot
  const election = await readElection(tx, meeting)
  const own = election && (await admitBallot(tx, vote, ballot, waitedMs))
  if (!election || !own) return
  if (own.at !== null) await watchReplacement(tx, vote, member, [{ at: own.at, way: 'online' }])
  await append(tx, election, { type: 'Ballot', text }, code)
  await tx`
    update plenum.election_credential set code = ${code}, cast_at = ${castingTime(vote)}::text::timestamptz, ballots = ballots + 1
    where meeting_id = ${meeting} and member_id = ${member}`
  await askForMail(tx, meeting, [member], { kind: 'receipt', tracking: code })
}
