import { after, before } from 'node:test'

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

function leave(): never {
  console.error(
    `all tests have ended, but left these running: ${process.getActiveResourcesInfo().join(', ')}`,
  )
  process.exit()
}
