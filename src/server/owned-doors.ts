import { type Cluster, type Membership, type NodeSelf, openCluster, type ServedDatabase } from './cluster.ts'
import type { Config } from './settings/config.ts'
import { Lease, type LeaseHolder } from '../db/lease.ts'
import { refuseNewerSchema, SetupError } from '../db/schema.ts'
import { mainDoor } from '../doors.ts'
import type { Log } from '../edge/log/log.ts'
import { allOrNone } from '../hub/all-or-none.ts'
import type { LoadedDoor, DoorHub, Node } from '../hub/door.ts'
import { wire } from '../hub/nodes/messages.ts'
import type { Nodes } from '../hub/nodes/nodes.ts'
import { doorMigrations } from './upgrade.ts'

/** An enabled door, with its config and the node's services. */
export type ServedDoor = Readonly<{ door: LoadedDoor; config: unknown; node: Node }>

type Deps = Readonly<{
  config: Config
  clock: () => number
  log: Log
  database: ServedDatabase
  self: NodeSelf
  /** The hubs of all doors that are served here, by name. */
  hubs: Map<string, DoorHub>
  /** This process's cluster identity; null without -bus. */
  member: Membership | null
  onFatal: (error: Error) => void
}>

/** Doors whose rooms each have a single owner. This process serves them while it holds their lease. */
export class OwnedDoors {
  readonly #served: readonly ServedDoor[]
  readonly #deps: Deps
  readonly #lease: Lease
  #cluster: Cluster | null = null
  /** The last logged reason for not serving them. */
  #told = ''

  constructor(served: readonly ServedDoor[], deps: Deps) {
    this.#served = served
    this.#deps = deps
    const events = {
      gained: (epoch: string) => this.#open(epoch),
      lost: () => this.#lost(),
      isCurrent: async () => (await this.#cluster?.isCurrent()) ?? true,
      checkSchema: () => this.#checkSchema(),
      waits: (reason: string) => this.#waits(reason),
    }
    this.#lease = new Lease(deps.database.control, events, this.#holder)
  }

  get #holder(): LeaseHolder {
    const { member } = this.#deps
    const what = mainDoor.title
    // Without such doors, holding the lease would only keep another process from serving them.
    if (this.#served.length === 0) return { type: 'bystander', what }
    return member ? { type: 'node', what, number: member.number, wire } : { type: 'alone', what }
  }

  /** Why they are not served here; null while they are. */
  get waitsFor(): string | null {
    const [first] = this.#served
    if (!first || this.#deps.hubs.has(first.door.name)) return null
    return this.#lease.waitsFor ?? `${first.door.title} are being read`
  }

  /**
   * The nodes that share these doors' rooms with this one; null if there are none, or the doors are not
   * served.
   */
  get nodes(): Nodes | null {
    return this.#cluster?.nodes ?? null
  }

  /** Releases the lease. The hubs must already be drained. */
  async close(): Promise<void> {
    await this.#cluster?.close()
    await this.#lease.close()
  }

  /** Ends this process if a newer version has upgraded the tables while it was cut off. */
  async #checkSchema(): Promise<void> {
    try {
      await refuseNewerSchema(this.#deps.database.control, doorMigrations())
    } catch (error) {
      if (error instanceof SetupError) this.#deps.onFatal(error)
      throw error
    }
  }

  async #open(epoch: string): Promise<void> {
    const { member, hubs } = this.#deps
    if (member) this.#cluster ??= await openCluster(member, this.#deps)
    const nodes = this.#cluster?.nodes ?? null
    const ownership = { epoch, onFenced: () => this.#lease.fenced(epoch), nodes }
    const opened = await allOrNone(async (keep) => {
      const opened: (readonly [string, DoorHub])[] = []
      for (const { door, config, node } of this.#served)
        if (door.serving === 'one owner a room')
          opened.push([door.name, keep(await door.open(node, config, ownership))])
      return opened
    })
    for (const [name, hub] of opened) hubs.set(name, hub)
    this.#told = ''
    for (const [, hub] of opened) hub.announce()
  }

  #lost(): void {
    const { hubs, log } = this.#deps
    for (const { door } of this.#served) {
      void hubs.get(door.name)?.close()
      hubs.delete(door.name)
    }
    void this.#cluster?.close()
    this.#cluster = null
    log({ level: 'error', event: 'leaseLost' })
  }

  #waits(reason: string): void {
    if (this.#served.length === 0) return
    if (reason !== this.#told) this.#deps.log({ level: 'warn', event: 'waiting', reason })
    this.#told = reason
  }
}
