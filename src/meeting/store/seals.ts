import type { ISql, PendingQuery, Row, Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { turn } from '../../edge/process/turns.ts'
import { hexOf } from '../parts/ballot/check.ts'
import { addLine, beginChain, type ChainLine } from '../minutes/chain.ts'
import { marks } from '../model/marks.ts'
import { orderLines } from './line-order.ts'
import { recordAfter } from './opening.ts'
import { codeOf } from './states.ts'

/** Lines read and hashed per batch, which takes about a millisecond. */
const slice = 200

/** A position in the record, which is ordered by time and then by id. */
type Place = Pick<ChainLine, 'id' | 't'>

/** The record's hex digest up to line `id`. `isChanged` means that the sealed lines no longer match it. */
export type Seal = Place & Readonly<{ hash: string; isChanged: boolean }>

/** `seal` covers the whole record. `changed` lists the line ids of older seals just found not to match. */
export type Sealed = Readonly<{ seal: Seal; changed: readonly number[] }>

const microseconds = (sql: ISql, name: string): PendingQuery<Row[]> =>
  sql`(extract(epoch from ${sql(name)}) * 1000000)::bigint`
const timeOf = (sql: ISql, t: number): PendingQuery<Row[]> =>
  sql`(timestamptz 'epoch' + ${t}::float8 * interval '1 microsecond')`

/** The seals of a meeting, the oldest first. */
export const readSeals = (sql: ISql, meeting: number): PendingQuery<Seal[]> => sql<Seal[]>`
  select line_id id, ${microseconds(sql, 't')} t, encode(hash, 'hex') hash, changed_at is not null "isChanged"
  from plenum.seal where meeting_id = ${meeting} order by seal.t, line_id`

/** The first line of the official record, as the site finds it; no rows if there is no record. */
const findOpening = (sql: ISql, meeting: number): PendingQuery<Place[]> => sql<Place[]>`
  select id, ${microseconds(sql, 't')} t from membership_meetingmessagelog l
  where meeting_id = ${meeting} and message = ${marks.open} and id > ${recordAfter(sql, meeting)} order by l.t, id limit 1`

/** Its last line: the last that says so if the meeting is over, or else the latest, which is not before `sealed`. */
const findEnd = (sql: ISql, meeting: number, opening: Place, sealed: Place): PendingQuery<Place[]> => sql<
  Place[]
>`
  select id, ${microseconds(sql, 't')} t from (
    (select 1 choice, id, t from membership_meetingmessagelog
      where meeting_id = ${meeting} and message = ${marks.finished} and t >= ${timeOf(sql, opening.t)} and exists (
        select from membership_meeting where id = ${meeting} and state in (${codeOf('finished')}, ${codeOf('closed')}))
      order by t desc, id desc limit 1)
    union all
    (select 2, id, t from membership_meetingmessagelog
      where meeting_id = ${meeting} and t >= ${timeOf(sql, sealed.t)} order by t desc, id desc limit 1)) ends
  order by choice limit 1`

/** Reads the two lines with which the record ends at line `last`. */
export const readEnd = (sql: ISql, meeting: number, last: number): PendingQuery<ChainLine[]> => sql<
  ChainLine[]
>`
  select id, ${microseconds(sql, 't')} t, sender_id sender, message "text" from (
    select l.* from membership_meetingmessagelog l, membership_meetingmessagelog e
    where e.id = ${last} and l.meeting_id = ${meeting} and (l.t, l.id) <= (e.t, e.id)
    order by l.t desc, l.id desc limit 2) l
  order by l.t, id`

/** Yields all lines in a range, one batch at a time. */
export async function* chainFrom(
  sql: ISql,
  read: Retry,
  meeting: number,
  [first, last]: readonly [after: Place, upTo: Place],
): AsyncGenerator<ChainLine[]> {
  const order = await read(() =>
    orderLines(
      sql,
      meeting,
      sql`(t, id) > (${timeOf(sql, first.t)}, ${first.id}::bigint)
        and (t, id) <= (${timeOf(sql, last.t)}, ${last.id}::bigint)`,
    ),
  )
  for (let at = 0; at < order.length; at += slice) {
    if (at > 0) await turn()
    const lines = await read(
      () => sql<ChainLine[]>`
        select id, ${microseconds(sql, 't')} t, sender_id sender, message "text" from ${order.page(at, slice)} l order by n`,
    )
    if (lines.length > 0) yield lines
  }
}

/** The position just before this one, for use as an exclusive lower bound. */
export const before = ({ id, t }: Place): Place => ({ id: id - 1, t })

const isBehind = (one: Place, other: Place): boolean =>
  one.t > other.t || (one.t === other.t && one.id > other.id)

/**
 * Seals a meeting's record up to its last line, in batches that do not block other work; null if there is no
 * record. `isWhole` also verifies the older seals. Each is checked from the previous seal's stored hash,
 * which locates any change.
 */
export async function sealRecord(
  sql: ISql,
  read: Retry,
  meeting: number,
  isWhole: boolean,
): Promise<Sealed | null> {
  const seals = await read(() => readSeals(sql, meeting))
  const [opening] = seals.length > 0 ? seals : await read(() => findOpening(sql, meeting))
  if (!opening) return null
  const [last] = await read(() => findEnd(sql, meeting, opening, seals.at(-1) ?? opening))
  const hashOf = async (hash: Uint8Array, after: Place, upTo: Place): Promise<Uint8Array> => {
    let found = hash
    for await (const lines of chainFrom(sql, read, meeting, [after, upTo]))
      found = lines.reduce<Uint8Array>(addLine, found)
    return found
  }
  let place = before(opening)
  let hash = beginChain(meeting, opening.id)
  const changed: number[] = []
  for (const seal of seals) {
    const isRight = !isWhole || seal.isChanged || hexOf(await hashOf(hash, place, seal)) === seal.hash
    if (!isRight) changed.push(seal.id)
    place = seal
    hash = Buffer.from(seal.hash, 'hex')
  }
  if (changed.length > 0)
    await read(
      () => sql`
      update plenum.seal set changed_at = now()
      where meeting_id = ${meeting} and line_id = any(${changed}::bigint[]) and changed_at is null`,
    )
  // The first seal covers only the opening line, and marks where the record begins.
  for (const next of seals.length === 0 ? [opening, last] : [last]) {
    if (!next || !isBehind(next, place)) continue
    hash = await hashOf(hash, place, next)
    place = next
    await read(() => insertSeal(sql, meeting, opening, next, hash))
  }
  return { seal: { ...place, hash: hexOf(hash), isChanged: false }, changed }
}

/** Stores nothing if the opening has been taken back meanwhile, or the meeting erased. */
const insertSeal = (
  sql: ISql,
  meeting: number,
  opening: Place,
  { id, t }: Place,
  hash: Uint8Array,
): PendingQuery<Row[]> => sql`
  insert into plenum.seal (meeting_id, line_id, t, hash)
  select ${meeting}::bigint, ${id}::bigint, ${timeOf(sql, t)}, ${hash}::bytea
  where ${opening.id}::bigint > (select coalesce(record_after, 0) from plenum.assembly where meeting_id = ${meeting} for share)
  on conflict do nothing`

/** Yields the record's lines from the first sealed one to `last`, for verifying a digest. */
export async function* readRecordChain(
  sql: Sql,
  read: Retry,
  meeting: number,
  last: number | undefined,
): AsyncGenerator<ChainLine[]> {
  const seals = await read(() => readSeals(sql, meeting))
  const upTo = seals.find(({ id }) => id === last)
  if (seals[0] && upTo) yield* chainFrom(sql, read, meeting, [before(seals[0]), upTo])
}
