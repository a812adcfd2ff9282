import type { Sql } from 'postgres'
import type { RawWebSocket } from '../raw-connection.ts'
import type { Plenum, PlenumOptions } from '../server.ts'

// What one client can send to make the server work hardest. test/hostile/costly.test.ts checks that the server deals
// with each case; the benchmarks `turns-*` measure for how long each one holds up everybody else.

export type Place = { plenum: Plenum; sql: Sql; url: string }

export type Case = {
  what: string
  /** May be played repeatedly. What happens before it calls `begin`, if it does, is only preparation. */
  play: (begin: () => Promise<unknown>) => Promise<unknown>
  /** How many times as long as other cases this one may hold up the server. */
  allowance?: number
}

export type Costly = {
  name: string
  options: () => Promise<Partial<PlenumOptions>>
  /** Prepares each case when it is asked for, so the previous one must have been played by then. */
  cases: (place: Place) => AsyncIterable<Case>
}

/** Sends half a megabyte of the same frame in one go, and waits until it has been read. */
export async function flood(join: () => Promise<RawWebSocket>, frame: Buffer): Promise<void> {
  const raw = await join()
  raw.connection.write(Buffer.concat(Array<Buffer>(Math.ceil(500_000 / frame.length)).fill(frame)))
  await raw.reachesServer()
  await raw.connection.reset()
}
