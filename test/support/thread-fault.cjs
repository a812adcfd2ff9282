// Preloaded into a server. The file THREAD_FAULT_FILE names a fault, and the statement before which a thread has it, once.
const { existsSync, readFileSync, renameSync } = require('node:fs')
const { parentPort } = require('node:worker_threads')

const file = process.env.THREAD_FAULT_FILE
const faults = {
  exit: () => process.exit(1),
  memory() {
    for (const kept = []; ;) kept.push(Array.from({ length: 10_000 }))
  },
  /** The thread is busy until the test removes the file. */
  busy() {
    while (existsSync(`${file}.begun`)) Atomics.wait(new Int32Array(new SharedArrayBuffer(4)), 0, 0, 50)
  },
}

if (parentPort) {
  const post = parentPort.postMessage.bind(parentPort)
  parentPort.postMessage = (message) => {
    const planned = message.name === 'execute' && existsSync(file) && JSON.parse(readFileSync(file, 'utf8'))
    if (planned && message.args[2].strings?.join().includes(planned.before)) {
      renameSync(file, `${file}.begun`)
      faults[planned.fault]()
    }
    post(message)
  }
}
