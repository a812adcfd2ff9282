import assert from 'node:assert/strict'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { openAssociation } from '../support/association.ts'
import { runPlenum } from '../support/server.ts'

const folder = await mkdtemp(join(tmpdir(), 'plenum-encodings-'))
after(() => rm(folder, { recursive: true }))

/** Each character of `bytes` is one byte. */
async function written(name: string, bytes: string): Promise<string> {
  await writeFile(join(folder, name), bytes, 'latin1')
  return join(folder, name)
}

test('a list of members that is not UTF-8 is stored only in the encoding that is named', async (t) => {
  const { sql, url } = (await openAssociation(t)).db
  const run = (file: string, ...flags: string[]) => runPlenum(['import', file, ...flags, '-dburl', url])
  const names = async () =>
    (await sql`select fullname from membership_member order by user_id`).map(({ fullname }) => fullname)
  const czech = await written('czech.csv', 'Name;Email\r\nJi\xf8\xed Dvo\xf8\xe1k;jiri@example.org\r\n')
  const refusal = await run(czech)
  assert.equal(refusal.code, 1)
  assert.match(refusal.stdout + refusal.stderr, /not in UTF-8.*CSV UTF-8.*-encoding windows-1252/)
  assert.equal((await run(czech, '-encoding', 'czech')).code, 2)
  assert.deepEqual(await names(), [])
  assert.equal((await run(czech, '-encoding', 'windows-1250')).code, 0)
  const western = await written('western.csv', 'Name;Email\r\n\x8aimon Fonds \x80;simon@example.org\r\n')
  assert.equal((await run(western, '-add', '-encoding', 'windows-1252')).code, 0)
  assert.deepEqual(await names(), ['Jiří Dvořák', 'Šimon Fonds €'])
})

test('ballots that are not UTF-8 are counted only in the encoding that is named', async () => {
  const file = await written('ballots.csv', '\x8aimon 5 \x80;Bo\r\n1;2\r\n1;2\r\n')
  const count = (...flags: string[]) => runPlenum(['count', file, '-method', 'schulze', ...flags])
  const refusal = await count()
  assert.equal(refusal.code, 2)
  assert.match(refusal.stdout + refusal.stderr, /is not UTF-8 in line 1: save it .* -encoding windows-1252/)
  assert.match((await count('-encoding', 'czech')).stderr, /-encoding takes the name of an encoding/)
  assert.match((await count('-encoding', 'windows-1252')).stdout, /Elected: "Šimon 5 €"/)
})
