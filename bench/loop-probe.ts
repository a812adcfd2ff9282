import { randomBytes } from 'node:crypto'
import { connect } from 'node:net'
import { text } from 'node:stream/consumers'
import { fileURLToPath } from 'node:url'

/** What probe.js reports of the main thread since it was last asked, in milliseconds of CPU time. */
export type LoopReport = { maxTurnMs: number; cpuMs: number }

export type LoopProbe = Readonly<{
  runtimeFlags: string[]
  env: Record<string, string>
  ask: () => Promise<LoopReport>
}>

/** A server on Node that starts with these flags and this environment answers `ask`. */
export function newLoopProbe(): LoopProbe {
  const name = `plenum-loop-${randomBytes(9).toString('hex')}`
  return {
    runtimeFlags: ['--import', fileURLToPath(new URL('probe.js', import.meta.url))],
    env: { LOOP_PROBE: name },
    ask: async () => JSON.parse(await text(connect(`\0${name}`))) as LoopReport,
  }
}
