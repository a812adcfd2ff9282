// A process that runs compiled tests on request, with at most one mutant switched on. It loads the source only once.
import { createRequire } from 'node:module'

// The instrumented code reads and fills this object.
const coverage = { static: {}, perTest: {} }
const stryker = { mutantCoverage: coverage }
globalThis.__stryker__ = stryker

let loads = 0
let current

// Node's runner can neither choose tests anew in a running process nor stop at a failure.
// So `test` is replaced, before the first import fixes the module's exports.
const nodeTest = createRequire(import.meta.url)('node:test')
const { test } = nodeTest
nodeTest.test = (title, ...rest) => {
  const body = rest.pop()
  if (current.titles && !current.titles.includes(title)) return undefined
  return test(title, ...rest, async (t) => {
    if (current.failure) return
    stryker.currentTestId = title
    try {
      await body(t)
    } catch (error) {
      current.failure = `${title}: ${String(error)}`
    }
  })
}

async function runFile({ address, titles, mutant, hitLimit }) {
  current = { titles }
  Object.assign(coverage, { static: {}, perTest: {} })
  Object.assign(stryker, { activeMutant: mutant, currentTestId: undefined, hitCount: 0, hitLimit })
  const before = process.cpuUsage()
  await import(`${address}?${loads++}`).catch((error) => (current.failure = String(error)))
  // Tests run in the order of their definition, so this waits for those of the file.
  await new Promise((resolve) => void test('the file has ended', () => resolve()))
  process.send({ failure: current.failure, ms: process.cpuUsage(before).user / 1000, ...coverage })
}

process.on('message', (order) => void runFile(order))
process.on('disconnect', () => process.exit())
