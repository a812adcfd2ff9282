import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { openServerFixture } from '../../support/server-fixture.ts'
import { runPlenum } from '../../support/server.ts'

test('plenum verify --page accepts a brand, but no other change to the page or to what it loads', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-brand-'))
  t.after(() => rm(folder, { recursive: true }))
  const brand = join(folder, 'brand.json')
  await writeFile(brand, JSON.stringify({ name: 'Föreningen <b>', accent: '#FC0' }))
  const plenum = await (await openServerFixture(t, { flags: ['-brand', brand] })).start()
  const path = `/meeting/1/${'x'.repeat(54)}`
  const verify = (...args: string[]) => runPlenum(['verify', '--page', ...args])

  const { code, stdout } = await verify(plenum.url(path))
  assert.equal(code, 0, stdout)
  const scripts = Array.from(stdout.matchAll(/^ok +The script (\w+)-/gm), ([, name]) => name)
  const parts = (await readdir('src/page/client/meeting/parts')).map((file) => file.replace(/\..*/, ''))
  assert.deepEqual(new Set(scripts), new Set([...parts, 'texts']))
  assert.equal((await verify(plenum.url(path), '--digest', '0'.repeat(64))).code, 1)
  assert.equal((await verify(plenum.url('/meeting/1/no/such/page'))).code, 2)

  let change = (body: string, _url: string): string => body
  const forger = createServer(({ url = '' }, response) => {
    void fetch(plenum.url(url)).then(async (answer) => response.end(change(await answer.text(), url)))
  }).listen(0, '127.0.0.1')
  t.after(() => forger.close())
  await once(forger, 'listening')
  const cases: [typeof change, number, RegExp][] = [
    [(body) => body.replace(/<style>@media screen\{:root\{--accent.*\n.*id="brand".*\n/, ''), 0, /^ok/],
    [(body) => body.replace('id="brand">', '$&</script><script>steal()//'), 1, /^WRONG The page/],
    [(body, url) => (url.includes('/ballot-') ? `${body};steal()` : body), 1, /^WRONG The script ballot-/m],
    [
      (body, url) => (url.endsWith('-assembly-de.js') ? `${body};steal()` : body),
      1,
      /^WRONG .*-assembly-de/m,
    ],
    [(body) => body.replace(/"assembly-de":"[^"]+",/, ''), 1, /^WRONG The script texts-[\w-]{22}\.js/m],
  ]
  for (const [one, status, said] of cases) {
    change = one
    const found = await verify(`http://127.0.0.1:${(forger.address() as AddressInfo).port}${path}`)
    assert.match(found.stdout, said)
    assert.equal(found.code, status)
  }
})
