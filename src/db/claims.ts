import type { Sql } from 'postgres'

/** No node has this number. */
const nobody = 0

/** Which node decides what happens in a room. `term`: how often the room has been taken over. */
export type Claim = Readonly<{ owner: number; term: number }>

/** The database's record of the nodes, and of which node owns which room. */
export class Claims {
  readonly #sql: Sql
  readonly #node: number

  /** `sql`: for statements that a room waits for; `node`: the number of this one. */
  constructor(sql: Sql, node: number) {
    this.#sql = sql
    this.#node = node
  }

  /** Takes the room, unless a node has it that lives; with `forced` from that one too. Says who has it now. */
  async claim(room: string, forced: boolean): Promise<Claim> {
    const sql = this.#sql
    const [claim] = await sql<Claim[]>`
      select owner, term from plenum.claim_room(${room}, ${this.#node}, ${forced})`
    if (!claim?.owner) throw new Error('the claim was not written')
    return claim
  }

  /** Anybody may take the room, if it still is this node's. Terms are counted on: what this node has said last may be heard late. */
  async release(room: string, term: number): Promise<void> {
    await this.#sql`
      update plenum.room set node = ${nobody} where name = ${room} and node = ${this.#node} and term = ${term}`
  }

  /** Those of `nodes` that are no more. */
  async gone(nodes: readonly number[]): Promise<number[]> {
    const sql = this.#sql
    const rows = await sql<{ node: number }[]>`
      select node from unnest(${nodes as number[]}::integer[]) node where not plenum.node_lives(node)`
    return rows.map(({ node }) => node)
  }

  /** The rooms that this node has. */
  async owned(): Promise<Set<string>> {
    const sql = this.#sql
    const rows = await sql<{ name: string }[]>`select name from plenum.room where node = ${this.#node}`
    return new Set(rows.map(({ name }) => name))
  }
}

/**
 * What sets apart, on a bus that others use too, what nodes of this database tell each other, and their key (32 bytes). A copy of the
 * database, made to try something, has others; a standby that takes its place has the same.
 */
export async function readCluster(sql: Sql): Promise<{ id: string; secret: Buffer }> {
  const [cluster] = await sql<{ id: string; secret: Buffer }[]>`
    select md5(c.id || place) id, sha256(c.secret || place::bytea) secret
    from plenum.cluster c, pg_control_system() s, pg_database d, concat_ws(' ', '', s.system_identifier, d.oid) place
    where d.datname = current_database()`
  if (!cluster) throw new Error('plenum.cluster has no row')
  return cluster
}

/** Gives this process its number among the nodes; `name` is for people. Forgets those that are long gone. */
export async function registerNode(sql: Sql, name: string): Promise<number> {
  await sql`
    delete from plenum.node where started_at < now() - interval '1 day' and not plenum.node_lives(number)`
  const [node] = await sql<
    { number: number }[]
  >`insert into plenum.node (name) values (${name}) returning number`
  if (!node) throw new Error('the node was not written')
  return node.number
}
