// The server's share of the count. Each stage is computed outside of a transaction and stored whole, so after a crash it
// is done again, and of two nodes the slower stores nothing.

import type { ISql, Sql } from 'postgres'
import type { Result } from '../../../belenios/decryption.ts'
import { Fault } from '../../../belenios/fault.ts'
import type { Content } from '../../../belenios/write.ts'
import { writtenResult } from '../../../belenios/written.ts'
import { millionths } from '../../../counting/shares.ts'
import type { Retry } from '../../../db/contention.ts'
import { oweRewrite } from '../../../db/rewrite.ts'
import { holdMeetingWrites } from '../../preparation/meeting-tables.ts'
import type { Decrypted } from '../count.ts'
import { recordIncident } from '../../incidents/store.ts'
import type { MemberId } from '../../model/member.ts'
import { inThread } from './threads.ts'
import { append, eventAfter, readArchive, storeEvent, type Written } from './archive.ts'
import type { Stage } from './data.ts'
import { callTellers } from './calls.ts'
import { readProofFacts, readStatedShares } from './proofs.ts'
import { type Election, howManyDid, readElection, setStage } from './read.ts'
import { awaitAnotherTeller, keepDecryptions } from './spoilt.ts'
import { unlinkBallots } from './unlink.ts'
import { waitsForTellers } from '../phases.ts'

/** Closes the archive to ballots. It does nothing for a vote that is not secret. */
export async function endBallots(tx: ISql, meeting: number): Promise<void> {
  const election = await readElection(tx, meeting)
  if (election?.stage !== 'voting') return
  await append(tx, election, { type: 'EndBallots' })
  await tx`update plenum.election_credential set secret = null where meeting_id = ${meeting}`
  await setStage(tx, meeting, 'tallying')
}

/** Without the server's key and the tellers' encrypted shares, their codes open nothing any more. */
async function end(tx: ISql, meeting: number, result: string | null): Promise<void> {
  await tx`
    update plenum.election set stage = ${result === null ? 'abandoned' : 'done'}, result = ${result}, server_key = null
    where meeting_id = ${meeting}`
  await tx`update plenum.election_teller set output = null where meeting_id = ${meeting}`
  await oweRewrite(tx, 'plenum.election', 'plenum.election_teller', 'plenum.election_credential')
  await unlinkBallots(tx, meeting)
}

/** Ends an election without a result. Nothing of it can be decrypted afterwards. */
export const dropKeys = (tx: ISql, meeting: number): Promise<void> => end(tx, meeting, null)

type Deps = Readonly<{ sql: Sql; retry: Retry }>

/** Events that are to follow those of an election, and the archive with them. */
class Sequel {
  archive: Uint8Array
  readonly #election: Election
  readonly #events: Written[] = []

  constructor(election: Election, archive: Uint8Array) {
    this.#election = election
    this.archive = archive
  }

