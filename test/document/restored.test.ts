import assert from 'node:assert/strict'
import { join } from 'node:path'
import { test } from 'node:test'
import { createEmptyDatabase } from '../support/association.ts'
import { createDatabase, createDatabaseAs } from '../support/database.ts'
import { importModule } from '../support/modules.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
import { openTcpProxy } from '../support/tcp-proxy.ts'
import { until } from '../support/until.ts'

const { connect } = await importModule('document')

async function run(...args: string[]) {
  const { code, stderr } = await runPlenum(args)
  assert.equal(code, 0, stderr)
}

async function serve(t, fill) {
  const db = await createEmptyDatabase()
  await fill(db.url)
  const plenum = await startPlenum({ database: db.url, flags: ['-document'] })
  t.after(async () => {
    await plenum.kill()
    await db.drop()
  })
  async function open(options) {
    const client = connect({ url: plenum.socketUrl('/socket'), ...options })
    t.after(() => client.leave())
    let text = ''
    client.ondata = (bytes) => (text += Buffer.from(bytes).toString())
    await until('it is open, or has ended', () => ['online', 'ended'].includes(client.state.phase))
    return { client, text }
  }
  return { url: db.url, open }
}

test('nobody resumes a document across a restore, which may have lost some of their bytes', async (t) => {
  const file = join(await presenceFolder(), 'club.plenum')
  const first = await serve(t, (url) => run('init', '-dburl', url))
  const { client: kept } = await first.open({ id: 'kept' })
  await kept.append('one\n')
  await kept.setKey('title', 'A list', { isStored: true })
  await run('backup', file, '-dburl', first.url)
  await kept.append('two\n')
  const { client: late } = await first.open({ id: 'late' })
  await late.append('one\ntwo\n')

  let saved = { kept, late }
  // The same backup is restored twice.
  for (const added of ['three\n', 'four and five\n']) {
    const { open } = await serve(t, (url) => run('restore', file, '-dburl', url, '-real'))
    const now = { kept: await open({ id: 'kept' }), late: await open({ id: 'late' }) }
    assert.deepEqual(
      [now.kept.text, now.kept.client.keys.get('title'), now.late.text],
      ['one\n', 'A list', ''],
    )
    await now.kept.client.append(added)
    await now.late.client.append(`one\n${added}`)
    for (const [id, { length, generation }] of Object.entries(saved)) {
      const { client, text } = await open({ id, offset: length, generation })
      assert.deepEqual([id, client.state.ending, text], [id, 'gone', ''])
    }
    saved = { kept: now.kept.client, late: now.late.client }
  }
})

test("nobody resumes a document across a return to a disk's snapshot, which keeps its generation", async (t) => {
  async function start(database: string) {
    const plenum = await startPlenum({ database, flags: ['-document'] })
    t.after(() => plenum.kill())
    return plenum
  }
  const hasSettled = (client) => ['online', 'ended'].includes(client.state.phase)
  async function open(port: number, options) {
    const client = connect({ url: `ws://127.0.0.1:${port}/socket`, ...options })
    t.after(() => client.leave())
    const opened = { client, text: '' }
    client.ondata = (bytes) => (opened.text += Buffer.from(bytes).toString())
    await until('it is open, or has ended', () => hasSettled(client))
    return opened
  }
  const older = 'x'.repeat(2000)
  // What is appended after the return, in place of "two".
  const since = { shorter: '', equal: 'TWO\n', longer: 'three and four\n', same: 'two\nthree\n' }
  const ids = Object.keys(since)

  const db = await createDatabase()
  const first = await start(db.url)
  for (const id of ids) await (await open(first.port, { id })).client.append(older)
  await first.stop()
  const snapshot = await createDatabaseAs(`template ${db.name}`)

  const proxy = await openTcpProxy((await start(db.url)).port)
  t.after(() => proxy.close())
  const returned = await start(snapshot.url)
  const stayed = []
  for (const id of ids) {
    const opened = await open(proxy.port, { id })
    await opened.client.append('two\n')
    if (since[id]) await (await open(returned.port, { id })).client.append(since[id])
    stayed.push(opened)
  }
  const saved = stayed.map(({ client: { length, generation, tail } }, n) => ({
    id: ids[n],
    offset: length,
    generation,
    tail,
  }))
  const outcomes = (all) => all.map(({ client, text }) => [client.state.ending, text.replace(older, '')])

  proxy.lead(returned.port)
  await until('all are cut off', () => stayed.every(({ client }) => client.state.phase !== 'online'))
  await until('all are back, or have ended', () => stayed.every(({ client }) => hasSettled(client)), 30_000)
  const gone = (text: string) => Array.from({ length: 3 }, () => ['gone', text])
  assert.deepEqual(outcomes(stayed), [...gone('two\n'), [undefined, 'two\nthree\n']])
  const resumed = await Promise.all(saved.map((options) => open(returned.port, options)))
  assert.deepEqual(outcomes(resumed), [...gone(''), [undefined, 'three\n']])
})
