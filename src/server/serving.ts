import { setTimeout as wait } from 'node:timers/promises'
import { type Config, servedDoors } from './settings/config.ts'
import { withAdvice } from '../db/advice.ts'
import { isUnavailable } from '../db/failure.ts'
import { describeError } from '../db/pool.ts'
import { refuseSharedSessions } from '../db/pooler.ts'
import { checkServerVersion } from '../db/trial.ts'
import type { Log } from '../edge/log/log.ts'
import type { Door, DoorHub } from '../hub/door.ts'
import type { Nodes } from '../hub/nodes/nodes.ts'
import { joinNodes, type Membership, type NodeSelf, type ServedDatabase } from './cluster.ts'
import { OwnedDoors, type ServedDoor } from './owned-doors.ts'
import { checkTables, makeTables, refuseWrongDatabase, requireRights, withoutAbsent } from './setup.ts'
import { migrateDoors } from './upgrade.ts'

const retryMs = 1000
/** How often an upgrade looks whether the older servers have stopped. Members wait that long. */
const olderPollMs = 100
/** By this time after an outage, a server that still runs has taken its locks again. */
const relockMs = 3000

const waitsForOlder =
  'the tables need an upgrade, which begins once the older Plenum has stopped, with its standbys and other nodes'

export type ServingDeps = Readonly<{
  config: Config
  clock: () => number
  log: Log
  /** Null if there is no database. */
  database: ServedDatabase | null
  self: NodeSelf
  beforeMigration: (logProgress: Log) => Promise<void>
  onFatal: (error: Error) => void
}>

/**
 * Tracks which doors this process serves. Doors without a database open at once, doors that every node serves
 * open once the database is prepared, and doors with single-owner rooms are open while it holds the lease.
 */
export class Serving {
  /** Once the database is known, without the doors whose tables it lacks. */
  #doors: readonly ServedDoor[]
  readonly #deps: ServingDeps
  /** Keyed by door name. */
  readonly #hubs = new Map<string, DoorHub>()
  /** Null until the database is prepared. */
  #owned: OwnedDoors | null = null
  /** This process's cluster identity; null without -bus. */
  #member: Membership | null = null
  #waitsFor = 'the database has not answered yet'
  #isSetUp = false
  #isUpgrading = false
  #hasSeenOlder = false
  readonly #stopped = new AbortController()

  constructor(doors: readonly ServedDoor[], deps: ServingDeps) {
    this.#doors = doors
    this.#deps = deps
  }

