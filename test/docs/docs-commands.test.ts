import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { promisify } from 'node:util'
import { freePort } from '../../demo/port.ts'
import { commands } from '../../src/server/settings/commands.ts'
import { flagsByName } from '../../src/server/settings/flags.ts'
import { createEmptyDatabase } from '../support/association.ts'
import { hasProgram } from '../support/broker.ts'
import { createDatabase } from '../support/database.ts'
import { blocks, pages, read, root } from '../support/manual.ts'
import { builtBundle, denoBinary, Plenum, runPlenum } from '../support/server.ts'
import { Deadline } from '../support/timeouts.ts'

/** The changelog also has what earlier releases were told. */
const current = pages.filter((page) => page !== 'CHANGELOG.md')

test('every command that the docs print exists, and so do its flags', () => {
  const printed = current.flatMap((page) =>
    Array.from(
      read(page)
        .replaceAll('\\\n', ' ')
        .matchAll(/(?:^ *(?:\$ |sudo -u plenum )?|`)plenum ([^`#|&>\n]+)/gm),
      ([, line = '']) => ({ page, words: line.split(/[ [\]]+/) }),
    ),
  )
  assert.ok(printed.length > 100)
  const unknown = printed.flatMap(({ page, words }) => {
    const [first = ''] = words
    const command = commands.find(({ name }) => name === (/^[a-z]/.test(first) ? first : 'serve'))
    if (!command) return [`${page}: plenum ${first}`]
    const own = [
      ...Object.keys(command.flags ?? {}),
      ...(command.manual.match(/(?<= --?)[a-z][a-z-]*/g) ?? []),
    ]
    return words
      .flatMap((word) => /^--?([a-z][a-z\d-]*)/.exec(word)?.[1] ?? [])
      .filter((flag) => !flagsByName.has(flag) && !own.includes(flag))
      .map((flag) => `${page}: plenum ${first} -${flag}`)
  })
  assert.deepEqual(unknown, [])
})

test('every script of npm that the docs name exists', () => {
  const { scripts } = JSON.parse(read('package.json'))
  const named = current.flatMap((page) => read(page).match(/(?<=npm run )[a-z:]+/g) ?? [])
  assert.ok(named.length > 10)
  assert.deepEqual(
    named.filter((name) => !(name in scripts)),
    [],
  )
})

test('the commands of docs/operator/association.md run as they are printed', async (t) => {
  const [db, cwd] = await Promise.all([createEmptyDatabase(), mkdtemp(join(tmpdir(), 'plenum-docs-'))])
  t.after(() => Promise.all([db.drop(), rm(cwd, { recursive: true })]))
  const env = { PLENUM_DBURL: db.url, PLENUM_ORIGIN: 'https://vote.example.org' }
  assert.equal((await runPlenum(['init'], { env })).code, 0)
  await writeFile(join(cwd, 'members.csv'), 'Name,E-mail\nAda Müller,ada@example.org\nBo Ek,\n')
  await writeFile(join(cwd, 'invitation.txt'), 'Agenda\n1. Report of the board\n2. Annual fee\n')

  const script = blocks(read('docs/operator/association.md'), 'sh').join('')
  const { stdout } = await promisify(execFile)(
    '/bin/sh',
    ['-ec', `plenum() { "$NODE" "$BUNDLE" "$@"; }\n${script}`],
    {
      cwd,
      env: { ...env, NODE: process.execPath, BUNDLE: builtBundle },
    },
  )
  assert.match(stdout, /^https:\/\/vote\.example\.org\/organise#[^]*Annual fee/m)
  assert.match(await readFile(join(cwd, 'all.csv'), 'utf8'), /Bo Ek/)
  assert.match(await readFile(join(cwd, 'links.csv'), 'utf8'), /Ada Müller.*https:\S+\/join\/1\//)
  assert.equal((await db.sql`select from membership_meeting where id = 1`).length, 0)
})

for (const runtime of ['node', 'deno'])
  test(`the README's lines start a copy of the bundle beside a site's tables, on ${runtime}`, async (t) => {
    if (!hasProgram('curl')) return t.skip('no curl here')
    const [db, home] = await Promise.all([createDatabase(), mkdtemp(join(tmpdir(), 'plenum-docs-'))])
    t.after(() => Promise.all([db.drop(), rm(home, { recursive: true })]))
    const listen = `127.0.0.1:${await freePort()}`
    const PATH = [dirname(process.execPath), dirname(denoBinary), process.env['PATH']].join(':')
    const options = { cwd: root, env: { PATH, HOME: home, PLENUM_LISTEN: listen, DENO_NO_UPDATE_CHECK: '1' } }
    const lines = blocks(read('README.md'), 'sh')
      .join('')
      .replaceAll('dist/plenum.js', `'${builtBundle}'`)
      .replaceAll('postgres:///postgresqleu', `'${db.url}'`)
      .replaceAll('127.0.0.1:8199', listen)
      .split('\n')
    const printed = (program: string): string[] => [
      '-c',
      `exec ${lines.find((line) => line.startsWith(`${program} `)) ?? assert.fail(`no line runs ${program}`)}`,
    ]
    const run = (program: string) => promisify(execFile)('/bin/sh', printed(program), options)

    await run('cp')
    const plenum = new Plenum(spawn('/bin/sh', printed(runtime), options), listen)
    const deadline = new Deadline(60_000)
    while ((await plenum.get('/readyz').catch(() => null))?.status !== 200) {
      assert.ok(!plenum.hasExited && !deadline.isOver, plenum.stderr.join('\n'))
      await wait(100)
    }
    assert.equal((await run('curl')).stdout, 'ok\n')
    assert.equal(await plenum.stop(), 0)
  })
