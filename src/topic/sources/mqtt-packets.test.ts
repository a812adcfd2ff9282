import assert from 'node:assert/strict'
import { test } from 'node:test'
import { kind, packet, PacketReader, readPublish, twoBytes } from './mqtt-packets.ts'

/** Parses `data` in pieces of `size` bytes, and returns the packets as text. */
function read(data: Buffer, size: number, maxBytes = 1000): string[] {
  const reader = new PacketReader(maxBytes)
  const found: string[] = []
  for (let at = 0; at < data.length; at += size)
    for (const { kind, flags, body } of reader.read(data.subarray(at, at + size))) {
      if (kind !== 0x30) found.push(kind.toString(16))
      else if (!body) found.push('too large')
      else {
        const { topic, payload, id } = readPublish(flags, body)
        found.push(
          `${topic.toString()} ${payload.length} ${payload.toString().slice(0, 3)} ${id?.toString('hex')}`,
        )
      }
    }
  return found
}

test('packets are parsed unchanged however they are split, and oversized ones are skipped', () => {
  const data = Buffer.concat([
    packet(kind.publish, 'a/b', Buffer.from('xyz')),
    packet(kind.ping),
    packet(kind.publish | 0x02, 'ä', twoBytes(258), Buffer.alloc(200, 'q')),
    packet(kind.publish, 'long', Buffer.alloc(20_000)),
    packet(kind.publish, '', Buffer.alloc(0)),
    packet(kind.publish, 'end', Buffer.from('1')),
  ])
  const expected = [
    'a/b 3 xyz undefined',
    'c0',
    'ä 200 qqq 0102',
    'too large',
    ' 0  undefined',
    'end 1 1 undefined',
  ]
  for (const size of [1, 2, 3, 7, 100, 256, 20_100, data.length])
    assert.deepEqual(read(data, size), expected, `${size}`)
})

test('data that is not MQTT is refused', () => {
  assert.throws(() => read(Buffer.from([0x30, 0xff, 0xff, 0xff, 0xff, 1]), 100), /does not speak MQTT/)
  assert.throws(() => read(Buffer.from([0x30, 2, 0, 9]), 100), /does not speak MQTT/)
})
