import { parentPort, workerData } from 'node:worker_threads'
import { speedUpPowers } from '../../src/belenios/fields.ts'
import { verifyArchive } from '../../src/belenios/verify.ts'
import { withRuntime } from '../../src/edge/process/modular-power.ts'

// The program of the worker that archive.ts starts.

speedUpPowers(withRuntime)
void verifyArchive(workerData.bytes, workerData.kept).then((verdict) => parentPort?.postMessage(verdict, []))
