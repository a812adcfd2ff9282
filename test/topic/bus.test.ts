import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, suite, test } from 'node:test'
import { makeCertificate } from '../support/certificate.ts'
import { startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'
import { hasZmq, ZmqPeer } from '../support/zmq-peer.ts'

// These tests follow valid and invalid messages from publishers through the bus to readers.

suite('messages from the bus', { skip: hasZmq ? false : 'python3-zmq is not installed' }, async () => {
  const peer = new ZmqPeer()
  const folder = await mkdtemp(join(tmpdir(), 'plenum-bus-'))
  after(async () => {
    await peer.stop()
    await rm(folder, { recursive: true })
  })
  const [port] = await peer.open('bus', {
    kind: 'XPUB',
    options: { XPUB_VERBOSE: 1 },
    bind: ['tcp://127.0.0.1:*'],
  })

  /**
   * Starts a server that reads the publisher under a name that Moksha refused, and connects clients to it.
   */
  async function serve(flags: string[], ...patterns: string[]) {
    const plenum = await startPlenum({
      database: 'none',
      flags: ['-topic', `zmq://localhost:${port}`, ...flags],
    })
    after(() => plenum.kill())
    // It has subscribed.
    assert.deepEqual(await peer.receive('bus'), ['\u0001'])
    const clients = await Promise.all(patterns.map((pattern) => TopicClient.old(plenum, pattern)))
    return { plenum, clients }
  }

  test('invalid messages are dropped and counted, and do not block later ones', async () => {
    const { plenum, clients } = await serve(['-topic-maxbody', '1'], '*', 'a', 'b')
    const bad = ['{"secret":NaN}', '{', '', 'secret']
    for (const body of bad) await peer.send('bus', 'a', body)
    await peer.send('bus', '', '1')
    await peer.send('bus', 'a\n', '1')
    await peer.send('bus', 'a', '1', '2')
    await peer.send('bus', 'a', `"${'x'.repeat(1100)}"`)
    await peer.send('bus', 'a', ' {"b": 1.50} ')
    await peer.send('bus', 'b', '"last"')
    await clients[0]?.hears('last')
    await clients[2]?.hears('last')
    await until('it is there', () => clients[1]?.texts.length === 1)
    assert.deepEqual(clients[1]?.texts, ['{"topic":"a","body": {"b": 1.50} }'])
    assert.equal(clients[0]?.texts.length, 2)
    const { body } = await plenum.get('/metrics')
    const count = (labels: string): number =>
      Number(
        body
          .split('\n')
          .find((line) => line.startsWith(`plenum_topic_${labels} `))
          ?.split(' ')[1],
      )
    assert.equal(count('messages_total{result="bad"}'), bad.length + 3)
    assert.equal(count('messages_total{result="large"}'), 1)
    assert.equal(count('messages_total{result="matched"}'), 2)
    assert.equal(count('deliveries_total{wire="old"}'), 4)
    assert.equal(count('source_connections{state="up"}'), 1)
    await plenum.logged(({ event, reason }) => event === 'topicDropped' && reason === 'body')
    assert.ok(!plenum.stderr.join().includes('secret'))
  })

  test('bodies can be any text, unneeded keys can be stripped, and patterns can match whole topics', async () => {
    const { clients } = await serve(['-topic-body', 'text', '-topic-strict'], 'a', 'a.*', 'a.b*')
    await peer.send('bus', 'a.b', 'no JSON')
    await peer.send('bus', 'a', 'whole')
    await clients[0]?.hears('whole')
    await clients[2]?.hears('no JSON')
    assert.deepEqual(
      clients.map(({ bodies }) => bodies),
      [['whole'], [], ['no JSON']],
    )
    const stripping = await serve(['-topic-strip', 'signature,certificate'], '*')
    await peer.send('bus', 'a', '{"signature":"x","msg":{"signature":1},"certificate":"y"}')
    await until('it is there', () => stripping.clients[0]?.texts.length === 1)
    assert.deepEqual(stripping.clients[0]?.bodies, [{ msg: { signature: 1 } }])
  })

  test('with -topic-verify only signed messages are delivered', async () => {
    const { cert, key } = makeCertificate(folder)
    const { plenum, clients } = await serve(['-topic-verify', cert], '*')
    const message = { i: 1, topic: 'a' }
    const { stdout } = spawnSync('openssl', ['dgst', '-sha1', '-sign', key], {
      input: JSON.stringify(message),
    })
    const certificate = spawnSync('base64', [cert], { encoding: 'utf8' }).stdout
    const signed = { ...message, signature: stdout.toString('base64'), certificate }
    await peer.send('bus', 'a', JSON.stringify({ ...signed, i: 2 }))
    await peer.send('bus', 'a', '{"i":3,"topic":"a"}')
    await peer.send('bus', 'a', JSON.stringify(signed))
    await until('it is there', () => clients[0]?.texts.length === 1)
    assert.deepEqual(clients[0]?.bodies, [signed])
    await plenum.logged(({ event, reason }) => event === 'topicDropped' && reason === 'signature')
  })
})
