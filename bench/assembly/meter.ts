import { readFileSync } from 'node:fs'
import type { Sql } from 'postgres'
import { cpuSeconds, total } from '../process.ts'

/** `cpu` is that of the servers and PostgreSQL together. `bytes` are those that the watched clients have received. */
export type Cost = { seconds: number; cpu: number; bytes: number }

const ticksPerSecond = 100

/** The fields of /proc/PID/stat from the third on: the second, a name, may have spaces. */
const statOf = (pid: number): number[] =>
  readFileSync(`/proc/${pid}/stat`, 'latin1')
    .replace(/^.*\) /s, '')
    .split(' ')
    .map(Number)

/** Processor seconds of PostgreSQL so far, with those of its backends that have ended (Linux). */
function databaseSeconds(postmaster: number, tries = 5): number {
  const children =
    readFileSync(`/proc/${postmaster}/task/${postmaster}/children`, 'latin1').match(/\d+/g) ?? []
  const [endedUser = 0, endedSystem = 0] = statOf(postmaster).slice(13, 15)
  try {
    return (endedUser + endedSystem) / ticksPerSecond + total(children.map((pid) => cpuSeconds(Number(pid))))
  } catch (error) {
    if (tries === 1) throw error
    // A backend has just ended.
    return databaseSeconds(postmaster, tries - 1)
  }
}

/** Adds up what the steps of a meeting cost, by their names. */
export class Meter {
  readonly costs = new Map<string, Cost>()
  readonly #pids: readonly number[]
  readonly #postmaster: number
  readonly #received: () => number

  private constructor(pids: readonly number[], postmaster: number, received: () => number) {
    this.#pids = pids
    this.#postmaster = postmaster
    this.#received = received
  }

  static async open(sql: Sql, pids: readonly number[], received = (): number => 0): Promise<Meter> {
    const [{ pid }] = await sql<[{ pid: number }]>`select pg_backend_pid() pid`
    return new Meter(pids, statOf(pid)[1] ?? -1, received)
  }

  async measure<Result>(step: string, work: () => Promise<Result>): Promise<Result> {
    const before = this.#read()
    const result = await work()
    const after = this.#read()
    const { seconds = 0, cpu = 0, bytes = 0 } = this.costs.get(step) ?? {}
    this.costs.set(step, {
      seconds: seconds + after.seconds - before.seconds,
      cpu: cpu + after.cpu - before.cpu,
      bytes: bytes + after.bytes - before.bytes,
    })
    return result
  }

  #read(): Cost {
    const cpu = total(this.#pids.map(cpuSeconds)) + databaseSeconds(this.#postmaster)
    return { seconds: performance.now() / 1000, cpu, bytes: this.#received() }
  }
}
