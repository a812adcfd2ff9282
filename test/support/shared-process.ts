import { basename } from 'node:path'
import { after, before, suite } from 'node:test'

/** Loads test files that share a process. No test begins before all are loaded, so the order is always the same. */
export async function loadTogether(addresses: readonly string[]): Promise<void> {
  let begin = (): void => undefined
  const loaded = new Promise<void>((resolve) => (begin = resolve))
  before(() => loaded)
  try {
    for (const address of addresses) await import(address)
  } finally {
    begin()
  }
  // A timer that one test leaves behind would keep the process, and the whole run, waiting for a quarter of an hour.
  after(() => void setTimeout(leave, 30_000).unref())
}

/** Loads each test file once the tests of the one before it have ended, so that a file's set-up disturbs no other. */
export async function loadInTurn(addresses: readonly string[]): Promise<void> {
  let release = (): void => undefined
  try {
    for (const address of addresses) {
      const releaseFormer = release
      const loaded = new Promise<void>((resolve) => (release = resolve))
      // An empty suite takes its turn among the tests, and holds back those of its file. With nothing left to run,
      // Node would call every `after`.
      await new Promise<void>((onTurn) => {
        suite(basename(address, '.test.js'), () => {
          before(() => {
            onTurn()
            return loaded
          })
        })
        releaseFormer()
      })
      await import(address)
    }
  } finally {
    release()
  }
}

function leave(): never {
  console.error(
    `all tests have ended, but left these running: ${process.getActiveResourcesInfo().join(', ')}`,
  )
  process.exit()
}
