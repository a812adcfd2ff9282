import assert from 'node:assert/strict'
import { after, before, test } from 'node:test'
import { busContract } from '../../test/support/bus-contract.ts'
import type { Broker } from '../../test/support/broker.ts'
import { hasNats, startNats } from '../../test/support/nats-server.ts'
import { openTcpProxy } from '../../test/support/tcp-proxy.ts'
import { until } from '../../test/support/until.ts'
import { NatsBus } from './nats-bus.ts'

let nats: Broker | null = null

before(async () => {
  nats = hasNats ? await startNats() : null
})
after(() => nats?.stop())

const portOf = (): number => nats?.port ?? 0
const open = (options: Partial<ConstructorParameters<typeof NatsBus>[0]> = {}): NatsBus =>
  new NatsBus({
    servers: [{ host: '127.0.0.1', port: portOf() }],
    user: 'plenum',
    password: 'secret word',
    credentials: null,
    tls: null,
    pingMs: 5000,
    prefix: 'plenum.test',
    ...options,
  })

if (!hasNats) test('a NATS bus', { skip: 'there is no nats-server' })
else {
  busContract('NATS', async () => {
    let network = await openTcpProxy(portOf())
    const near = network.port
    const here = open({ servers: [{ host: '127.0.0.1', port: near }] })
    const there = open()
    let isUp = true
    return {
      here,
      there,
      async lose() {
        isUp = false
        await network.close()
      },
      async restore() {
        network = await openTcpProxy(portOf(), near)
        isUp = true
      },
      async close() {
        await Promise.all([here.close(), there.close()])
        if (isUp) await network.close()
        isUp = false
      },
    }
  })

  test('messages under another prefix are ignored, and so is anything that is not a bus message', async (t) => {
    const [bus, other] = [open(), open({ prefix: 'plenum.b' })]
    t.after(() => Promise.all([bus, other].map((one) => one.close())))
    const heard: string[] = []
    bus.subscribe('room', {
      heard: ({ body }) => void heard.push(body),
      back: () => void heard.push('back'),
      lost: () => undefined,
    })
    await until('the bus is there', () => heard.includes('back'))
    const say = (from: NatsBus, body: string): Promise<void> =>
      until('it is said', () =>
        from.publish('room', { seq: 1, body }).then(
          () => true,
          () => false,
        ),
      )
    await say(other, 'of others')
    await say(bus, 'ours')
    await until('it is heard', () => heard.includes('ours'))
    assert.deepEqual(heard, ['back', 'ours'])
  })

  test('a message that the server has not confirmed fails when the connection ends', async (t) => {
    const network = await openTcpProxy(portOf())
    const heard = network.listenIn()
    const bus = open({ servers: [{ host: '127.0.0.1', port: network.port }] })
    t.after(() => Promise.all([bus.close(), network.close()]))
    await bus.publish('room', { seq: 1, body: 'first' })
    network.holdAnswers()
    let outcome = 'waiting'
    bus.publish('room', { seq: 2, body: 'second' }).then(
      () => (outcome = 'confirmed'),
      () => (outcome = 'failed'),
    )
    await until('the confirmation is asked for', () => /second\r\nPING/.test(heard.join()))
    network.cut()
    await until('the publisher is told', () => outcome !== 'waiting')
    assert.equal(outcome, 'failed')
  })

  test('a wrong password is reported without being revealed', async (t) => {
    const bus = open({ password: 'wrong one' })
    t.after(() => bus.close())
    const reasons: string[] = []
    bus.subscribe('room', {
      heard: () => undefined,
      back: () => undefined,
      lost: (why) => void reasons.push(why),
    })
    await until('it is told', () => reasons.some((reason) => reason.includes('refuses')))
    assert.ok(!reasons.join().includes('wrong one'), reasons.join())
  })
}
