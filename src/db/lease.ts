import { randomInt } from 'node:crypto'
import type { ISql, PendingQuery, Row, Sql, TransactionSql } from 'postgres'
import { isUnavailable } from './failure.ts'
import { describeError } from './pool.ts'
import { lockSpace, locks, nodeLockSpace, serverLockSpace, wireLockSpace } from './schema.ts'

/**
 * The state of the lease. `waiting`: this process lacks the lock (a warm standby, or no database). `held`: it
 * serves, and its writes must carry the epoch. `unsure`: it lost the connection that held the lock; no other
 * holder is known, and the fence refuses its writes if there is one.
 */
type Holding =
  | { type: 'waiting'; reason: string }
  | { type: 'held'; pid: number; epoch: string }
  | { type: 'unsure'; pid: number; epoch: string }

const retryMs = 500

/** The row of plenum.lease with the epoch of all doors. Released migrations have fixed its name. */
const mainRow = 'meetings'

const serverNumber = randomInt(2 ** 31)

/** SQL for a table of this database's advisory locks that have two keys. */
const advisoryLocks = (sql: ISql): PendingQuery<Row[]> => sql`(
  select pid, classid, objid, classid = ${lockSpace} and objid = ${locks.lease} as is_lease from pg_locks
  where locktype = 'advisory' and objsubid = 2 and database = (select oid from pg_database where datname = current_database()))`

/** Whether the database's locks show this server, and neither another node nor a standby, which also answers requests. */
export async function isOnlyServer(sql: ISql): Promise<boolean> {
  const alone = await sql`
    select from ${advisoryLocks(sql)} l where classid = ${serverLockSpace} or is_lease
    having count(distinct pid) = 1 and bool_or(classid = ${serverLockSpace} and objid = ${serverNumber})`
  return alone.count > 0
}

/** SQL for the locks by which other sessions show a server: one that serves, a standby, or a node. */
const otherServers = (sql: ISql): PendingQuery<Row[]> => sql`
  select from ${advisoryLocks(sql)} l where (classid = ${serverLockSpace} or is_lease) and pid <> pg_backend_pid()`

/** Whether any server runs on this database. */
export async function isServed(sql: ISql): Promise<boolean> {
  return (await otherServers(sql)).count > 0
}

/** Takes the exclusive lease for this session, unless any server runs on this database. Resolves to whether it has it. */
export async function takeLeaseAlone(sql: ISql): Promise<boolean> {
  const [lease] = await sql<{ got: boolean }[]>`
    select pg_try_advisory_lock(${lockSpace}, ${locks.lease}) got where not exists (${otherServers(sql)})`
  return lease?.got === true
}

export type LeaseEvents = {
  /**
   * Called when the lease is acquired; writes must carry `epoch`. If it rejects, it must leave nothing
   * running: the lock is released, and it is called again on the next acquisition.
   */
  gained: (epoch: string) => Promise<void>
  /** Called when the lease is lost: another process may be serving. */
  lost: () => void
  /** Whether what `gained` has started still suits the database, asked when the lock is back after an outage. */
  isCurrent?: () => Promise<boolean>
  /** Called whenever the locks were asked for, before anything is served. If it rejects, the lease is not taken. */
  checkSchema?: () => Promise<void>
  /** Called on every failed attempt to acquire the lease. */
  waits: (reason: string) => void
}

/**
 * `alone`: this process holds the lease exclusively. `node`: it shares the lease with nodes of the same
 * protocol version (`wire`). `bystander`: it serves nothing that needs the lease, and only shows that it runs.
 * `what` names what the lease covers, for messages.
 */
export type LeaseHolder =
  | Readonly<{ type: 'alone' | 'bystander'; what: string }>
  | Readonly<{ type: 'node'; what: string; number: number; wire: number }>

/**
 * Holds the session-level advisory lock that lets one process at a time own the rooms, on a dedicated
 * connection (`sql` with `max: 1`). Cluster nodes hold it in shared mode, and each also locks its own number
 * to show that it is alive.
 */
export class Lease {
  readonly #sql: Sql
  readonly #on: LeaseEvents
  readonly #holder: LeaseHolder
  /** What the lease covers, for messages. */
  readonly #what: string
  #holding: Holding = { type: 'waiting', reason: 'the database has not answered yet' }
  #timer: NodeJS.Timeout | null = null
  #ticking: Promise<void> = Promise.resolve()
  #closed = false

  constructor(sql: Sql, on: LeaseEvents, holder: LeaseHolder) {
    this.#sql = sql
    this.#on = on
    this.#holder = holder
    this.#what = holder.what
    this.#tick()
  }

  /** Null while this process holds the lease; otherwise a description of what it is waiting for. */
  get waitsFor(): string | null {
    return this.#holding.type === 'waiting' ? this.#holding.reason : null
  }

  /**
   * Call this when the fence refused a write with `epoch`: another process has taken over. Late failures from
   * an older epoch are ignored.
   */
  fenced(epoch: string): void {
    const holding = this.#holding
    if (holding.type === 'waiting' || holding.epoch !== epoch) return
    this.#lose(`another Plenum process serves ${this.#what}`)
  }

