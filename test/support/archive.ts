import { once } from 'node:events'
import { fileURLToPath } from 'node:url'
import { Worker } from 'node:worker_threads'
import { build } from 'esbuild'
import type { verifyArchive } from '../../src/belenios/verify.ts'

let script: Promise<string> | undefined

async function buildScript(): Promise<string> {
  const entryPoints = [fileURLToPath(new URL('archive-worker.ts', import.meta.url))]
  const { outputFiles } = await build({ entryPoints, bundle: true, platform: 'node', write: false })
  return outputFiles[0]!.text
}

/** Verifies an election's archive in a worker, so that the test goes on serving its sockets. */
export async function verifyInWorker(
  bytes: Uint8Array,
  kept: Parameters<typeof verifyArchive>[1],
): ReturnType<typeof verifyArchive> {
  const worker = new Worker(await (script ??= buildScript()), { eval: true, workerData: { bytes, kept } })
  const [verdict] = await once(worker, 'message')
  return verdict
}
