import { parentPort } from 'node:worker_threads'
import { speedUpCurve } from '../belenios/election.ts'
import { Fault } from '../belenios/fault.ts'
import { speedUpPowers } from '../belenios/fields.ts'
import * as make from '../belenios/make.ts'
import { loadSodiumCurve } from '../belenios/sodium.ts'
import { withRuntime } from '../edge/process/modular-power.ts'
import type { Arithmetic } from './long/secret/threads.ts'
import { Channel } from '../edge/threads/channel.ts'
import { keepAcrossThreads } from '../edge/threads/errors.ts'

// The program of a thread (threads.ts), which build/threads.js bundles by itself.

speedUpPowers(withRuntime)
const loaded = loadSodiumCurve().then(speedUpCurve)

keepAcrossThreads('Fault', Fault)

const arithmetic: Arithmetic = {
  async compute(name, args) {
    const functions: Record<typeof name, (...args: never[]) => unknown> = { ...make }
    await loaded
    return await functions[name](...(args as never[]))
  },
}

// oxlint-disable-next-line typescript/no-meaningless-void-operator -- without it, no-new objects
if (parentPort) void new Channel(parentPort, arithmetic)