  /** Releases the lock. */
  async close(): Promise<void> {
    this.#closed = true
    if (this.#timer) clearTimeout(this.#timer)
    await this.#sql.end({ timeout: 1 })
    await this.#ticking
  }

  #tick(): void {
    this.#ticking = this.#step()
      .catch((error: unknown) => {
        if (this.#closed) return
        const holding = this.#holding
        if (holding.type === 'waiting') this.#wait(this.#reasonOf(error))
        else this.#holding = { ...holding, type: 'unsure' }
      })
      .then(() => {
        if (!this.#closed) this.#timer = setTimeout(() => this.#tick(), retryMs)
      })
  }

  async #step(): Promise<void> {
    const sql = this.#sql
    const holding = this.#holding
    if (holding.type === 'held') {
      const [session] = await sql<{ pid: number }[]>`select pg_backend_pid() pid`
      if (session?.pid === holding.pid) return
      this.#holding = { ...holding, type: 'unsure' }
      return await this.#step()
    }
    const [session] = await sql<{ pid: number; got: boolean }[]>`
      select pg_backend_pid() pid, ${this.#tryLock} got, pg_advisory_lock_shared(${serverLockSpace}, ${serverNumber})`
    if (!session) return
    // An upgrade waits for the server's lock, but this process may have been without it.
    await this.#on.checkSchema?.().catch((error: unknown) => this.#giveBack(error))
    if (session.got) return await this.#acquired(session.pid).catch((error: unknown) => this.#giveBack(error))
    if (holding.type === 'unsure') {
      // After a broken network the server may still keep our own old session, and with it the lock.
      const [own] = await sql`
        select pg_terminate_backend(pid) from pg_locks
        where locktype = 'advisory' and classid = ${lockSpace} and objid = ${locks.lease} and objsubid = 2
          and database = (select oid from pg_database where datname = current_database())
          and granted and pid = ${holding.pid}`
      if (own) return
    }
    this.#lose(`another Plenum process serves ${this.#what}; waiting for its lock`)
  }

  async #acquired(pid: number): Promise<void> {
    const holding = this.#holding
    if (holding.type === 'unsure') {
      const [lease] = await this.#sql<{ epoch: string }[]>`
        select epoch::text from plenum.lease where door = ${mainRow}`
      const isCurrent = (await this.#on.isCurrent?.()) ?? true
      if (isCurrent && lease?.epoch === holding.epoch && (await this.#isUnderstood())) {
        this.#holding = { type: 'held', pid, epoch: holding.epoch }
        return
      }
      this.#lose(
        isCurrent
          ? `another Plenum process has served ${this.#what} in between`
          : 'the database has been replaced by a copy or upgraded',
      )
    }
    if (!(await this.#isUnderstood()))
      throw new Error('nodes of another version serve them, and the last of these has to end before')
    const epoch = await this.#sql.begin((tx) => this.#beginEpoch(tx))
    await this.#on.gained(epoch)
    this.#holding = { type: 'held', pid, epoch }
  }

  get #tryLock(): PendingQuery<Row[]> {
    const sql = this.#sql
    const holder = this.#holder
    if (holder.type !== 'node')
      return holder.type === 'alone' ? sql`pg_try_advisory_lock(${lockSpace}, ${locks.lease})` : sql`false`
    const shared = sql`pg_try_advisory_lock_shared(${lockSpace}, ${locks.lease})`
    return sql`${shared} and pg_try_advisory_lock(${nodeLockSpace}, ${holder.number})`
  }

  /**
   * Whether all other nodes use this protocol version; otherwise they would consider each other unresponsive.
   * If so, takes a lock that keeps other versions from starting.
   */
  async #isUnderstood(): Promise<boolean> {
    const holder = this.#holder
    if (holder.type !== 'node') return true
    return await this.#sql.begin(async (tx) => {
      // Serialize this check across nodes.
      await tx`select pg_advisory_xact_lock(${lockSpace}, ${locks.fence})`
      const held = await tx`
        select pg_advisory_lock_shared(${wireLockSpace}, ${holder.wire}) where not exists (
          select from pg_locks where locktype = 'advisory' and classid = ${wireLockSpace} and objid <> ${holder.wire}
            and objsubid = 2 and granted and database = (select oid from pg_database where datname = current_database()))`
      return held.length > 0
    })
  }

  /** Nodes share one epoch until a process serves alone. */
  async #beginEpoch(tx: TransactionSql): Promise<string> {
    const { type } = this.#holder
    await tx`select pg_advisory_xact_lock(${lockSpace}, ${locks.fence})`
    const [known] = await tx<{ epoch: string }[]>`
      select m.epoch::text from plenum.lease m join plenum.lease s on s.epoch = m.epoch
      where m.door = ${mainRow} and s.door = 'nodes'`
    let epoch = type === 'alone' ? undefined : known?.epoch
    if (epoch === undefined) {
      const [lease] = await tx<{ epoch: string }[]>`
        insert into plenum.lease (door, epoch) values (${mainRow}, 1)
        on conflict (door) do update set epoch = plenum.lease.epoch + 1 returning epoch::text`
      if (!lease) throw new Error('the lease was not written')
      epoch = lease.epoch
      if (type !== 'alone')
        await tx`
          insert into plenum.lease (door, epoch) values ('nodes', ${epoch}::bigint)
          on conflict (door) do update set epoch = excluded.epoch`
    }
    return epoch
  }

  /**
   * Releases the locks after a failed start, so that another process can try. Advisory locks stack, hence
   * unlock_all. If that fails, the session is gone and its locks with it.
   */
  async #giveBack(error: unknown): Promise<never> {
    if (this.#holding.type === 'waiting')
      await this.#sql`select pg_advisory_unlock_all()`.catch(() => undefined)
    throw error
  }

  #lose(reason: string): void {
    const served = this.#holding.type !== 'waiting'
    this.#wait(reason)
    if (served) this.#on.lost()
  }

  #wait(reason: string): void {
    this.#holding = { type: 'waiting', reason }
    this.#on.waits(reason)
  }

  #reasonOf(error: unknown): string {
    const words = isUnavailable(error) ? 'the database does not answer' : `${this.#what} cannot be served`
    return `${words}: ${describeError(error)}`
  }
}
