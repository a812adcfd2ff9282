import assert from 'node:assert/strict'
import { join } from 'node:path'
import { test } from 'node:test'
import { createEmptyDatabase } from '../support/association.ts'
import { importModule } from '../support/modules.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { runPlenum, startPlenum } from '../support/server.ts'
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
