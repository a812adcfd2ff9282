import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import { test } from 'node:test'
import { MemoryBus } from '../memory-bus.ts'
import { type EncryptedBusOptions, EncryptedBus } from './encrypted-bus.ts'

const key = randomBytes(32)
const turns = (): Promise<void> => new Promise((resolve) => setImmediate(resolve))

const open = (bus: MemoryBus, sender: number, options: Partial<EncryptedBusOptions> = {}): EncryptedBus =>
  new EncryptedBus(bus, { wire: 1, sender, key, dropped: () => undefined, ...options })

function listen(bus: EncryptedBus, topic: string): string[] {
  const heard: string[] = []
  bus.subscribe(topic, {
    heard: ({ seq, body }) => void heard.push(`${seq} ${body}`),
    back: () => undefined,
    lost: () => undefined,
  })
  return heard
}

test('a text arrives whole, however long it is and whoever else is publishing', async () => {
  const bus = new MemoryBus()
  const [one, other] = [open(bus, 1), open(bus, 2)]
  const heard = listen(one, 'room')
  await turns()
  const long = 'Zoë 🎉 '.repeat(10_000)
  await Promise.all([
    one.publish('room', { seq: 1, body: long }),
    other.publish('room', { seq: 1, body: `${long}2` }),
    other.publish('room', { seq: 2, body: '' }),
  ])
  await turns()
  assert.deepEqual(heard.toSorted(), [`1 ${long}`, `1 ${long}2`, '2 '].toSorted())
})

test('a party without the key cannot read messages, publish them, or replay them elsewhere', async () => {
  const bus = new MemoryBus()
  const dropped: string[] = []
  const ours = open(bus, 1, { dropped: (why) => void dropped.push(why) })
  const forger = open(bus, 1, { key: randomBytes(32) })
  const heard = listen(ours, 'room.1')
  const raw: string[] = []
  bus.subscribe('room.2', {
    heard: ({ body }) => void raw.push(body),
    back: () => undefined,
    lost: () => undefined,
  })
  await turns()
  await forger.publish('room.1', { seq: 1, body: 'forged' })
  await ours.publish('room.2', { seq: 1, body: 'a secret' })
  await turns()
  const [sealed = ''] = raw
  assert.ok(
    !Buffer.from(sealed.slice(sealed.indexOf(':') + 1), 'base64')
      .toString('latin1')
      .includes('secret'),
  )
  for (const [seq, body] of [
    [1, sealed],
    [2, sealed],
    [1, '1 1 1/1:'],
    [1, '1 1 1/1:####'],
    [1, 'anything'],
  ] as const)
    await bus.publish('room.1', { seq, body })
  await ours.publish('room.1', { seq: 3, body: 'ours' })
  await turns()
  assert.deepEqual(heard, ['3 ours'])
  assert.deepEqual(dropped, Array(6).fill('key'), 'each of it is counted')
})

test('messages of another version are counted but not delivered, and ours do not disturb that version', async () => {
  const bus = new MemoryBus()
  const dropped: string[] = []
  const count = (whose: string) => (why: string) => void dropped.push(`${whose}: ${why}`)
  const ours = open(bus, 1, { dropped: count('ours') })
  const newer = open(bus, 2, { wire: 2, dropped: count('newer') })
  const [heard, heardByNewer] = [listen(ours, 'room'), listen(newer, 'room')]
  await turns()
  await ours.publish('room', { seq: 1, body: 'ours' })
  await newer.publish('room', { seq: 1, body: 'newer' })
  await turns()
  assert.deepEqual([heard, heardByNewer], [['1 ours'], ['1 newer']])
  assert.deepEqual(dropped.toSorted(), ['newer: version', 'ours: version'])
})
