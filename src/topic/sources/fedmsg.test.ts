import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { MessageProperties } from 'amqplib'
import { fedmsgEnvelope } from './fedmsg.ts'

const topic = 'org.fedoraproject.prod.bodhi.update.comment'
const properties = (messageId?: string, sentAt?: string): MessageProperties =>
  ({ messageId, headers: sentAt === undefined ? {} : { 'sent-at': sentAt } }) as MessageProperties
const read = (envelope: Buffer): Record<string, unknown> => JSON.parse(envelope.toString())

test('a fedora-messaging message gets a fedmsg envelope, with the bytes of its body unchanged', () => {
  const body = Buffer.from('{"a": 1.50, "b":"ä"}')
  const envelope = fedmsgEnvelope(topic, body, properties('f1c4', '2025-12-31T23:59:59.9-01:00'), 7)
  assert.ok(envelope.includes(body))
  assert.deepEqual(read(envelope), {
    username: 'amqp-bridge',
    i: 7,
    timestamp: 1767229199,
    msg_id: '2026-f1c4',
    topic,
    msg: { a: 1.5, b: 'ä' },
  })
})

test('an identifier that already has a year keeps it; a missing time defaults to now', () => {
  const before = Math.floor(Date.now() / 1000)
  const envelope = read(fedmsgEnvelope(topic, Buffer.from('[]'), properties('2018-ab'), 1))
  assert.equal(envelope['msg_id'], '2018-ab')
  assert.ok(Number(envelope['timestamp']) >= before)
})

test('a body cannot inject keys into the envelope', () => {
  const body = Buffer.from('1,"username":"somebody"')
  assert.equal(fedmsgEnvelope(topic, body, properties('ab'), 1), body)
})
