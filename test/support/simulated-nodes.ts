import assert from 'node:assert/strict'
import { mock, type TestContext } from 'node:test'
import type { Bus } from '../../src/hub/bus.ts'
import type { MemoryBus } from '../../src/hub/memory-bus.ts'
import { Room } from '../../src/hub/room.ts'
import type { RoomCodec } from '../../src/hub/nodes/contracts.ts'
import { Nodes } from '../../src/hub/nodes/nodes.ts'
import { SharedRoom } from '../../src/hub/nodes/shared-room.ts'

/** `from` is the node where the word was sent. */
export type Word = Readonly<{ name: string | null; text: string; from: number }>
/** These markers are not chat: they mean that a node's connections are present, or considered lost. */
const here = 'here'
const lost = 'lost'
/** A message meant only for the room's owner. */
export const ownerly = 'of the site'
type View = { words: string[] }

/** The state shared by all nodes: a record and its current owner. */
export class Database {
  readonly words: Word[] = []
  readonly living = new Set<number>()
  /** The living nodes that are seen at work. The others seem to hang once they are silent. */
  readonly awake = new Set<number>()
  owner = { owner: 0, term: 0 }
  generation = 0
  refusesReleases = false

  claim(node: number, forced: boolean): { owner: number; term: number } {
    const { owner, term } = this.owner
    if (owner !== node && (forced || !this.living.has(owner))) this.owner = { owner: node, term: term + 1 }
    return this.owner
  }
}

export const codec: RoomCodec<View, Word, string, Word> = {
  isForOwner: ({ text }) => text === ownerly,
  job: (word) => word,
  jobFrom: (packed) => packed as Word,
  withOrigin: (word, { node, n }) => ({ ...word, name: word.name ?? `${node}.${n}` }),
  fact: (fact: string) => fact,
  factFrom: (packed: unknown) => packed as string,
  jobOf: (word) => word,
  answer: (word) => word,
  answerTo: (_, word) => word,
  view: ({ words }) => ({ words }),
  viewFrom: (packed) => ({ words: [...(packed as View).words] }),
  explain: String,
  refusal: (text) => new Error(text),
}

const key = Buffer.alloc(32, 1)
/** The clock of all nodes. */
export const time = { now: 0 }
export const turns = async (count = 20): Promise<void> => {
  for (let n = 0; n < count; n++) await new Promise(setImmediate)
}
/** Lets simulated time pass. */
export async function pass(milliseconds: number): Promise<void> {
  for (let left = milliseconds; left > 0; left -= 100) {
    time.now += 100
    mock.timers.tick(100)
    await turns(4)
  }
}

export const fault = (code: string): Error => Object.assign(new Error(code), { code })

/** The hooks of a door that does nothing for its clients. */
export const idleHooks = {
  absent: () => undefined,
  refused: () => undefined,
  unavailable: () => undefined,
  dropped: () => undefined,
  committed: () => undefined,
  published: () => undefined,
  databaseFailed: () => undefined,
  notStored: () => undefined,
  invalidated: () => undefined,
  reloaded: () => undefined,
  fenced: () => undefined,
  idle: () => undefined,
  failed: (error: unknown) => assert.fail(String(error)),
}

/** One node without a room. */
export function startNode(database: Database, number: number, bus: Bus): Nodes {
  database.living.add(number)
  return new Nodes({
    figures: () => ({ version: '1', connections: 0 }),
    metrics: { counted: () => undefined },
    bus,
    key,
    number,
    name: `node ${number}`,
    clock: () => time.now,
    claims: {
      claim: async (_, forced) => database.claim(number, forced),
      release: async () => {
        if (database.refusesReleases) throw fault('ECONNRESET')
        if (database.owner.owner === number) database.owner = { ...database.owner, owner: 0 }
      },
      gone: async (some) => some.filter((node) => !database.living.has(node)),
      awake: async () =>
        [...database.awake].filter((node) => node !== number).map((node) => ({ node, idleMs: 0 })),
      owned: async () => new Set(database.owner.owner === number ? ['room.1'] : []),
    },
    onBus: () => undefined,
    onError: (error) => assert.fail(String(error)),
  })
}

