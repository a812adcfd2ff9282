import type { ChildProcess } from 'node:child_process'
import type { TestContext } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { tether } from '../../src/edge/process/tether.ts'
import { createEmptyDatabase } from '../support/association.ts'
import { builtBundle } from '../support/server.ts'

/** All that a frozen script gets from today's tests. Nothing here may change what it sends or sees. */
export const machine = {
  bundle: builtBundle,
  env: Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(PLENUM_|PG|NODE_)/.test(name))),
  freePort,
  tether: (child: ChildProcess) => tether(child, 'KILL'),
  async emptyDatabase(t: TestContext): Promise<string> {
    const db = await createEmptyDatabase()
    t.after(() => db.drop())
    return db.url
  },
}
