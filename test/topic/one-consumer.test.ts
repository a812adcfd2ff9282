import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { jetstreamManager } from '@nats-io/jetstream'
import { connect } from '@nats-io/transport-node'
import { hasNats, startNats } from '../support/nats-server.ts'
import { startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'

// With one broker consumer per page, thousands of pages would overload the broker.

test(
  'the broker has one consumer, however many readers subscribe to whatever topics',
  { skip: !hasNats },
  async () => {
    const broker = await startNats()
    after(() => broker.stop())
    const connection = await connect({ port: broker.port, user: 'plenum', pass: 'secret word' })
    after(() => connection.close())
    const { streams } = await jetstreamManager(connection)
    await streams.add({ name: 'log', subjects: ['a.>'] })
    const plenum = await startPlenum({
      database: 'none',
      env: { PLENUM_TOPIC: `nats://plenum:secret%20word@127.0.0.1:${broker.port}?stream=log` },
      flags: ['-topic-publish', '#'],
    })
    after(() => plenum.kill())
    const consumers = async (): Promise<number> => (await streams.info('log')).state.consumer_count
    const clients = await Promise.all(
      Array.from({ length: 50 }, (_, n) => TopicClient.old(plenum, `a.${n}.*`, 'a.all')),
    )
    assert.equal(await consumers(), 1)
    clients[0]?.say('a.all', 'heard')
    for (const client of clients) await client.hears('heard')
    for (const client of clients) client.leave()
    assert.equal(await consumers(), 1)
  },
)
