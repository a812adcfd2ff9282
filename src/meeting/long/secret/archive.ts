// The archive in the database. Whoever adds to it holds the meeting's writes, so it is one chain whichever node writes.

import type { ISql } from 'postgres'
import type { Content } from '../../../belenios/write.ts'
import type { Retry } from '../../../db/contention.ts'
import type { Election, Link } from './read.ts'

export type Written = Link & Readonly<{ bytes: Uint8Array }>

/** The event that follows `last`. */
export async function eventAfter(seconds: number, last: Link | null, content: Content): Promise<Written> {
  const { writeEvent } = await import('../../../belenios/write.ts')
  return writeEvent(seconds, last, content)
}

/** `code` is the tracking code of a ballot. */
export async function storeEvent(tx: ISql, meeting: number, event: Written, code?: string): Promise<void> {
  await tx`
    insert into plenum.election_event (meeting_id, height, hash, code, bytes)
    values (${meeting}, ${event.height}, ${event.hash}, ${code ?? null}, ${event.bytes})`
}

/** Adds an event to an election that was read in this transaction, and returns the election after it. */
export async function append(
  tx: ISql,
  election: Election,
  content: Content,
  code?: string,
): Promise<Election> {
  const last = await eventAfter(election.seconds, election.last, content)
  await storeEvent(tx, election.meeting, last, code)
  return { ...election, last }
}

const eventsAtOnce = 50

/** The archive up to the election's last event, in pieces. Only spoilt.ts ever changes events, so this needs no transaction. */
export async function* piecesOf(
  sql: ISql,
  retry: Retry,
  { meeting, last }: Election,
): AsyncGenerator<Uint8Array> {
  const end = (last?.height ?? -1) + 1
  for (let from = 0; from < end; from += eventsAtOnce) {
    const before = Math.min(from + eventsAtOnce, end)
    const rows = await retry(
      () => sql<{ bytes: Uint8Array }[]>`
        select bytes from plenum.election_event
        where meeting_id = ${meeting} and height >= ${from} and height < ${before} order by height`,
    )
    if (rows.length < before - from) throw new Error("an election's archive lacks events")
    yield Buffer.concat(rows.map(({ bytes }) => bytes))
  }
}

export async function readArchive(sql: ISql, retry: Retry, election: Election): Promise<Uint8Array> {
  const pieces = []
  for await (const piece of piecesOf(sql, retry, election)) pieces.push(piece)
  return Buffer.concat(pieces)
}
