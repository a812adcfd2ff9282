import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { Hono } from 'hono'
import { routeOperators } from '../../../src/app.ts'
import { doors, loadDoor } from '../../../src/doors.ts'

test("nginx.conf keeps each of the operator's paths private", async () => {
  const [, blocked] = /location ~\* (\S+) \{\s+rewrite \^ \/nowhere/.exec(readFileSync('nginx.conf', 'utf8'))
  // The build defines this.
  globalThis.PLENUM_PAGES = { status: { policy: '', tag: '', brotli: '' } }
  const admin = new Hono()
  routeOperators(admin, {
    doors: (await Promise.all(doors.map(loadDoor))).map((door) => ({ door })),
    about: {},
    // oxlint-disable-next-line typescript/no-unsafe-class-instance-assignment -- a stand-in
    registry: { routes: () => new Hono().get('/metrics', (c) => c.text('')) },
    ownHost: (_c, next) => next(),
  })
  const paths = admin.routes.map(({ path }) => path)
  assert.ok(paths.includes('/__meetingstatus'))
  for (const path of paths) assert.match(path, new RegExp(blocked))
})
