// The routes of a secret long vote that check something off the main thread, and its archive
// (docs/clients/secret-long-votes.md).

import type { Context, Hono, MiddlewareHandler } from 'hono'
import type { Sql, TransactionSql } from 'postgres'
import type * as v from 'valibot'
import { readBodyText, sendingMs } from '../../edge/http/request-body.ts'
import { allowSavedPage } from '../../edge/http/own-page.ts'
import { parseObject, readFields } from '../../hub/json.ts'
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
import { electionLimits } from '../long/secret/data.ts'
import { BallotFields, StepFields } from '../long/secret/fields.ts'
import { readProofFile, readSigned } from '../long/secret/proofs.ts'
import { readElection } from '../long/secret/read.ts'
import { admitStep, checkStep, readSeat, showTeller, storeStep } from '../long/secret/steps.ts'
import { inBacklog } from '../long/backlog.ts'
import { lockVote, readVote } from '../long/read.ts'
import { accepted, refused } from '../long/refused.ts'
import { showVote } from '../long/show.ts'
import { address, nobody, type Reader, type Readers } from '../documents/record/readers.ts'
import type { DocumentForm } from '../documents/record/routes.ts'
import { openRecord } from '../store/record.ts'
import { noteUse } from '../../secretariat/link-use.ts'

/** What the routes of all written votes share. */
type Deps = Readonly<{
  sql: Sql
  readers: Readers
  clock: () => number
  fromOwnPage: MiddlewareHandler
  answer: (c: Context, work: (reader: Reader) => Promise<object | null>) => Promise<Response>
  transaction: <T>(work: (tx: TransactionSql) => Promise<T>) => Promise<T>
}>

export function addElectionRoutes(
  app: Hono,
  { sql, readers, clock, fromOwnPage, answer, transaction }: Deps,
): void {
  /** Reads the body only now, when it is known who sends it. */
  async function fieldsOf<Schema extends v.GenericSchema>(
    c: Context,
    reader: Reader,
    schema: Schema,
    maxSize: number,
  ): Promise<v.InferOutput<Schema>> {
    const body = await readers.ifStillValid(c, reader, readBodyText(c, maxSize, reader))
    if (body === null) throw refused('bodyTooLarge', { max: maxSize })
    return accepted(readFields(schema, accepted(parseObject(body))))
  }

  async function takeBallot(reader: Reader, ballot: Ballot, waitedMs: () => number): Promise<object | null> {
    const { meeting, id } = reader
    // A ballot that waits for its check will count, so its copy must not be refused as late.
    requireNoneUnderWay(meeting, id)
    const expected = await transaction(async (tx) => {
      const vote = await readVote(tx, meeting)
      return vote && (await admitBallot(tx, vote, ballot, waitedMs()))
    })
    const store = (): Promise<object | null> =>
      transaction(async (tx) => {
        const vote = await lockVote(tx, meeting)
        await noteUse(tx, meeting, id)
        if (vote && expected) await storeBallot(tx, vote, ballot, waitedMs())
        return vote && (await showVote(tx, vote, reader))
      })
    return await (expected ? inQueue(meeting, id, () => checkBallot(expected, ballot).then(store)) : store())
  }

  app.post(`${address}/vote.ballot`, fromOwnPage, (c) =>
    inBacklog(
      () => clock() - sendingMs(c),
      (waitedMs) =>
        answer(c, async (reader) => {
          const { id } = reader
          if (id === nobody) throw refused('notMember')
          const ballot = await ballotOf(
            id,
            await fieldsOf(c, reader, BallotFields, electionLimits.ballotBytes),
          )
          return await takeBallot(reader, ballot, waitedMs)
        }),
    ),
  )

  const tellerData = ({ meeting, id }: Reader): Promise<object | null> =>
    transaction(async (tx) => {
      const vote = await lockVote(tx, meeting)
      return vote && (await showTeller(vote, await readSeat(tx, meeting, id)))
    })

  app.get(`${address}/vote.signatures`, (c) =>
    answer(c, ({ meeting }) => transaction((tx) => readSigned(tx, meeting))),
  )

  app.get(`${address}/teller.json`, (c) => {
    allowSavedPage(c)
    return answer(c, tellerData)
  })

  const fromTellersPage: MiddlewareHandler = (c, next) => (allowSavedPage(c) ? next() : fromOwnPage(c, next))

  app.post(`${address}/teller.step`, fromTellersPage, (c) =>
    answer(c, async (reader) => {
      const { meeting, id } = reader
      const seat = await transaction(
        async (tx) => (await lockVote(tx, meeting)) && (await readSeat(tx, meeting, id)),
      )
      if (!seat) return null
      await transaction((tx) => noteUse(tx, meeting, id))
      const sent = await fieldsOf(
        c,
        reader,
        StepFields,
        electionLimits[seat.election.last ? 'countBytes' : 'keyBytes'],
      )
      if (await admitStep(seat, sent))
        await inQueue(meeting, id, async () => {
          await checkStep(sql, readers.read, seat, sent)
          await transaction(
            async (tx) => (await lockVote(tx, meeting)) && (await storeStep(tx, seat.election, id, sent)),
          )
        })
      return await tellerData(reader)
    }),
  )
}

export const archiveForm: DocumentForm = {
  path: 'election.bel',
  file: 'election.bel',
  type: 'application/x-tar',
  isForTellers: true,
  async open(sql, read, { meeting }) {
    const election = await read(() => readElection(sql, meeting))
    const record = election?.last && (await openRecord(sql, read, meeting))
    return record ? { head: record.head, write: () => piecesOf(sql, read, election) } : null
  },
}

export const proofsForm: DocumentForm = {
  path: 'election.proofs.json',
  file: 'election.proofs.json',
  type: 'application/json',
  isForTellers: true,
  async open(sql, read, { meeting }) {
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
}