  get #stopping(): boolean {
    return this.#stopped.signal.aborted
  }

  /** Whether the database has responded and has the required tables. */
  get prepared(): boolean {
    return this.#owned !== null && !this.#stopping
  }

  /** Whether the named door is on, and not left out for lack of its tables. */
  has(name: string): boolean {
    return this.#doors.some(({ door }) => door.name === name)
  }

  /** Whether a door is served that keeps status and metrics from the public. False until the database is known. */
  get hidesStatus(): boolean {
    return this.#isSetUp && this.#doors.some(({ door }) => door.hidesStatus)
  }

  /** The nodes that serve with this one; null without -bus, and while this one does not serve. */
  get nodes(): Nodes | null {
    return this.#owned?.nodes ?? null
  }

  /** The named door's hub; null while the door is not served here. */
  hub(name: string): DoorHub | null {
    return this.#hubs.get(name) ?? null
  }

  /** Like `hub`, for new clients: null from `stop` on. */
  openHub(name: string): DoorHub | null {
    return this.#stopping ? null : this.hub(name)
  }

  /** Why the single-owner doors (without a database: any door) are not served here; null while they are. */
  waiting(): string | null {
    if (this.#stopping) return 'draining'
    if (!this.#deps.database) return this.#waitingAlone()
    return this.#owned ? this.#owned.waitsFor : this.#waitsFor
  }

  /** Whether the first door is served here. */
  get isServing(): boolean {
    return this.#hubs.has(this.#first?.door.name ?? '')
  }

  get #first(): ServedDoor | undefined {
    return this.#doors.find(hasOwners) ?? this.#doors[0]
  }

  /** The status line for the operator: the first door's state, then any problems of other doors. */
  standing(): string {
    const first = this.#first
    const reason = this.waiting()
    const words =
      reason !== null
        ? `waiting: ${reason}`
        : (this.#troubleOf(first) ?? `serving ${first?.door.title ?? 'every room'}`)
    const others = this.#doors.filter((door) => door !== first).map((door) => this.#troubleOf(door))
    return [words, ...others, this.nodes?.trouble ?? null].filter((part) => part !== null).join('; ')
  }

  /** Resolves once the database is fully set up and the doors are served as far as possible. Throws `SetupError`. */
  async prepare(): Promise<void> {
    const { database } = this.#deps
    for (const served of this.#doors) await this.#openPlain(served)
    // Warm up each door's pool while the tables are checked.
    for (const { door, node } of this.#doors)
      if (database && door.serving !== 'without a database') node.sql`select`.catch(() => undefined)
    while (database && !this.#stopping) {
      try {
        await checkServerVersion(database.control)
        await refuseSharedSessions(database.control, database.openOne)
        if (this.#hasSeenOlder) await wait(relockMs, undefined, { signal: this.#stopped.signal })
        await this.#setUp(database)
        for (const served of this.#doors) await this.#openShared(served)
        this.#owned = new OwnedDoors(this.#doors.filter(hasOwners), {
          ...this.#deps,
          database,
          hubs: this.#hubs,
          member: this.#member,
        })
        return
      } catch (error) {
        if (this.#stopping) return
        if (!isUnavailable(error)) throw withAdvice(error, database.options)
        const what = this.#isUpgrading
          ? 'the upgrade of the tables is tried again'
          : 'the database does not answer'
        this.#waitFor(`${what}: ${describeError(error)}`)
        await wait(retryMs)
      }
    }
  }

  /** Resolves when load balancers know that this process is about to end. */
  async forewarn(): Promise<void> {
    await Promise.all(Array.from(this.#hubs.values(), async (hub) => await hub.forewarn?.()))
  }

  /** Stops accepting new clients. */
  stop(): void {
    this.#stopped.abort()
  }

  /** Finishes in-flight work, then closes all connections. */
  async drain(): Promise<void> {
    await Promise.all(Array.from(this.#hubs.values(), (hub) => hub.drain()))
  }

  /** Releases the lease and the doors' resources, except their pools. */
  async close(): Promise<void> {
    const others = this.#doors.filter((served) => !hasOwners(served))
    await Promise.all([
      this.#owned?.close(),
      ...others.map(async ({ door }) => await this.#hubs.get(door.name)?.close()),
    ])
  }

  /** Logs each reason once in a row. */
  #waitFor(reason: string): void {
    if (reason !== this.#waitsFor) this.#deps.log({ level: 'warn', event: 'waiting', reason })
    this.#waitsFor = reason
  }

  readonly #logProgress: Log = (entry) => {
    this.#isUpgrading = true
    if (entry.event === 'migrating') this.#waitsFor = entry.reason
    this.#deps.log(entry)
  }

  async #setUp({ control }: ServedDatabase): Promise<void> {
    const { log } = this.#deps
    await refuseWrongDatabase(control, this.#deps.config)
    await requireRights(control, this.#deps.config)
    const { signal } = this.#stopped
    const steps = await migrateDoors(control, this.#deps.config, {
      log: this.#logProgress,
      backUp: async () => {
        await this.#deps.beforeMigration(this.#logProgress)
        // A stop ends that backup, and nothing is migrated without it.
        signal.throwIfAborted()
      },
      waitForOlder: async () => {
        this.#hasSeenOlder = true
        this.#waitFor(waitsForOlder)
        await wait(olderPollMs, undefined, { signal })
      },
    })
    this.#isUpgrading = false
    if (steps > 0) log({ level: 'info', event: 'migrated', steps })
    const { config, reasons } = await withoutAbsent(control, this.#deps.config)
    await makeTables(control, config)
    for (const statement of await checkTables(control, config))
      log({ level: 'warn', event: 'indexRecommended', statement })
    if (config.bus !== null) this.#member ??= await joinNodes(control, config)
    for (const reason of reasons) log({ level: 'warn', event: 'doorNotServed', reason })
    const left = new Set(servedDoors(config).map(({ door }) => door.name))
    this.#doors = this.#doors.filter(({ door }) => left.has(door.name))
    this.#isSetUp = true
  }

  async #openPlain({ door, config, node }: ServedDoor): Promise<void> {
    if (door.serving === 'without a database') this.#opened(door, await door.open(node, config))
  }

  async #openShared({ door, config, node }: ServedDoor): Promise<void> {
    if (door.serving !== 'every node' || this.#hubs.has(door.name)) return
    this.#opened(door, await door.open(node, config))
  }

  #opened(door: Door, hub: DoorHub): void {
    hub.announce()
    this.#hubs.set(door.name, hub)
  }

  #waitingAlone(): string | null {
    const closed = this.#doors.find(({ door }) => !this.#hubs.has(door.name))
    if (closed) return `${closed.door.title} are not open yet`
    return this.#doors.map((served) => this.#troubleOf(served)).find((trouble) => trouble !== null) ?? null
  }

  #troubleOf(served: ServedDoor | undefined): string | null {
    return (served && this.#hubs.get(served.door.name)?.trouble()) ?? null
  }
}

const hasOwners = ({ door }: ServedDoor): boolean => door.serving === 'one owner a room'
