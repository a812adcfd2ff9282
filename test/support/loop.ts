import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'
import { slowness } from './timeouts.ts'
import type { RawWebSocket } from './raw-connection.ts'
import { startPlenum } from './server.ts'
import type { Plenum, PlenumOptions } from './server.ts'

/** The main thread's activity since the last report. */
export interface LoopReport {
  /** CPU time of the longest event loop turn, in milliseconds. */
  maxTurnMs: number
  turns: number
  /** Total CPU time, in milliseconds. */
  cpuMs: number
}

/** Watches the event loop of a Node program started with these flags and variables. It requires Linux. */
export function loopProbe(): {
  runtimeFlags: string[]
  env: Record<string, string>
  ask: () => Promise<LoopReport>
} {
  const name = `plenum-loop-${randomBytes(9).toString('hex')}`
  return {
    runtimeFlags: ['--import', fileURLToPath(new URL('probe.js', import.meta.url))],
    env: { LOOP_PROBE: name },
    ask: async () => JSON.parse(await text(connect(`\0${name}`))) as LoopReport,
  }
}

/**
 * Starts a server on Node with an event-loop probe. `loop` reports on the time since its last call. That includes
 * compilation on first use, so warm up and call it once before measuring.
 */
export async function startWatched(
  options: PlenumOptions,
): Promise<{ plenum: Plenum; loop: () => Promise<LoopReport> }> {
  const probe = loopProbe()
  const plenum = await startPlenum({
    ...options,
    runtime: 'node',
    runtimeFlags: [...(options.runtimeFlags ?? []), ...probe.runtimeFlags],
    env: { ...options.env, ...probe.env },
  })
  return { plenum, loop: probe.ask }
}

/** The maximum CPU time that one client may cost in a turn of the event loop. */
export const maxTurnMs = 20
/**
 * Compilation, garbage collection or page faults can slow any one attempt. Only a turn that is slow this often counts.
 */
const attempts = 5
/**
 * On a busy machine the same work takes up to this many times as much CPU time, because caches are shared.
 */
const maxSlowness = 2.5

/** Returns an assertion that `attack`, after a warm-up, keeps every turn of the event loop below `max` milliseconds. */
export function turnLimit(
  loop: () => Promise<LoopReport>,
): (what: string, attack: () => Promise<void>, max?: number) => Promise<void> {
  return async (what, attack, max = maxTurnMs) => {
    await attack()
    const longest: number[] = []
    let isShort = false
    while (!isShort && longest.length < attempts) {
      await loop()
      await attack()
      const { maxTurnMs } = await loop()
      longest.push(maxTurnMs)
      isShort = maxTurnMs < max * Math.min(maxSlowness, slowness())
    }
    const figures = longest.map((ms) => ms.toFixed(1)).join(', ')
    if (process.env['LOOP_FIGURES']) console.error(`# ${what}: ${figures}`)
    assert.ok(isShort, `${what}: turns of ${figures} ms`)
  }
}

/** Sends half a megabyte of the same frame in one go, and waits until it has been read. */
export async function flood(join: () => Promise<RawWebSocket>, frame: Buffer): Promise<void> {
  const raw = await join()
  raw.connection.write(Buffer.concat(Array<Buffer>(Math.ceil(500_000 / frame.length)).fill(frame)))
  await raw.reachesServer()
  await raw.connection.reset()
}
