// runner: deno
import assert from 'node:assert/strict'
import { once } from 'node:events'
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { jetstream, jetstreamManager } from '@nats-io/jetstream'
import { connect } from '@nats-io/transport-node'
import { dialNats } from '../../src/edge/network/nats.ts'
import { StreamReader } from '../../src/topic/sources/nats-stream.ts'
import { makeCertificate } from '../support/certificate.ts'
import { hasNats, startNats, startNatsWith } from '../support/nats-server.ts'
import { hears, refusalOf, sourceContract, story } from '../support/source-contract.ts'
import { startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const url = (port: number, password = 'secret word', user = 'plenum'): string =>
  `nats://${user}:${encodeURIComponent(password)}@127.0.0.1:${port}`

sourceContract(
  'NATS',
  {
    skip: !hasNats && 'no nats-server here',
    async start() {
      const broker = await startNats()
      const connection = await connect({ port: broker.port, user: 'plenum', pass: 'secret word' })
      const { streams } = await jetstreamManager(connection)
      await streams.add({ name: 'log', subjects: ['plenum.>'] })
      await connection.close()
      return broker
    },
    kinds: [
      {
        name: 'subjects',
        url: (port, topic, password) => `${url(port, password)}?subject=${topic}`,
        retains: false,
        waits: false,
      },
      {
        name: 'JetStream',
        url: (port, _topic, password) => `${url(port, password)}?stream=log`,
        retains: true,
        waits: true,
        async shortStream(port) {
          const connection = await connect({ port, user: 'plenum', pass: 'secret word' })
          const { streams } = await jetstreamManager(connection)
          await streams.add({ name: 'short', subjects: ['short.>'], max_msgs: 200 })
          await connection.close()
          const whole = `${url(port)}?stream=short`
          return { topic: 'short.a', urls: [whole, `${whole}&subject=short.a`] }
        },
      },
    ],
  },
  (place) => {
    test('a user without permission to publish gets an error', async () => {
      const { broker } = place()
      const reader = await place().open(url(broker.port, undefined, 'reader'))
      const refusal = { text: 'the message bus does not let us publish there', again: false }
      assert.deepEqual(await reader.publish(['plenum.a', '1']), refusal)
      // A wildcard subscriber would look like a responder.
      await reader.stop()
      const unheard = await place().open(`${url(broker.port)}?stream=log`)
      assert.deepEqual(await unheard.publish(['elsewhere', '1']), {
        text: 'no stream of the message bus takes this topic',
        again: false,
      })
      assert.deepEqual(await unheard.publish(['two words', '1']), {
        text: 'NATS has no such topics',
        again: false,
      })
    })

    /** Deno reports the error that follows a refusal only now and then, so this tries many times. */
    async function manyRefusals(address: string, options = {}): Promise<string[]> {
      const refusal = () => refusalOf(place().sources.open(`${address}?subject=plenum.a`, options))
      return [...new Set(await Promise.all(Array.from({ length: 100 }, refusal)))]
    }

    test('the process outlives refused passwords', async () => {
      assert.deepEqual(await manyRefusals(url(place().broker.port, 'wrong')), [
        'the message bus refuses the user or the password',
      ])
    })

    test('the process outlives a broker that asks for a certificate', async (t) => {
      const folder = await mkdtemp(join(tmpdir(), 'plenum-nats-'))
      t.after(() => rm(folder, { recursive: true }))
      const { cert, key } = makeCertificate(folder, 'ec', ['basicConstraints=critical,CA:FALSE'])
      const broker = await startNatsWith(
        `tls { cert_file: "${cert}", key_file: "${key}", ca_file: "${cert}", verify: true, timeout: 60 }`,
      )
      t.after(() => broker.stop())
      const reasons = await manyRefusals(`tls://127.0.0.1:${broker.port}`, {
        ca: await readFile(cert, 'utf8'),
      })
      for (const reason of reasons)
        assert.match(reason, /bad ?certificate|certificate ?required|write E|reset/i)
    })

    test('the process outlives a port that is not NATS, and resets', async (t) => {
      const other = createServer((socket) => {
        socket.on('error', () => socket.destroy())
        // A reset before the client knows that it is connected would take another path.
        setTimeout(() => socket.write('220 mail\r\n', () => socket.resetAndDestroy()), 1000)
      })
      await once(other.listen(0, '127.0.0.1'), 'listening')
      t.after(() => other.close())
      for (const reason of await manyRefusals(url(other.address().port)))
        assert.match(reason, /unexpected response|reset/i)
    })

    /** Starts a server of its own, with a stream of all of `news.>`. Returns a function that makes URLs. */
    async function serverWith(t, settings, login, stream = {}) {
      const broker = await startNatsWith(`jetstream { store_dir: "FOLDER", domain: hub }\n${settings}`)
      t.after(() => broker.stop())
      const connection = await connect({ port: broker.port, ...login })
      await (
        await jetstreamManager(connection)
      ).streams.add({ name: 'news', subjects: ['news.>'], ...stream })
      await connection.close()
      return (who, query = '') => `nats://${who}127.0.0.1:${broker.port}?${query}`
    }

    const users = (permissions) =>
      `authorization { users = [{ user: admin }, { user: limited, password: news, permissions: ${permissions} }] }`

    test('each of several publications to a denied subject is refused, and no other', async (t) => {
      const at = await serverWith(t, users('{ publish: { deny: "news.denied.>" } }'), { user: 'admin' })
      const refusal = { text: 'the message bus does not let us publish there', again: false }
      for (const query of ['subject=news.a', 'stream=news']) {
        const source = await place().open(at('limited:news@', query))
        const denied = ['a', 'a', 'a', '"q"\\\u200b'].map((word) => [`news.denied.${word}`, '1'])
        const errors = await source.publishEach(['news.a', '1'], ...denied, ['news.a', '2'])
        assert.deepEqual(errors, [null, ...denied.map(() => refusal), null], query)
        await hears(source, 'news.a', '2')
        assert.deepEqual(story(source, 'news.a'), ['up', '1', '2'])
        await source.stop()
      }
    })

    test('what the server cannot take is refused, and does not cut off the readers', async (t) => {
      const at = await serverWith(t, 'max_payload: 5000\nmax_control_line: 400', {}, { max_msg_size: 1000 })
      const tooLarge = { text: 'the message is too large for the message bus', again: false }
      const [plain, stream] = [
        await place().open(at('', 'subject=news.a')),
        await place().open(at('', 'stream=news')),
      ]
      assert.deepEqual(await plain.publish(['news.a', 'x'.repeat(6000)]), tooLarge)
      assert.deepEqual(await stream.publish(['news.b', 'x'.repeat(2000)]), tooLarge)
      assert.deepEqual(await plain.publish(['news..a', '1']), {
        text: 'NATS has no such topics',
        again: false,
      })
      assert.doesNotMatch((await plain.publish([`news.${'x'.repeat(500)}`, '1'])).text, /no answer within/)
      assert.equal(await plain.publish(['news.a', 'after']), null)
      await hears(plain, 'news.a', 'after')
      assert.deepEqual(story(plain, 'news.a'), ['up', 'after'])
      await Promise.all([plain.stop(), stream.stop()])
    })

    test('a source that may not read is down, with the refusal as its reason', async (t) => {
      const permissions = '{ subscribe: ["news.>", "_INBOX.>"], publish: { deny: "$JS.API.CONSUMER.MSG.>" } }'
      const at = await serverWith(t, users(permissions), { user: 'admin' })
      const reason = 'the message bus does not let us subscribe to ">"'
      assert.equal(await refusalOf(place().sources.open(at('limited:news@'))), reason)
      assert.match(
        await refusalOf(place().sources.open(at('limited:news@', 'stream=news'))),
        /^the message bus does not let us publish to "\$JS.API.CONSUMER.MSG.NEXT/,
      )
      const plenum = await startPlenum({
        database: 'none',
        flags: ['-topic', at('limited:news@')],
        ready: false,
      })
      t.after(() => plenum.kill())
      await plenum.logged((line) => line.event === 'topicSourceDown' && line.reason === reason, 20_000)
      const readiness = () => plenum.get('/readyz').catch(() => ({ body: '' }))
      await until('/readyz gives the reason', async () => (await readiness()).body.includes(reason))
      assert.equal((await plenum.get('/topics/health')).status, 503)
      // A user without a password is not mistaken for a token.
      await (await place().open(at('admin@'))).stop()
    })

    test('a token in the URL signs in', async (t) => {
      const at = await serverWith(t, 'authorization { token: "s3cret" }', { token: 's3cret' })
      for (const who of ['s3cret@', ':s3cret@', 's3cret:@']) {
        const source = await place().open(at(who))
        assert.equal(await source.publish(['news.a', '1']), null)
        await source.stop()
      }
      assert.equal(
        await refusalOf(place().sources.open(at('wrong@'))),
        'the message bus refuses the token or the user',
      )
    })

    test('a stream is read in its domain; a work queue or a missing stream is refused with the reason', async (t) => {
      const at = await serverWith(t, '', {})
      const source = await place().open(at('', 'stream=news&domain=hub'))
      assert.equal(await source.publish(['news.a', '1']), null)
      await hears(source, 'news.a', '1')
      await source.stop()
      const { sources } = place()
      assert.notEqual(await refusalOf(sources.open(at('', 'stream=news&domain=other'))), '')
      assert.equal(await refusalOf(sources.open(at('', 'stream=none'))), 'the message bus has no such stream')
      const queue = await serverWith(t, '', {}, { retention: 'workqueue' })
      assert.match(await refusalOf(sources.open(queue('', 'stream=news'))), /as a work queue/)
    })

    test('messages that a filter skips are not reported as a gap', async () => {
      const { broker } = place()
      const source = await place().open(`${url(broker.port)}?stream=log&subject=plenum.odd`)
      const all = Array.from({ length: 40 }, (_, n): [string, string] => [
        `plenum.${n % 2 ? 'odd' : 'even'}`,
        `${n}`,
      ])
      source.pause()
      assert.equal(await source.publish(...all), null)
      source.resume()
      await until('the last is heard', () => source.bodies().includes('39'), 20_000)
      assert.deepEqual(
        source.bodies(),
        all.filter((_, n) => n % 2).map(([, body]) => body),
      )
      assert.deepEqual(source.of('gap'), [])
      await source.stop()
    })

    test("nobody can publish to the server's management subjects", async () => {
      const { broker } = place()
      for (const rest of ['?subject=plenum.quiet', '?stream=log']) {
        const source = await place().open(url(broker.port) + rest)
        for (const topic of ['$JS.API.STREAM.PURGE.log', '$SYS.REQ.SERVER.PING', '_INBOX.a.b'])
          assert.deepEqual(await source.publish([topic, '{}']), {
            text: 'the message bus has such topics for itself',
            again: false,
          })
      }
    })

    test('a connection that is established too late does not disturb the active one', async (t) => {
      const { broker } = place()
      const credentials = { user: 'plenum', password: 'secret word', credentials: null, tls: null }
      const dial = async () => {
        const connection = await dialNats({
          host: '127.0.0.1',
          port: broker.port,
          ...credentials,
          pingMs: 10_000,
        })
        t.after(() => connection.close())
        return connection
      }
      const heard: string[] = []
      const handlers = {
        message: ({ topic }: { topic: string | Buffer }) => void heard.push(String(topic)),
        dropped: () => undefined,
        gap: () => undefined,
        caughtUp: () => undefined,
        lost: () => undefined,
        over: new AbortController().signal,
      }
      const reader = new StreamReader('log', 'plenum.late', 0)
      const active = await dial()
      await reader.read(active, handlers)
      const over = AbortSignal.abort(new Error('too late'))
      await assert.rejects(reader.read(await dial(), { ...handlers, over }), /too late/)
      await jetstream(active).publish('plenum.late', Buffer.from('1'))
      await until('it is heard', () => heard.length > 0)
    })
  },
)
