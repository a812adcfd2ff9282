import assert from 'node:assert/strict'
import { test } from 'node:test'
import { jetstreamManager } from '@nats-io/jetstream'
import { connect } from '@nats-io/transport-node'
import { dialNats } from '../../src/edge/nats.ts'
import { StreamReader } from '../../src/topic/sources/nats-stream.ts'
import { hasNats, startNats } from '../support/nats-server.ts'
import { sourceContract } from '../support/source-contract.ts'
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
      const { publish } = await reader.read(await dial(), handlers)
      const over = AbortSignal.abort(new Error('too late'))
      await assert.rejects(reader.read(await dial(), { ...handlers, over }), /too late/)
      await publish('plenum.late', Buffer.from('1'))
      await until('it is heard', () => heard.length > 0)
    })
  },
)