/** One node with the room open. */
export function openNode(database: Database, number: number, bus: Bus) {
  const nodes = startNode(database, number, bus)
  /** The number of words in each reloaded view. */
  const reloads: number[] = []
  const replica = {
    view: null as View | null,
    onFacts: (facts: readonly string[]) => void replica.view?.words.push(...facts),
    reload(view: View | null) {
      replica.view = view
      reloads.push(view?.words.length ?? 0)
    },
    flush: () => undefined,
    finish: () => undefined,
  }
  const answered: string[] = []
  /** The nodes whose connections the room considers lost. */
  const lostNodes = new Set<number>()
  const unreached: number[] = []
  /** Whether somebody is connected here. */
  const people = { areHere: true }
  let forgotten = 0
  let generation = 0
  const check = (): void => {
    if (database.owner.owner !== number) throw fault('PL004')
  }
  const hooks = {
    ...idleHooks,
    answer: (words: readonly Word[]) =>
      void answered.push(...words.flatMap(({ text }) => (text === here || text === lost ? [] : [text]))),
  }
  const room = new SharedRoom<View, Word, string, Word>({
    name: 'room.1',
    nodes,
    clock: () => time.now,
    codec,
    replica,
    hooks,
    open: (shared, isStale) => {
      // Like a meeting, this room drops messages from members it considers lost.
      const connected = new Set([number])
      return new Room<View, Word, Word[], null, string, Word>({
        rules: {
          batch: ({ length }) => length,
          decide(_, run) {
            const known = new Set(database.words.map(({ name }) => name))
            const heard = run.filter(({ text, from }) => {
              if (text === here) connected.add(from)
              if (text === lost) connected.delete(from)
              return text !== here && text !== lost && connected.has(from)
            })
            const fresh = heard.filter(({ name }, n) => {
              const isFirst = heard.findIndex((other) => other.name === name) === n
              return name === null || (!known.has(name) && isFirst)
            })
            const facts = fresh.map(({ text }) => text)
            return { taken: run.length, write: fresh, facts, answers: run, fallbackFacts: null }
          },
          facts: (_, { facts }) => facts,
          due: () => null,
          nextDue: () => null,
        },
        store: {
          async load() {
            await turns(1)
            check()
            generation = ++database.generation
            return { words: database.words.map(({ text }) => text) }
          },
          async commit(write) {
            await turns(1)
            if (generation !== database.generation) throw fault('PL002')
            database.words.push(...write)
            return null
          },
        },
        replica,
        hooks: { ...hooks, ...shared },
        retry: (work) => work(),
        clock: () => time.now,
        maxQueued: 1000,
        onUnknown: 'reload',
        isStale,
      })
    },
    stored: {
      newest: ({ words }) => words.length,
      read: async () => ({ words: database.words.map(({ text }) => text) }),
    },
    missing: () => [{ name: null, text: here, from: number }],
    lost(_, from) {
      lostNodes.add(from)
      return [{ name: null, text: lost, from }]
    },
    isEmpty: () => !people.areHere,
    forget: () => {
      forgotten++
    },
    unreachable: () => void unreached.push(time.now),
  })
  return {
    number,
    nodes,
    room,
    answered,
    reloads,
    lostNodes,
    people,
    get forgotten() {
      return forgotten
    },
    /** The times at which its clients were disconnected because no node was reachable. */
    unreached,
    get words() {
      return replica.view?.words ?? []
    },
    say: (text: string) => room.push({ name: null, text, from: number }),
    /** Simulates a killed process. */
    kill() {
      database.living.delete(number)
      void nodes.close()
      room.push = () => undefined
    },
  }
}

/** Starts the simulated time of a test. */
export function begin(t: TestContext) {
  time.now = 0
  mock.timers.enable({ apis: ['setInterval', 'setTimeout'] })
  t.after(() => mock.timers.reset())
  return { database: new Database(), medium: new Set<MemoryBus>() }
}
