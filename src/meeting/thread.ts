import { parentPort } from 'node:worker_threads'
import { speedUpCurve } from '../belenios/election.ts'
import { Fault } from '../belenios/fault.ts'
import { speedUpPowers } from '../belenios/fields.ts'
import * as make from '../belenios/make.ts'
import { loadSodiumCurve } from '../belenios/sodium.ts'
import { withRuntime } from '../edge/process/modular-power.ts'
import type { Call, Reply } from './long/secret/threads.ts'

// The program of a thread (threads.ts), which build/program.js bundles by itself.

speedUpPowers(withRuntime)
const loaded = loadSodiumCurve().then(speedUpCurve)

async function replyTo({ name, args }: Call): Promise<Reply> {
  const functions: Record<Call['name'], (...args: never[]) => unknown> = { ...make }
  await loaded
  try {
    return { result: await functions[name](...(args as never[])) }
  } catch (error) {
    return error instanceof Fault ? { fault: error.message } : { error: String((error as Error).stack) }
  }
}

// oxlint-disable-next-line unicorn/require-post-message-target-origin -- a port is no window
parentPort?.on('message', (call: Call) => void replyTo(call).then((reply) => parentPort?.postMessage(reply)))
