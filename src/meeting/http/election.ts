// The routes of a secret long vote that check something off the main thread, and its archive
// (docs/clients/secret-long-votes.md).

import type { TransactionSql } from 'postgres'
import { type KeyHolder, keyHolders, minutesReaders, participants } from '../../access/caller.ts'
import type { VoteData } from '../long/data.ts'
import { piecesOf } from '../long/secret/archive.ts'
import {
  admitBallot,
  type Ballot,
  ballotOf,
  checkBallot,
  inQueue,
  requireNoneUnderWay,
  storeBallot,
} from '../long/secret/cast.ts'
import { electionLimits, type TellerData } from '../long/secret/data.ts'
import { BallotFields, RefusalFields, StepFields } from '../long/secret/fields.ts'
import { readProofFile, readSigned } from '../long/secret/proofs.ts'
import { readElection } from '../long/secret/read.ts'
import { admitStep, checkStep, readSeat, showTeller, storeRefusal, storeStep } from '../long/secret/steps.ts'
import { lockVote, readVote, type Vote } from '../long/read.ts'
import { showVote } from '../long/show.ts'
import { openRecord } from '../store/record.ts'
import { noteUse } from '../../secretariat/link-use.ts'
import { documentRoute } from './document-route.ts'
import { type VoteRequest, voteRoute } from './vote-route.ts'

/** Runs `work` with the vote locked, if the caller's link still holds. Returns null if there is no such vote. */
function withLockedVote<Result>(
  { transaction, caller, confirmCaller }: VoteRequest<KeyHolder['type']>,
  work: (tx: TransactionSql, vote: Vote) => Promise<Result>,
): Promise<Result | null> {
  return transaction(async (tx) => {
    const vote = await lockVote(tx, caller.meeting)
    await confirmCaller(tx)
    return vote && (await work(tx, vote))
  })
}

async function takeBallot(request: VoteRequest<KeyHolder['type']>, ballot: Ballot): Promise<VoteData | null> {
  const { transaction, caller, waitedMs } = request
  const { meeting, id } = caller
  // A ballot that waits for its check will count, so its copy must not be refused as late.
  requireNoneUnderWay(meeting, id)
  const expected = await transaction(async (tx) => {
    const vote = await readVote(tx, meeting)
    return vote && (await admitBallot(tx, vote, ballot, waitedMs()))
  })
  const store = (): Promise<VoteData | null> =>
    withLockedVote(request, async (tx, vote) => {
      await noteUse(tx, meeting, id)
      if (expected) await storeBallot(tx, vote, ballot, waitedMs())
      return await showVote(tx, vote, caller)
    })
  return await (expected ? inQueue(meeting, id, () => checkBallot(expected, ballot).then(store)) : store())
}

const tellerData = ({ transaction, caller }: VoteRequest<KeyHolder['type']>): Promise<TellerData | null> =>
  transaction(async (tx) => {
    const vote = await lockVote(tx, caller.meeting)
    return vote && (await showTeller(vote, await readSeat(tx, caller.meeting, caller.id)))
  })

export const electionRoutes = [
  voteRoute({
    method: 'POST',
    path: 'vote.ballot',
    summary: "Stores the caller's encrypted ballot.",
    allows: keyHolders,
    unlogged: 'The log never tells who voted when.',
    whileHeld: 'open',
    countsByArrival: true,
    body: BallotFields,
    async handle(request) {
      const sent = await request.readBody(electionLimits.ballotBytes)
      return await takeBallot(request, await ballotOf(request.caller.id, sent))
    },
  }),
  voteRoute({
    method: 'GET',
    path: 'vote.signatures',
    summary: 'Gives what the tellers have signed.',
    allows: participants,
    whileHeld: 'open',
    handle: ({ transaction, caller }) => transaction((tx) => readSigned(tx, caller.meeting)),
  }),
  voteRoute({
    method: 'GET',
    path: 'teller.json',
    summary: 'Says what a teller has to do. Only tellers get it.',
    allows: keyHolders,
    whileHeld: 'open',
    isForTellers: true,
    handle: tellerData,
  }),
  voteRoute({
    method: 'POST',
    path: 'teller.step',
    summary: "Takes a teller's part of the key or of the count.",
    allows: keyHolders,
    unlogged: "It is a teller's own act, which the archive keeps.",
    whileHeld: 'open',
    isForTellers: true,
    body: StepFields,
    async handle(request) {
      const { sql, read, readBody } = request
      const { meeting, id } = request.caller
      const seat = await withLockedVote(request, async (tx) => {
        await noteUse(tx, meeting, id)
        return await readSeat(tx, meeting, id)
      })
      if (!seat) return null
      const sent = await readBody(electionLimits[seat.election.last ? 'countBytes' : 'keyBytes'])
      if (await admitStep(seat, sent))
        await inQueue(meeting, id, async () => {
          await checkStep(sql, read, seat, sent)
          await withLockedVote(request, (tx) => storeStep(tx, seat.election, id, sent))
        })
      return await tellerData(request)
    },
  }),
  voteRoute({
    method: 'POST',
    path: 'teller.refusal',
    unlogged: "It is a teller's own act.",
    summary: 'Tells the organisers that a teller has stopped, and why.',
    allows: keyHolders,
    whileHeld: 'open',
    isForTellers: true,
    body: RefusalFields,
    async handle(request) {
      const { meeting, id } = request.caller
      // This refuses anybody who is no teller before their body is read.
      if (!(await tellerData(request))) return null
      const { cause } = await request.readBody(electionLimits.keyBytes)
      await withLockedVote(request, (tx) => storeRefusal(tx, meeting, id, cause))
      return await tellerData(request)
    },
  }),
  documentRoute({
    path: 'election.bel',
    summary: 'Downloads the archive of a secret vote.',
    allows: minutesReaders,
    whileHeld: 'untilDecrypted',
    file: 'election.bel',
    type: 'application/x-tar',
    isForTellers: true,
    async open({ sql, read, caller: { meeting } }) {
      const election = await read(() => readElection(sql, meeting))
      const record = election?.last && (await openRecord(sql, read, meeting))
      return record ? { head: record.head, write: () => piecesOf(sql, read, election) } : null
    },
  }),
  documentRoute({
    path: 'election.proofs.json',
    summary: "Downloads the tellers' signatures and further proofs.",
    allows: minutesReaders,
    whileHeld: 'untilDecrypted',
    file: 'election.proofs.json',
    type: 'application/json',
    isForTellers: true,
    async open({ sql, read, caller: { meeting } }) {
      const text = await read(() => readProofFile(sql, meeting))
      const record = text && (await openRecord(sql, read, meeting))
      if (!record) return null
      return {
        head: record.head,
        async *write() {
          yield text
        },
      }
    },
  }),
] as const
