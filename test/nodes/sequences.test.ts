// Plays every short sequence of steps on three simulated nodes. The room starts at a, and b follows it.

import assert from 'node:assert/strict'
import { mock, test } from 'node:test'
import type { MemoryBus } from '../../src/hub/memory-bus.ts'
import { gatherMs } from '../../src/hub/nodes/timing.ts'
import { isAll, isLong } from '../support/long-form.ts'
import { type DoorKind, linesBetween } from '../support/simulated-door.ts'
import { begin, Database, time, turns } from '../support/simulated-nodes.ts'
import { SimulatedProcess } from '../support/simulated-process.ts'

/** The steps that lead to each situation, and how many follow it in the first tier. */
const situations = [
  { name: 'b follows a', start: [], length: 3 },
  { name: 'a has dropped b', start: ['pause b', 'drop'], length: 2 },
  { name: 'b has taken over from a', start: ['pause a', 'takeover'], length: 2 },
]
/** Each further step takes eight times as long. */
const furtherSteps = isLong ? 2 : Number(isAll)
const maxRepairSeconds = 60

class Cluster {
  readonly #database = new Database()
  readonly #processes: SimulatedProcess[]

  constructor(kind: DoorKind) {
    const medium = new Set<MemoryBus>()
    this.#processes = [1, 2, 3].map((number) => new SimulatedProcess(kind, this.#database, medium, number))
  }

  static async after(kind: DoorKind, sequence: readonly string[]): Promise<Cluster> {
    const cluster = new Cluster(kind)
    await cluster.#settle()
    for (const name of ['attach a', 'attach b', ...sequence]) {
      await cluster.steps().get(name)()
      await cluster.#settle()
    }
    return cluster
  }

  /** The steps that are possible now, by their names. */
  steps(): Map<string, () => unknown> {
    const steps = new Map<string, () => unknown>()
    const running = this.#processes.filter(({ isPaused }) => !isPaused)
    for (const one of this.#processes) {
      const name = 'abc'[one.number - 1]
      const isOwner = this.#database.owner.owner === one.number
      if (one.connection?.behind === null) steps.set(`write ${name}`, () => one.write())
      if (one.isPaused) {
        steps.set(`wake ${name}`, () => one.wake())
        if (one.unread.length > 0) steps.set(`lose messages to ${name}`, () => one.unread.splice(0))
        if (running.some(({ nodes }) => nodes.isHeard(one.number))) steps.set('drop', () => this.#pass(2))
        if (isOwner && running.some(({ connection }) => connection))
          steps.set('takeover', () => this.#takeOver(one))
        continue
      }
      if (one.hasRoom) steps.set(`pause ${name}`, () => (one.isPaused = true))
      if (one.connection) steps.set(`detach ${name}`, () => this.#detach(one))
      else steps.set(`attach ${name}`, () => one.attach())
      if (isOwner) steps.set(`outage ${name}`, () => this.#loseDatabase(one))
    }
    return steps
  }

  /** Wakes all nodes, and lets time pass until the clients have the record. Returns what is wrong then. */
  async finish(): Promise<string[]> {
    for (const one of this.#processes.filter(({ isPaused }) => isPaused)) {
      one.wake()
      await this.#settle()
    }
    const problems = await this.#repair()
    if (problems.length > 0 || furtherSteps === 0) return problems
    // A node can have every line so far, and yet follow a stream that has ended.
    this.#processes.findLast(({ connection }) => connection)?.write()
    await this.#settle()
    return await this.#repair()
  }

  async #repair(): Promise<string[]> {
    for (let n = 0; n < maxRepairSeconds && this.#problems().length > 0; n++) await this.#pass(1)
    return this.#problems()
  }

  #problems(): string[] {
    const stored = this.#database.words.length
    return this.#processes.flatMap(({ number, connection, lines }) => {
      const client = `the client of ${'abc'[number - 1]}`
      // A client that has left has a beginning of the record.
      const expected = linesBetween(0, connection ? stored : lines.length)
      if (lines.join() !== expected.join()) return `${client} has the lines ${lines.join()} of ${stored}`
      if (!connection) return []
      if (!connection.isOpen || connection.behind !== null) return `${client} is not let in`
      return connection.unanswered.size > 0 ? `${client} gets no answer` : []
    })
  }

  /** A follower notices at its next tick that its room is empty. */
  #detach(one: SimulatedProcess): void {
    one.detach()
    one.tick()
  }

  async #takeOver(owner: SimulatedProcess): Promise<void> {
    for (let n = 0; this.#database.owner.owner === owner.number; n++) {
      assert.ok(n < maxRepairSeconds, 'another node takes the room over')
      await this.#pass(1)
    }
  }

  /** The node stops serving, cannot release its room, and starts again under its number. */
  #loseDatabase(one: SimulatedProcess): void {
    this.#database.refusesReleases = true
    one.stop()
    this.#database.refusesReleases = false
    one.start()
  }

  async #pass(seconds: number): Promise<void> {
    for (let n = 0; n < seconds; n++) {
      time.now += 1000
      for (const one of this.#processes) one.tick()
      await this.#settle()
    }
  }

  /** Runs until nothing is left to do before the next tick. */
  async #settle(): Promise<void> {
    for (let calm = 0; calm < 2;) {
      for (const one of this.#processes) one.resume()
      mock.timers.tick(gatherMs)
      await turns(1)
      calm = process.getActiveResourcesInfo().includes('Immediate') ? 0 : calm + 1
    }
  }
}

/** Plays `sequence`, and each way to continue it by up to `length` steps. Yields the problems of each. */
async function* explore(kind: DoorKind, sequence: string[], length: number): AsyncGenerator<string[]> {
  const cluster = await Cluster.after(kind, sequence)
  const next = length > 0 ? [...cluster.steps().keys()] : []
  yield (await cluster.finish()).map((problem) => `${sequence.join(', ')}: ${problem}`)
  for (const step of next) yield* explore(kind, [...sequence, step], length - 1)
}

for (const kind of ['meeting', 'document'] as const)
  for (const { name, start, length } of situations)
    test(`each client of a ${kind} ends with the stored record, whatever happens once ${name}`, async (t) => {
      begin(t)
      let played = 0
      // One test for all first steps would run so long that it counts as hanging.
      for (const first of (await Cluster.after(kind, start)).steps().keys())
        await t.test(first, async () => {
          const failed: string[][] = []
          for await (const problems of explore(kind, [...start, first], length + furtherSteps - 1)) {
            played++
            if (problems.length > 0) failed.push(problems)
          }
          assert.equal(
            failed.length,
            0,
            [`${failed.length} sequences fail:`, ...failed.slice(0, 10)].join('\n'),
          )
        })
      t.diagnostic(`${played} sequences`)
    })
