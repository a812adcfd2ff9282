import assert from 'node:assert/strict'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { freePort } from '../../demo/port.ts'
import { makeCertificate } from '../support/certificate.ts'
import { ChatClient, invite } from '../support/chat-client.ts'
import { createDatabase } from '../support/database.ts'
import { fetchFrom, runPlenum, startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'

// These tests cover the addresses at which topics are served alongside other routes.

const topics = ['-topic', 'local:', '-topic-publish', '#']
const db = await createDatabase()
after(() => db.drop())

/** Whether Moksha's clients are served at this address. */
async function hearTopics(listen: string, path: string, certificate?: Buffer): Promise<void> {
  const target = {
    listen,
    socketUrl: (path: string) => `${certificate ? 'wss' : 'ws'}://${listen}${path}`,
    ...(certificate && { certificate }),
  }
  const client = await new TopicClient(target, { path }).opened()
  client.say('__topic_subscribe__', 'a')
  client.say('a', path)
  await client.hears(path)
  client.leave()
}

test('/ serves chat and topics, distinguished by a session key; the dedicated address serves only topics', async () => {
  const own = `127.0.0.1:${await freePort()}`
  const plenum = await startPlenum({
    database: db.url,
    flags: ['-chat', ...topics, '-topic-listen', own],
  })
  try {
    const ann = new ChatClient(plenum, await invite(db.sql, 'Ann', 1))
    await ann.joined()
    ann.say('Hello')
    await ann.hears('Hello')
    await hearTopics(plenum.listen, '/')
    await hearTopics(plenum.listen, '/ws/topics?session_key=x')
    for (const path of ['/', '/?session_key=x', '/ws/topics']) await hearTopics(own, path)
    const statuses = async (listen: string): Promise<number[]> =>
      await Promise.all(
        ['/topics', '/topics/health', '/', '/ws/topics', '/chat', '/readyz', '/metrics'].map(
          async (path) => (await fetchFrom(listen, path)).status,
        ),
      )
    assert.deepEqual(await statuses(own), [200, 200, 302, 426, 404, 404, 404])
    assert.deepEqual(await statuses(plenum.listen), [200, 200, 200, 426, 200, 200, 200])
  } finally {
    await plenum.kill()
  }
})

test('with -tlscert the dedicated address uses TLS too', async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-topic-tls-'))
  t.after(() => rm(folder, { recursive: true }))
  const { cert, key } = makeCertificate(folder, 'ec')
  const certificate = await readFile(cert)
  const own = `127.0.0.1:${await freePort()}`
  const flags = [...topics, '-topic-listen', own, '-tlscert', cert, '-tlskey', key]
  const plenum = await startPlenum({ database: 'none', flags, certificate })
  t.after(() => plenum.kill())
  assert.equal((await fetchFrom(own, '/topics/health', {}, certificate)).status, 200)
  await assert.rejects(fetchFrom(own, '/topics/health'))
  await hearTopics(own, '/', certificate)
})

test('without a chat, a session key is ignored', async () => {
  const plenum = await startPlenum({ database: 'none', flags: topics })
  try {
    await hearTopics(plenum.listen, '/?session_key=x')
  } finally {
    await plenum.kill()
  }
})

test('without a database only topics are served, and enabling more gives an error', async () => {
  for (const [flags, words] of [
    [[...topics, '-chat'], /-chat needs a database/],
    [[...topics, '-document'], /-document needs a database/],
    [[], /-dburl takes none together with -topic only/],
  ] as const) {
    const { code, stderr } = await runPlenum(['-dburl', 'none', ...flags])
    assert.equal(code, 2)
    assert.match(stderr, words)
  }
  const plenum = await startPlenum({
    database: 'none',
    bare: true,
    listen: `127.0.0.1:${await freePort()}`,
    flags: [],
    env: { PLENUM_DBURL: 'none', PLENUM_TOPIC: 'local:' },
    ready: false,
  })
  const { listen } = await plenum.logged(({ event }) => event === 'started')
  assert.equal((await fetchFrom(String(listen), '/metrics')).body.match(/^plenum_serving (.*)$/m)?.[1], '1')
  assert.equal(await plenum.stop(), 0)
})
