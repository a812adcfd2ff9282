import type { ISql, PendingQuery, Row, Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import { isSchemaFault } from '../../db/failure.ts'
import { codeOf } from '../../db/pool.ts'
import { hashOf } from '../../edge/tokens/secret.ts'
import { Batcher } from '../../hub/batcher.ts'
import type { RoomStore } from '../../hub/room-rules.ts'
import type { Millis } from '../../hub/telling.ts'
import { recordAct } from '../../secretariat/activity/record.ts'
import type { PackedRoll } from '../voting/roll.ts'
import type { BallotKeys, PaperSigner } from '../parts/ballot/sign.ts'
import { SpareKeys } from '../parts/ballot/spare-keys.ts'
import { withKeys } from '../parts/ballot/state.ts'
import { toBase64url } from '../parts/ballot/texts.ts'
import type { StoredAdvance } from '../model/advance.ts'
import type { IdempotencyKey } from '../model/facts.ts'
import type { LineDraft } from '../model/lines.ts'
import type { MemberId } from '../model/member.ts'
import type { PublishedKeys } from '../model/secret.ts'
import type { Meeting } from '../model/view.ts'
import type { BlindedPaper, Write } from '../model/writes.ts'
import { buildView, type StoredMeeting } from '../commands/view.ts'
import { insertPapers, publishedKeys, readSigner, signPapers } from './ballot.ts'
import { allSettled, writeChanges } from './changes.ts'
import { isFingerprinted, withFingerprints } from './fingerprints.ts'
import { readKicked } from './follow.ts'
import { type Fence, nextGeneration, type Owner, readMeeting, serverStart } from './load.ts'
import { insertCodes } from './line-codes.ts'
import { tellOfLostVotes } from './sent/lost-votes.ts'
import { noteClerksAct } from './clerks.ts'

/** The values that a commit produces. `endsInMs` is relative to when it returned. */
export type Committed = {
  lines: StoredLine[]
  written?: readonly LineDraft[]
  poll: { id: number; endsInMs: number } | null
  roll?: PackedRoll
  advance?: StoredAdvance
  keys?: PublishedKeys
  signed?: string[]
}

export type StoreDeps = {
  sql: Sql
  retry: Retry
  epoch: string
  meeting: number
  clock: () => number
  graceMs: number
  crowd: number | null
  owner: Owner | null
  together: Together
}

/** Shared by all meetings. */
const spareKeys = new SpareKeys()

/** The tables of one meeting, as its room uses them. */
export class MeetingStore implements RoomStore<Meeting, Write, Committed> {
  readonly #deps: StoreDeps
  readonly #here: () => ReadonlyMap<MemberId, number>
  /** The current view's fence, which every write decided on that view must present. */
  #fence: Fence | null = null

  /**
   * Whether the next commit is not batched: after a failed one, so that it cannot fail other meetings again, and after a
   * long one, because a busy meeting is faster with its own statement.
   */
  #goesAlone = false

  /** The signer of the running vote's papers, loaded on first use. */
  #signer: { poll: number; signer: PaperSigner } | null = null

  /** `here` returns the currently connected members, each with their subscriber id. */
  constructor(deps: StoreDeps, here: () => ReadonlyMap<MemberId, number>) {
    this.#deps = deps
    this.#here = here
  }

  /** The view's generation, which increases with each load; null before the first. */
  get generation(): string | null {
    return this.#fence?.generation ?? null
  }

  async load(before: Meeting | null): Promise<Meeting | null> {
    const { sql, retry, epoch, meeting, owner } = this.#deps
    this.#fence = await retry(() => nextGeneration(sql, epoch, meeting, owner))
    const stored = await retry(() => readMeeting(sql, meeting))
    if (stored?.assembly) spareKeys.prepare()
    return stored && (await this.#build(stored, before))
  }

  /** Reads a meeting that another node owns. It starts no generation, so nothing may be decided on the result. */
  async read(before: Meeting): Promise<Meeting | null> {
    const { sql, retry, meeting } = this.#deps
    const stored = await retry(() => readMeeting(sql, meeting))
    return stored && (await this.#build(stored, before))
  }

  /** Builds the view, including kicks that a connection may have missed, here or at a node that is further behind. */
  async #build(stored: StoredMeeting, before: Meeting | null): Promise<Meeting> {
    const { sql, retry, meeting, clock, graceMs, crowd, owner } = this.#deps
    const gone = before || owner ? stored.attendance.filter(({ present }) => !present) : []
    const kicked = await retry(() => readKicked(sql, meeting, gone))
    const view = buildView(meeting, stored, before, this.#here(), { now: clock(), graceMs, crowd })
    for (const { id } of kicked) Object.assign(view.departed.get(id) ?? {}, { wasKicked: true })
    return view
  }

  async commit(write: Write, { lastLine, assembly }: Meeting, retry: Retry): Promise<Committed> {
    const { sql, clock, together } = this.#deps
    const { mode } = write.openPoll?.assembly?.terms ?? {}
    const keys = mode === 'secret' ? await spareKeys.take() : null
    const published = keys && publishedKeys(keys.publicKey, keys.stampPublic)
    const hashes = keys && { papers: hashOf(keys.publicKey), stamps: hashOf(keys.stampPublic) }
    const whole = hashes ? { ...write, lines: withKeys(write.lines, hashes) } : write
    const signed = write.ballot?.papers && (await this.#sign(write.ballot.poll, write.ballot.papers, retry))
    return await retry(async () => {
      if (!this.#fence) throw new Error('a meeting was written before it was loaded')
      const parts = {
        isAssembly: assembly !== undefined,
        keys,
        ...(signed && { signed }),
        ...(!this.#goesAlone && { together }),
      }
      this.#goesAlone = true
      const { poll, ...others } = await commit(sql, this.#fence, whole, lastLine.time, clock, parts)
      this.#goesAlone = write.lines.length > maxShared
      if (write.endPoll?.isSecret) this.#signer = null
      return {
        poll: poll && { id: poll.id, endsInMs: poll.endsAt - clock() },
        ...(hashes && { written: whole.lines }),
        ...others,
        ...(published && { keys: published }),
        ...(signed && { signed: signed.map(toBase64url) }),
      }
    })
  }

  async #sign(poll: number, papers: readonly BlindedPaper[], retry: Retry): Promise<Buffer[]> {
    const { sql } = this.#deps
    if (this.#signer?.poll !== poll) this.#signer = { poll, signer: await retry(() => readSigner(sql, poll)) }
    return await signPapers(this.#signer.signer, papers)
  }
}

/**
 * A line as the database stored it: `t` in its text form, `time` and `date` as members read them. A trigger of the site
 * may have changed `message`.
 */
export type StoredLine = { id: number; t: string; time: string; date: string; message: string }

/** The most common write: lines and their idempotency keys. `lastTime`: the previous line's time, as database text. */
export type LineWrite = Readonly<{
  fence: Fence
  lines: readonly LineDraft[]
  done: readonly IdempotencyKey[]
  lastTime: string | null
}>

/**
 * Maximum number of one meeting's lines in a shared commit. More get their own commit, so that other meetings
 * do not wait.
 */
const maxShared = 20

/** Writes lines together with those of other meetings; returns null if they must be written separately. */
export type Together = (write: LineWrite) => Promise<StoredLine[] | null>

/**
 * Writes all of `write`, or nothing. It fails if another process has taken over (`fencedState`) or the meeting has been
 * reloaded since (`outdatedState`). Throws `Conflict` if the meeting or its poll has changed meanwhile. The `endsAt` of
 * an opened poll is a time of `clock`.
 */
export async function commit(
  sql: Sql,
  fence: Fence,
  write: Write,
  lastTime: string | null,
  clock: () => Millis,
  {
    isAssembly = false,
    keys = null,
    signed = [],
    together = async () => null,
  }: {
    isAssembly?: boolean
    keys?: BallotKeys | null
    signed?: readonly Buffer[]
    together?: Together
  } = {},
): Promise<{
  lines: StoredLine[]
  written?: readonly LineDraft[]
  poll: { id: number; endsAt: Millis } | null
  roll?: PackedRoll
  advance?: StoredAdvance
}> {
  const { lines, done = [], organiser, ...others } = write
  const { meeting } = fence
  const said: LineWrite = { fence, lines, done, lastTime }
  const { poll, papers } = write.ballot ?? {}
  if (poll !== undefined && papers) {
    await insertPapers(sql, fenced(sql, fence), { poll, papers }, signed)
    return { lines: [], poll: null }
  }
  if (Object.values(others).every((part) => Array.isArray(part) && part.length === 0)) {
    if (lines.length === 0 && done.length === 0) return { lines: [], poll: null }
    const isShort = lines.length > 0 && lines.length <= maxShared
    const stored = isShort ? await together(said) : null
    return { lines: stored ?? (await insertLines(sql, said)), poll: null }
  }
  return await sql.begin(async (tx) => {
    const store = async (): ReturnType<typeof writeChanges> => {
      if (write.clerk !== undefined) await noteClerksAct(tx, meeting, write.clerk)
      return await writeChanges(tx, meeting, write, { clock, keys, isAssembly })
    }
    const change: typeof store =
      organiser === undefined
        ? store
        : () =>
            recordAct(
              tx,
              { actor: { type: 'organiser', name: organiser }, act: 'prepared', meeting },
              store,
              (id) => tellOfLostVotes(tx, id),
            )
    if (isAssembly && isFingerprinted(write)) {
      // The fence comes first here too, although the lines come last.
      await insertLines(tx, { ...said, lines: [] })
      const [all, changed] = await withFingerprints(tx, meeting, write, change)
      return { lines: await insertLines(tx, { ...said, lines: all, done: [] }), written: all, ...changed }
    }
    const [stored, changed] = await allSettled([insertLines(tx, said), change()])
    return { lines: stored, ...changed }
  })
}

/** The CTE that starts a stand-alone write: it raises an error if the fence is lost; otherwise `held` is true. */
const fenced = (sql: ISql, { epoch, meeting, generation, server }: Fence): PendingQuery<Row[]> => sql`
  fence as materialized (
    select plenum.fence(${epoch}::bigint, ${meeting}::bigint,
      case when ${serverStart(sql)} = ${server} then ${generation}::bigint end) held)`

/** Checks the fence even without lines. `t` grows with the id by at least a microsecond: the site sorts by `t`. */
async function insertLines(
  sql: ISql,
  { fence: named, lines, done, lastTime }: LineWrite,
): Promise<StoredLine[]> {
  const { meeting } = named
  const fence = fenced(sql, named)
  // An expired id may still be in the table, and may be used again.
  const remembered = sql`
    insert into plenum.command (meeting_id, member_id, id)
    select ${meeting}::bigint, command.member, command.id
    from fence, unnest(${done.map(({ member }) => member)}::bigint[], ${done.map(({ id }) => id)}::text[])
      command(member, id)
    where fence.held
    on conflict (meeting_id, member_id, id) do update set done_at = excluded.done_at
    returning id`
  const known = sql`known as materialized (
    select plenum.require_rows('plenum.command', count(*), ${done.length}::bigint) from remembered)`
  if (lines.length === 0) {
    await sql`with ${fence}, remembered as (${remembered}), ${known} select held from fence, known`
    return []
  }
  const rows = await sql<LineRow[]>`
    with ${fence} ${done.length > 0 ? sql`, remembered as (${remembered}), ${known}` : sql``},
    line as (
      select * from unnest(${lines.map(({ text }) => text)}::text[],
        ${lines.map(({ sender }) => sender)}::bigint[]) with ordinality line(message, sender, n)),
    stored as (
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select greatest(now(), ${lastTime ?? '-infinity'}::text::timestamptz + interval '1 microsecond')
          + (n - 1) * interval '1 microsecond', message, ${meeting}::bigint, sender
      from fence, line
      where fence.held
      order by n
      returning id, t, message, meeting_id) ${insertCodes(sql, lines)},
    whole as materialized (
      select plenum.require_rows('membership_meetingmessagelog', count(*), ${lines.length}::bigint) from stored)
    select stored.id, t::text, message
    from whole ${done.length > 0 ? sql`cross join known` : sql``} left join stored on true order by stored.id`
  return rows.map(lineOf)
}

type LineRow = Pick<StoredLine, 'id' | 't' | 'message'>

/**
 * Sessions format times as ISO 8601 with a space. Slicing that is cheaper than `to_char`, which would delay
 * every line.
 */
function lineOf({ id, t, message }: LineRow): StoredLine {
  const space = t.indexOf(' ')
  return { id, t, time: t.slice(space + 1, space + 9), date: t.slice(0, space), message }
}

/** Maximum numbers of meetings per statement, and of concurrent statements. */
const [maxTogether, statementsAtOnce] = [500, 2]

/**
 * This many waiting meetings get a further statement. No answer is read until a whole burst has been, and the database
 * would be idle meanwhile.
 */
const manyWaiting = 100

/** How long a shared statement waits for a foreign lock on one of its meetings. */
const defaultLockTimeoutMs = 20

/** The SQLSTATEs of a rollback caused by a foreign lock: `lock_timeout`, and a deadlock. */
const lockedStates = ['55P03', '40P01']

/** Creates the writer for all meetings of a process: a write starts at once, and those that queue up are batched. */
export function writeTogether(sql: Sql): Together {
  const batcher = new Batcher<LineWrite, StoredLine[] | null>(
    (writes) => insertTogether(sql, writes),
    maxTogether,
    statementsAtOnce,
    0,
    manyWaiting,
  )
  return (write) => batcher.ask(write)
}

/**
 * Writes the lines of several meetings in one statement. Returns each meeting's stored lines, or null if they must be
 * written separately: for a meeting that has been reloaded since, and for all after a lock or a schema fault, which may
 * concern only one. Each then gets the result that it would have had alone. Rejects if another process has taken over,
 * if the outcome is unknown, or if the database refuses one of the writes.
 *
 * A meeting's fence here is the row with its generation, which a reload updates. Either the reload waits for this
 * statement, or this statement sees the changed row, even after waiting for it.
 */
export async function insertTogether(
  sql: Sql,
  writes: readonly LineWrite[],
  lockTimeoutMs = defaultLockTimeoutMs,
): Promise<readonly (StoredLine[] | null)[]> {
  // One write per meeting, as results are matched by meeting: a room closed while writing may have a successor.
  const last = new Map(writes.map((write) => [write.fence.meeting, write]))
  try {
    const rows = await insertAll(sql, [...last.values()], lockTimeoutMs)
    const stored = new Map<number, StoredLine[]>()
    for (const row of rows) {
      // A statement that stored nothing gives one row of nulls.
      if (row.meeting === null) continue
      const others = stored.get(row.meeting)
      if (others) others.push(lineOf(row))
      else stored.set(row.meeting, [lineOf(row)])
    }
    return writes.map((write) => {
      const { meeting } = write.fence
      return (last.get(meeting) === write && stored.get(meeting)) || null
    })
  } catch (error) {
    if (!isSchemaFault(error) && !lockedStates.includes(codeOf(error) ?? '')) throw error
    return writes.map(() => null)
  }
}

type MeetingLine = LineRow & { meeting: number | null }

/**
 * Writes the lines of the writes whose fences hold; there is at most one write per meeting. If there are no
 * idempotency keys, as with the stock page, that part of the statement is omitted: PostgreSQL would otherwise
 * still prepare it for each commit.
 */
async function insertAll(
  sql: Sql,
  writes: readonly LineWrite[],
  lockTimeoutMs: number,
): Promise<MeetingLine[]> {
  const lines = writes.flatMap(({ fence, lines, lastTime }) =>
    lines.map(({ sender, text, code, values }) => ({ sender, text, code, values, fence, lastTime })),
  )
  const done = writes.flatMap(({ fence, done }) =>
    done.map(({ member, id }) => ({ member, id, meeting: fence.meeting })),
  )
  const remembered =
    done.length === 0
      ? sql`known as (select)`
      : sql`
    command as materialized (
      select * from unnest(${done.map(({ meeting }) => meeting)}::bigint[], ${done.map(({ member }) => member)}::bigint[],
        ${done.map(({ id }) => id)}::text[]) named(meeting, member, id)
      where meeting in (select meeting from line) is true),
    remembered as (
      insert into plenum.command (meeting_id, member_id, id) select meeting, member, id from command
      on conflict (meeting_id, member_id, id) do update set done_at = excluded.done_at
      returning id),
    known as materialized (
      select plenum.require_rows('plenum.command', (select count(*) from remembered), (select count(*) from command)))`
  return await sql<MeetingLine[]>`
    with fence as materialized (
      select set_config('lock_timeout', ${String(lockTimeoutMs)}, true), ${serverStart(sql)} server,
        plenum.fence(${writes[0]?.fence.epoch ?? ''}::bigint) held),
    line as materialized (
      select n, meeting, sender, message,
        greatest(now(), coalesce(last_time::timestamptz, '-infinity') + interval '1 microsecond')
          + (n - 1) * interval '1 microsecond' t
      from fence cross join unnest(${lines.map(({ fence }) => fence.meeting)}::bigint[],
          ${lines.map(({ fence }) => fence.generation)}::bigint[], ${lines.map(({ fence }) => fence.server)}::text[],
          ${lines.map(({ lastTime }) => lastTime)}::text[], ${lines.map(({ text }) => text)}::text[],
          ${lines.map(({ sender }) => sender)}::bigint[])
          with ordinality named(meeting, generation, server, last_time, message, sender, n)
        join plenum.lease on door = 'meeting ' || meeting and epoch = generation
      where held and named.server = fence.server
      for share of lease),
    ${remembered},
    stored as (
      insert into membership_meetingmessagelog (t, message, meeting_id, sender_id)
      select t, message, meeting, sender from line order by n
      returning id, t, message, meeting_id) ${insertCodes(sql, lines)},
    whole as materialized (
      select plenum.require_rows('membership_meetingmessagelog',
          (select count(*) from stored), (select count(*) from line)))
    select meeting_id::bigint meeting, id, t::text, message
    from whole cross join known left join stored on true order by id`
}
