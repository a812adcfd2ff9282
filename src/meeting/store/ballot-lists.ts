import { Buffer } from 'node:buffer'
import { createHash } from 'node:crypto'
import { LRUCache } from 'lru-cache'
import type { ISql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { inSlices, readBallots } from '../parts/ballot/list.ts'
import type { Published } from '../parts/ballot/published.ts'
import { type ListTree, type Proof, type Root, rootLineStart, rootsIn, treeOf } from '../parts/ballot/root.ts'
import { proofOf } from '../parts/ballot/group-proof.ts'

/** Builds a list's tree with OpenSSL's hash, which is many times faster than WebCrypto's for short texts. */
export function buildListTree(list: Published): Promise<ListTree> {
  const pause = inSlices()
  return treeOf(list, async (data) => {
    await pause()
    return Uint8Array.from(createHash('sha256').update(data).digest())
  })
}

/** A secret vote that has a result. `named` is null if its record names no root. */
type Ended = Readonly<{ meeting: number; named: Root | null }>
/** `json` is the published list. */
type Built = Readonly<{ json: Buffer<ArrayBuffer>; tree: ListTree }>

/** The cache's size. A list that is larger by itself is kept alone. */
const maxBytes = 64 * 1024 * 1024
const maxVotes = 1000
/** A list never changes, but its meeting may be deleted. */
const keptMs = 10 * 60_000
const caching = { ttl: keptMs, ttlAutopurge: true, ignoreFetchAbort: true }

/** The published lists of secret votes. Each is read and hashed once for all who ask. The methods reject with the database's errors. */
export class BallotLists {
  readonly #ended: LRUCache<number, Ended>
  readonly #built: LRUCache<number, Built, Ended>

  /** `lookUp` runs the queries that anybody can cause, `read` those for a whole list. */
  constructor(sql: ISql, lookUp: Retry, read: Retry) {
    this.#ended = new LRUCache({
      ...caching,
      max: maxVotes,
      fetchMethod: (poll) => lookUp(() => readEnded(sql, poll)),
    })
    this.#built = new LRUCache({
      ...caching,
      maxSize: maxBytes,
      sizeCalculation: ({ json }) => Math.min(json.length, maxBytes),
      async fetchMethod(poll, _old, { context: { meeting, named } }) {
        const list = await read(() => readBallots(sql, meeting, poll))
        if (!list) return undefined
        return {
          json: await jsonOf({ ...list, ...(named && { root: named.root }) }),
          tree: await buildListTree(list),
        }
      },
    })
  }

  /** What the record says of a meeting's list. */
  async root(meeting: number, poll: number): Promise<Root | null> {
    const ended = await this.#ended.fetch(poll)
    return ended?.meeting === meeting ? ended.named : null
  }

  async json(meeting: number, poll: number): Promise<Built['json'] | null> {
    const ended = await this.#ended.fetch(poll)
    if (ended?.meeting !== meeting) return null
    return (await this.#built.fetch(poll, { context: ended }))?.json ?? null
  }

  /** Only readers of the record know `root`, so nobody else gets a proof, or makes the server read a list. */
  async proof(poll: number, root: string, group: number): Promise<Proof | null> {
    const ended = await this.#ended.fetch(poll)
    if (ended?.named?.root !== root) return null
    const built = await this.#built.fetch(poll, { context: ended })
    return built ? proofOf(built.tree, group) : null
  }
}

async function readEnded(sql: ISql, poll: number): Promise<Ended | undefined> {
  const [vote] = await sql<{ meeting: number; number: number }[]>`
    select o.meeting_id meeting, o.number from plenum.poll o join plenum.ballot_key k on k.poll_id = o.id
    where o.id = ${poll} and o.ended_at is not null and o.ending <> 'aborted'`
  if (!vote) return undefined
  const { meeting, number } = vote
  const lines = await sql<{ message: string }[]>`
    select message from membership_meetingmessagelog
    where meeting_id = ${meeting} and sender_id is null and starts_with(message, ${rootLineStart(number)}) order by id`
  const [named = null] = rootsIn(
    lines.map(({ message }) => message),
    number,
  )
  return { meeting, named }
}

async function jsonOf({ ballots, ...others }: Published): Promise<Built['json']> {
  const pause = inSlices()
  const parts = [Buffer.from(`${JSON.stringify(others).slice(0, -1)},"ballots":[`)]
  for (const [n, ballot] of ballots.entries()) {
    await pause()
    parts.push(Buffer.from(`${n > 0 ? ',' : ''}${JSON.stringify(ballot)}`))
  }
  return Buffer.concat([...parts, Buffer.from(']}')])
}
