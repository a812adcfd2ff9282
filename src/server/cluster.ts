import { hostname } from 'node:os'
import type { Sql } from 'postgres'
import type { Config } from './settings/config.ts'
import { Claims, readCluster, registerNode } from '../db/claims.ts'
import type { DatabaseOptions } from '../db/conninfo.ts'
import { NotifyBus } from '../hub/notify-bus.ts'
import { describeError } from '../db/pool.ts'
import { SetupError } from '../db/schema.ts'
import { mainDoor } from '../doors.ts'
import type { Log } from '../edge/log/log.ts'
import { numberConnections } from '../edge/sockets/socket.ts'
import type { Bus } from '../hub/bus.ts'
import type { NatsBus } from '../hub/nats-bus.ts'
import { type NodeClaims, Nodes, type NodesDeps } from '../hub/nodes/nodes.ts'

const pingMs = 5000

export type Cluster = Readonly<{
  nodes: Nodes
  /** Whether the database still yields this node's subjects and key. After `pg_upgrade`, or as a copy, it does not. */
  isCurrent: () => Promise<boolean>
  close: () => Promise<void>
}>

/** The process's database access outside the doors' pools. */
export type ServedDatabase = Readonly<{
  options: DatabaseOptions
  /** The single connection used for the lease and the health check. */
  control: Sql
  /** Opens an extra connection, which the caller must close. */
  openOne: () => Sql
}>

type ClusterDeps = Readonly<{
  config: Config
  clock: () => number
  log: Log
  database: ServedDatabase
  self: NodeSelf
}>

/** The figures that this node reports to the others, and its cluster metrics. */
export type NodeSelf = Pick<NodesDeps, 'figures' | 'metrics'>

/** This process's identity in the cluster. */
export type Membership = Readonly<{ number: number; name: string }>

/**
 * Registers this process as a node. Connections opened from now on get ids that are unique across the
 * cluster.
 */
export async function joinNodes(sql: Sql, config: Config): Promise<Membership> {
  const name = nameOf(config)
  const number = await registerNode(sql, name)
  numberConnections(number)
  return { number, name }
}

/** This node's display name. */
function nameOf({ node, listen }: Config): string {
  if (node !== null) return node
  const place = listen.type === 'unix' ? listen.path : String(listen.port)
  try {
    return `${hostname()}:${place}`
  } catch {
    // Deno may lack permission to read the host name, and nothing depends on it.
    return place
  }
}

type ClosableBus = Bus & { close: () => Promise<void> }

async function openNats(cluster: string, bus: Exclude<Config['bus'], 'postgres' | null>): Promise<NatsBus> {
  // Load the NATS library only when it is used.
  const { NatsBus } = await import('../hub/nats-bus.ts')
  return new NatsBus({ ...bus, prefix: `plenum.${cluster}`, pingMs })
}

/**
 * Tries to subscribe and to publish on the NATS server of `-bus`. Returns a warning if it cannot be reached, which may
 * pass. Throws `SetupError` if it forbids the subjects.
 */
export async function checkBus(sql: Sql, config: Config): Promise<string[]> {
  if (config.bus === null || config.bus === 'postgres') return []
  const bus = await openNats((await readCluster(sql)).id, config.bus)
  try {
    await new Promise<void>((back, reject) => {
      bus.subscribe('check', { heard: () => undefined, back, lost: (reason) => reject(new Error(reason)) })
    })
    await bus.publish('check', { seq: 0, body: '' })
    return []
  } catch (error) {
    if (bus.isForbidden) throw new SetupError(`-bus: ${describeError(error)}`)
    return [`the nodes cannot hear each other while -bus fails: ${describeError(error)}`]
  } finally {
    await bus.close()
  }
}

async function openBus(
  cluster: string,
  { bus, timezone }: Config,
  database: DatabaseOptions,
): Promise<ClosableBus> {
  if (bus !== null && bus !== 'postgres') return await openNats(cluster, bus)
  // Bus messages need not survive a crash, so commits do not wait for the disk.
  const parameters = { ...database.parameters, synchronous_commit: 'off' }
  return new NotifyBus({ ...database, parameters }, { timezone })
}

/**
 * Keeps the main door's claims on a connection of their own (a bulkhead): strangers may open the rooms of other doors
 * at will. Each is a single connection, so that a room's claim never overtakes its release.
 */
function separateClaims(main: Claims, others: Claims): NodeClaims {
  const of = (room: string): Claims => (room.startsWith(`${mainDoor.name}.`) ? main : others)
  return {
    claim: (room, forced) => of(room).claim(room, forced),
    release: (room, term) => of(room).release(room, term),
    gone: (nodes) => main.gone(nodes),
    awake: () => main.awake(),
    owned: () => main.owned(),
  }
}

/** Connects this node to the bus, over which nodes exchange room events. */
export async function openCluster(
  { number, name }: Membership,
  { config, clock, log, database, self }: ClusterDeps,
): Promise<Cluster> {
  const { id, secret: key } = await readCluster(database.control)
  const bus = await openBus(id, config, database.options)
  // Each connects at its first use.
  const [main, others] = [database.openOne(), database.openOne()]
  const nodes = new Nodes({
    bus,
    key,
    number,
    name,
    ...self,
    claims: separateClaims(new Claims(main, number), new Claims(others, number)),
    clock,
    onBus(lost) {
      if (lost === null) log({ level: 'info', event: 'busJoined', node: number })
      else log({ level: 'warn', event: 'busLost', reason: lost })
    },
    onError: (error) => log({ level: 'warn', event: 'nodesUnknown', error: describeError(error) }),
  })
  return {
    nodes,
    isCurrent: async () => (await readCluster(database.control)).id === id,
    async close() {
      await nodes.close()
      await Promise.all([bus.close(), main.end({ timeout: 1 }), others.end({ timeout: 1 })])
    },
  }
}
