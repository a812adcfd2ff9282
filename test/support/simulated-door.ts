// A door of numbered lines on simulated nodes. Its rooms are made of the real `SharedRoom`, `Room` and `Replica`.

import assert from 'node:assert/strict'
import { movedState, outdatedState } from '../../src/db/schema.ts'
import type { Nodes } from '../../src/hub/nodes/nodes.ts'
import { SharedRoom } from '../../src/hub/nodes/shared-room.ts'
import { Replica } from '../../src/hub/replica.ts'
import { Room } from '../../src/hub/room.ts'
import { Tail } from '../../src/hub/tail.ts'
import { RecordingSocket } from './recording-socket.ts'
import { codec, type Database, fault, idleHooks, time, type Word } from './simulated-nodes.ts'

/**
 * After a gap or a takeover, a meeting keeps its clients and resends their jobs, and a document disconnects them.
 * A meeting's followers watch the stored record, and a document's ping the owner.
 */
export type DoorKind = 'meeting' | 'document'

/** As in the real doors, a view knows where the record ends, but not what it has missed. */
type View = { newest: number }

/** A job without a text writes nothing. One with a `joining` socket lets that in. */
type Job = Word & { joining?: number }

const clock = (): number => time.now
const [live, recovering] = [['readers'], []]

/** A line is sent as one byte, which is its id. */
export const linesBetween = (after: number, upTo: number): number[] =>
  Array.from({ length: upTo - after }, (_, n) => after + n + 1)

export class Connection {
  readonly socket = new RecordingSocket()
  readonly format = 'stock'
  readonly unanswered = new Set<string>()
  audiences: readonly string[] = recovering
  behind: number | null
  isOpen = true

  constructor(after: number) {
    this.behind = after
  }

  end(): void {
    this.isOpen = false
  }
}

const replicaRules = {
  apply: (view: View, id: number) => void (view.newest = id),
  audiences: (_: View, { behind }: Connection) => (behind === null ? live : recovering),
  changesAudience: () => false,
  tell(_: View, id: number) {
    const item = Buffer.of(id)
    return [{ type: 'line', to: 'readers', id, item, stock: item, v1: item }]
  },
  sums: [],
  newest: ({ newest }: View) => newest,
  dismissal: () => undefined,
  gone: 'gone',
  looksSame: () => true,
  reloaded: () => [],
}

function openReplica() {
  const replica = new Replica(replicaRules, {
    clock,
    tail: new Tail(clock),
    fannedOut: () => undefined,
    async read(_, after, upTo) {
      const last = after < upTo ? upTo : replica.view.newest
      return { frame: Buffer.from(linesBetween(after, last)), last }
    },
    sendPage: ({ socket }, { frame }) => socket.write([frame]),
    sendTail: ({ socket }, items) => socket.write(items),
    onFailedRead: (_, error) => assert.ifError(error),
    onError: assert.ifError,
  })
  return replica
}

const ownerRules = {
  batch: ({ length }: Job[]) => length,
  decide: (_: View, run: Job[]) => ({ taken: run.length, write: run, answers: run, fallbackFacts: null }),
  facts: (_view: View, _decision: unknown, ids: number[]) => ids,
  due: () => null,
  nextDue: () => null,
}

function openStore(database: Database, node: number) {
  const { words } = database
  let generation = 0
  return {
    async load(): Promise<View> {
      if (database.owner.owner !== node) throw fault(movedState)
      generation = ++database.generation
      return { newest: words.length }
    },
    async commit(jobs: Job[]): Promise<number[]> {
      if (generation !== database.generation) throw fault(outdatedState)
      const before = words.length
      for (const job of jobs) {
        const isRepeated = job.name !== null && words.some(({ name }) => name === job.name)
        if (job.text !== '' && !isRepeated) words.push(job)
      }
      return linesBetween(before, words.length)
    },
  }
}

const lineCodec = { ...codec, view: (view: View) => ({ ...view }), viewFrom: (view: View) => view }

/** The door's only room, as one node has it open. */
export class LineRoom {
  isOpen = true
  readonly #kind: DoorKind
  readonly #database: Database
  readonly #node: number
  readonly #replica = openReplica()
  readonly #shared: SharedRoom<View, Job, number, Job>

  constructor(kind: DoorKind, database: Database, nodes: Nodes) {
    this.#kind = kind
    this.#database = database
    this.#node = nodes.number
    const replica = this.#replica
    const hooks = {
      ...idleHooks,
      answer: (jobs: Job[]) => jobs.forEach((job) => this.#answer(job)),
      idle: () => replica.isEmpty && this.close(),
    }
    this.#shared = new SharedRoom({
      name: 'room.1',
      nodes,
      clock,
      codec: lineCodec,
      replica,
      hooks,
      open: (shared, isStale) =>
        new Room({
          rules: ownerRules,
          store: openStore(database, nodes.number),
          replica,
          hooks: shared,
          retry: (work) => work(),
          clock,
          maxQueued: 1000,
          onUnknown: 'reload',
          isStale,
        }),
      stored: { newest: replicaRules.newest, read: async () => ({ newest: database.words.length }) },
      missing: () => [],
      lost: () => [],
      isEmpty: () => replica.isEmpty && (kind === 'meeting' || !this.#shared.isOwner),
      forget: () => this.close(),
      unreachable: () => this.close(),
      interrupt: () => {
        if (kind === 'document' && (this.#shared.isOwner || replica.view)) this.close()
        return !this.isOpen
      },
    })
  }

  join(connection: Connection, text: string): void {
    this.#replica.expect(connection)
    this.#shared.push({ name: null, text, from: this.#node, joining: connection.socket.id })
  }

  write(text: string): void {
    this.#shared.push({ name: null, text, from: this.#node })
  }

  leave({ socket }: Connection): void {
    this.#replica.forget(socket.id)
    this.#replica.end(socket.id, null)
    this.#shared.wake()
  }

  /** What the door does by a timer of its own. */
  poll(): void {
    if (this.#kind === 'meeting') void this.#shared.followRecord(this.#database.words.length)
    else if (!this.#shared.isOwner && this.#replica.view) this.write('')
  }

  close(): void {
    this.isOpen = false
    this.#shared.close()
    this.#replica.flush()
    const { subscribers, waiting } = this.#replica.close()
    for (const connection of [...subscribers, ...waiting]) connection.end()
  }

  #answer({ text, joining }: Job): void {
    const replica = this.#replica
    const joined = joining && replica.forget(joining)
    if (joined) replica.subscribe(joined, replica.view.newest)
    for (const { unanswered } of replica.subscribers.values()) unanswered.delete(text)
    if (text !== '') assert.equal(this.#database.words.filter((word) => word.text === text).length, 1)
  }
}