  async add(content: Content): Promise<Written> {
    const { seconds, last } = this.#election
    const event = await eventAfter(seconds, this.#events.at(-1) ?? last, content)
    this.#events.push(event)
    this.archive = Buffer.concat([this.archive, event.bytes])
    return event
  }

  async store({ sql, retry }: Deps, then: (tx: ISql) => Promise<void>): Promise<void> {
    const { meeting, stage, last } = this.#election
    await retry(() =>
      sql.begin(async (tx) => {
        await holdMeetingWrites(tx, meeting)
        const now = await readElection(tx, meeting)
        if (now?.stage !== stage || now.last?.hash !== last?.hash) return
        for (const event of this.#events) await storeEvent(tx, meeting, event)
        await then(tx)
      }),
    )
  }
}

async function tally(deps: Deps, election: Election): Promise<void> {
  const { meeting, isRanked, size } = election
  const sequel = new Sequel(election, await readArchive(deps.sql, deps.retry, election))
  const { hash } = await sequel.add(await inThread('makeTally', sequel.archive))
  if (isRanked) await sequel.add(await inThread('makeShuffle', sequel.archive))
  if (isRanked && size === 0) await sequel.add({ type: 'EndShuffles' })
  const next: Stage = size === 0 ? 'finishing' : isRanked ? 'shuffling' : 'decrypting'
  await sequel.store(deps, async (tx) => {
    await tx`update plenum.election set stage = ${next}, tally_event = ${hash} where meeting_id = ${meeting}`
    await callTellers(tx, meeting)
  })
}

/** For decryptions that give no sums. The vote ends only if no teller is left to ask. */
async function askOrEnd(tx: ISql, election: Election): Promise<void> {
  const { meeting, size } = election
  if (howManyDid(election, 'decryption') < size) return await awaitAnotherTeller(tx, meeting)
  await dropKeys(tx, meeting)
  await recordIncident(tx, meeting, {
    type: 'abandoned',
    reason: "A teller's decryption is wrong",
    by: 'Plenum',
  })
}

/** The server decrypts last, so nothing can be read of a vote that is given up. */
async function finish(deps: Deps, election: Election): Promise<void> {
  const { sql, retry } = deps
  const { meeting } = election
  const [row] = await retry(
    () =>
      sql<
        { key: string | null }[]
      >`select server_key "key" from plenum.election where meeting_id = ${meeting}`,
  )
  if (!row?.key)
    throw new Error("the server's key is missing: restore an operator's backup, or give the vote up")
  const sequel = new Sequel(election, await readArchive(sql, retry, election))
  const own = await inThread('makeDecryption', sequel.archive, row.key)
  const proofs = election.hasProofs
    ? await inThread('makeSecondProofs', sequel.archive, own.text, row.key)
    : null
  await sequel.add(own)
  const unchanged = new Sequel(election, sequel.archive)
  if (howManyDid(election, 'decryption') > election.threshold) {
    const found = await inThread('soundDecryptions', sequel.archive, election.threshold)
    return await unchanged.store(deps, (tx) =>
      found ? keepDecryptions(tx, election, found) : askOrEnd(tx, election),
    )
  }
  const content = await inThread('makeResult', sequel.archive).catch((error: unknown) => {
    if (error instanceof Fault) return null
    throw error
  })
  if (!content) return await unchanged.store(deps, (tx) => askOrEnd(tx, election))
  await sequel.add(content)
  await sequel.store(deps, async (tx) => {
    await tx`update plenum.election set server_proofs = ${proofs} where meeting_id = ${meeting}`
    await end(tx, meeting, writtenResult(content.result))
  })
}

/** Does what is the server's to do in the count. Returns whether nothing is left to wait for. */
export async function countElection(deps: Deps, meeting: number): Promise<boolean> {
  for (;;) {
    const election = await deps.retry(() => readElection(deps.sql, meeting))
    if (election?.stage === 'tallying') await tally(deps, election)
    else if (election?.stage === 'finishing') await finish(deps, election)
    else return !election || !waitsForTellers(election)
  }
}

/** What a counted election has come to; undefined for a vote that is not secret. */
export async function readDecrypted(sql: ISql, meeting: number): Promise<Decrypted | undefined> {
  const election = await readElection(sql, meeting)
  if (!election?.last) return undefined
  const { last, threshold, perPaper } = election
  const [{ lists, voters }] = await sql<
    [{ lists: (number | string | number[])[][] | null; voters: MemberId[] }]
  >`
    select result::json -> 'result' lists, coalesce((select json_agg(member_id order by member_id)
      from plenum.election_credential where meeting_id = ${meeting} and ballots > 0), '[]') voters
    from plenum.election where meeting_id = ${meeting}`
  const stated = await readStatedShares(sql, meeting)
  const result = lists?.map((list) => list.map((one) => (Array.isArray(one) ? one : BigInt(one)))) ?? null
  return {
    ...{ result: result as Result | null, voters, hash: last.hash, threshold },
    ...(await readProofFacts(sql, election)),
    perPaper: perPaper === null ? null : millionths(stated?.shares.unit ?? perPaper),
  }
}
