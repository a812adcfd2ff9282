import type { Bus } from '../../src/hub/bus.ts'
import { MemoryBus } from '../../src/hub/memory-bus.ts'
import type { Nodes } from '../../src/hub/nodes/nodes.ts'
import { Connection, type DoorKind, LineRoom } from './simulated-door.ts'
import { type Database, startNode } from './simulated-nodes.ts'

/** Returns what `start` makes, and the callback of its interval. Mocked timers cannot stand still for one node alone. */
function withoutInterval<Made>(start: () => Made): [Made, () => void] {
  const { setInterval } = globalThis
  let tick: () => void
  globalThis.setInterval = (callback) => void (tick = callback)
  try {
    return [start(), tick]
  } finally {
    globalThis.setInterval = setInterval
  }
}

let lastText = 0

/** A node that can be paused, with at most one client. After a disconnection the client resumes from its last line. */
export class SimulatedProcess {
  readonly number: number
  nodes: Nodes
  isPaused = false
  /** What has come from the bus during a pause. */
  readonly unread: (() => void)[] = []
  connection: Connection | null = null
  /** What the client has written during a pause. */
  readonly #typed: (() => void)[] = []
  readonly #lines: number[] = []
  readonly #kind: DoorKind
  readonly #database: Database
  readonly #bus: MemoryBus
  #room: LineRoom | null = null
  #tickNodes: () => void

  constructor(kind: DoorKind, database: Database, medium: Set<MemoryBus>, number: number) {
    this.number = number
    this.#kind = kind
    this.#database = database
    this.#bus = new MemoryBus(medium)
    this.start()
  }

  /** The ids of all lines that the client has got, over all its connections. */
  get lines(): readonly number[] {
    if (this.connection) this.#lines.push(...this.connection.socket.bytes())
    return this.#lines
  }

  get hasRoom(): boolean {
    return this.#room?.isOpen ?? false
  }

  start(): void {
    const [nodes, tick] = withoutInterval(() => startNode(this.#database, this.number, this.#pausableBus()))
    this.nodes = nodes
    this.#tickNodes = tick
    nodes.serve('room', (name, from) => {
      if (this.#kind === 'meeting') this.#openRoom()
      else void nodes.disown(name, [from])
    })
  }

  stop(): void {
    this.#room?.close()
    void this.nodes.close()
  }

  /** The client enters, and that writes a line. */
  attach(): void {
    this.#connect(String(++lastText))
  }

  detach(): void {
    this.#room.leave(this.connection)
    this.#lines.push(...this.connection.socket.bytes())
    this.connection = null
  }

  resume(): void {
    if (!this.isPaused && this.connection?.isOpen === false) this.#connect('')
  }

  write(): void {
    const room = this.#room
    const text = String(++lastText)
    this.connection.unanswered.add(text)
    if (this.isPaused) this.#typed.push(() => room.write(text))
    else room.write(text)
  }

  tick(): void {
    if (this.isPaused) return
    this.#tickNodes()
    if (this.hasRoom) this.#room.poll()
  }

  /** As in a real process, timers run before the input is read. */
  wake(): void {
    this.isPaused = false
    this.tick()
    for (const read of [...this.unread.splice(0), ...this.#typed.splice(0)]) read()
  }

  #connect(text: string): void {
    this.connection = new Connection(this.lines.at(-1) ?? 0)
    this.#openRoom().join(this.connection, text)
  }

  #openRoom(): LineRoom {
    if (!this.hasRoom) this.#room = new LineRoom(this.#kind, this.#database, this.nodes)
    return this.#room
  }

  #pausableBus(): Bus {
    const bus = this.#bus
    return {
      maxBodyBytes: bus.maxBodyBytes,
      publish: (topic, message) => bus.publish(topic, message),
      subscribe: (topic, subscriber) => {
        let isSubscribed = true
        const end = bus.subscribe(topic, {
          ...subscriber,
          heard: (message) => {
            if (this.isPaused) this.unread.push(() => isSubscribed && subscriber.heard(message))
            else subscriber.heard(message)
          },
        })
        return () => {
          isSubscribed = false
          end()
        }
      },
    }
  }
}
