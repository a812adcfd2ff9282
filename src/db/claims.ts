import type { Sql } from 'postgres'
import { nodeLockSpace } from './schema.ts'

/** No node has this number. */
const nobody = 0

/** The node that owns a room. `term` counts how often the room has been taken over. */
export type Claim = Readonly<{ owner: number; term: number }>

/** A node that has talked to the database `idleMs` ago. */
export type AwakeNode = Readonly<{ node: number; idleMs: number }>

/** A node renews its lease twice a second. Shorter than the silence after which it loses its rooms. */
const awakeSeconds = 7

/** The database's record of the nodes, and of which node owns which room. */
export class Claims {
  readonly #sql: Sql
  readonly #node: number
  /** The rooms queued for the next release statement, and the latest such statement. */
  readonly #unreleased: { room: string; term: number }[] = []
  #releasing = Promise.resolve()

  /** `sql` runs the statements that a room waits for; `node` is this node's number. */
  constructor(sql: Sql, node: number) {
    this.#sql = sql
    this.#node = node
  }

  /** Claims the room unless a live node owns it; `forced` takes it regardless. Returns the current claim. */
  async claim(room: string, forced: boolean): Promise<Claim> {
    const sql = this.#sql
    // A claim must not overtake the release of the same room.
    await this.#released
    const [claim] = await sql<Claim[]>`
      select owner, term from plenum.claim_room(${room}, ${this.#node}, ${forced})`
    if (!claim?.owner) throw new Error('the claim was not written')
    return claim
  }

  /**
   * Releases the room if this node still owns it. The term is kept, because this node's last messages may
   * arrive late. Queued releases share a commit, because a stopping node releases hundreds of rooms.
   */
  release(room: string, term: number): Promise<void> {
    if (this.#unreleased.push({ room, term }) === 1)
      this.#releasing = this.#released.then(() => this.#releaseAll())
    return this.#releasing
  }

  /** Returns those of `nodes` that are dead. */
  async gone(nodes: readonly number[]): Promise<number[]> {
    const sql = this.#sql
    const rows = await sql<{ node: number }[]>`
      select node from unnest(${nodes as number[]}::integer[]) node where not plenum.node_lives(node)`
    return rows.map(({ node }) => node)
  }

  /** The other nodes that live and do not hang. PostgreSQL shows this only of nodes that have the same role. */
  async awake(): Promise<AwakeNode[]> {
    const sql = this.#sql
    return await sql<AwakeNode[]>`
      select l.objid::integer as node,
        (extract(epoch from clock_timestamp() - a.state_change) * 1000)::integer as "idleMs"
      from pg_locks l join pg_stat_activity a using (pid)
      where l.locktype = 'advisory' and l.classid = ${nodeLockSpace} and l.objsubid = 2 and l.mode = 'ExclusiveLock'
        and l.granted and l.objid <> ${this.#node} and a.datname = current_database()
        and a.state_change > clock_timestamp() - make_interval(secs => ${awakeSeconds})`
  }

  /** The rooms that this node owns. */
  async owned(): Promise<Set<string>> {
    const sql = this.#sql
    const rows = await sql<{ name: string }[]>`select name from plenum.room where node = ${this.#node}`
    return new Set(rows.map(({ name }) => name))
  }

  /** Resolves when all releases so far have settled. Failures are reported to their own callers. */
  get #released(): Promise<void> {
    return this.#releasing.catch(() => undefined)
  }

  async #releaseAll(): Promise<void> {
    const sql = this.#sql
    const rooms = this.#unreleased.splice(0)
    // Rooms locked by a write are released afterwards: waiting for one here would block claims on the others.
    const rows = await sql<{ name: string }[]>`
      with free as materialized (
        select name from plenum.room
          join unnest(${rooms.map(({ room }) => room)}::text[], ${rooms.map(({ term }) => term)}::bigint[]) held(name, term)
            using (name, term)
        where node = ${this.#node} for update of room skip locked)
      update plenum.room set node = ${nobody} from free where room.name = free.name returning room.name`
    const released = new Set(rows.map(({ name }) => name))
    for (const { room, term } of rooms.filter(({ room }) => !released.has(room)))
      await sql`update plenum.room set node = ${nobody} where name = ${room} and node = ${this.#node} and term = ${term}`
  }
}

/**
 * Returns the cluster's id, which namespaces its messages on a shared bus, and its 32-byte key. A copy of the
 * database gets different values; a promoted standby keeps them.
 */
export async function readCluster(sql: Sql): Promise<{ id: string; secret: Buffer }> {
  const [cluster] = await sql<{ id: string; secret: Buffer }[]>`
    select md5(c.id || place) id, sha256(c.secret || place::bytea) secret
    from plenum.cluster c, pg_control_system() s, pg_database d, concat_ws(' ', '', s.system_identifier, d.oid) place
    where d.datname = current_database()`
  if (!cluster) throw new Error('plenum.cluster has no row')
  return cluster
}

/** Assigns this process a node number; `name` is for display. Also deletes old rows of dead nodes. */
export async function registerNode(sql: Sql, name: string): Promise<number> {
  await sql`
    delete from plenum.node where started_at < now() - interval '1 day' and not plenum.node_lives(number)`
  const [node] = await sql<
    { number: number }[]
  >`insert into plenum.node (name) values (${name}) returning number`
  if (!node) throw new Error('the node was not written')
  return node.number
}
