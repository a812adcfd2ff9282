import assert from 'node:assert/strict'
import { test } from 'node:test'
import { cursorText, parseCursor } from './cursor.ts'
import { withoutKeys } from '../hub/json-text.ts'
import { keyOf, type Message, messageFrame, readBody, readTopic } from './message.ts'

const asIs = { body: 'json', strip: [] } as const

const messageOf = (body: string, { topic = 'a.b', key = null as string | null } = {}): Message => ({
  position: 7,
  topic,
  body: Buffer.from(body),
  chunk: { bytes: 0, kept: 0 },
  state: 'unread',
  key,
  at: 1_700_000_000_000,
  bytes: 0,
  dropped: false,
  uses: 0,
  frames: null,
})

const payload = (frame: Buffer): string => frame.subarray(frame[1] === 126 ? 4 : 2).toString()

test('a topic is text of up to 512 bytes without control characters', () => {
  assert.equal(readTopic(Buffer.from('org.é')), 'org.é')
  for (const topic of [
    '',
    'a\nb',
    'a\0',
    'a\u0085',
    'x'.repeat(513),
    'é'.repeat(257),
    '日'.repeat(171),
    Buffer.from([0x61, 0xff]),
  ])
    assert.equal(readTopic(topic), null)
})

test('the replacement character is ordinary text, but invalid UTF-8 is not', () => {
  assert.equal(readTopic(Buffer.from('a.\ufffd')), 'a.\ufffd')
  assert.ok(readBody(messageOf('"\ufffd"'), asIs))
  // A stray byte, a character cut short, a surrogate, and a slash in two bytes.
  for (const bytes of [[0xff], [0xe6, 0x97], [0xed, 0xa0, 0x80], [0xc0, 0xaf]])
    assert.ok(!readBody({ ...messageOf(''), body: Buffer.from([0x22, ...bytes, 0x22]) }, asIs))
})

test('a body is forwarded exactly as it was written', () => {
  for (const body of ['{"a": 1.0,\n "b":1e400, "c":12345678901234567890}', '"x"', 'null', '[]', '0']) {
    const message = messageOf(body)
    assert.ok(readBody(message, asIs))
    assert.equal(payload(messageFrame(message, 'old', () => '')), `{"topic":"a.b","body":${body}}`)
  }
  for (const body of ['', 'hello', '{"a":NaN}', '{"a":1}}', "{'a':1}"]) {
    const message = messageOf(body)
    assert.ok(!readBody(message, asIs), body)
    assert.ok(!readBody(message, asIs), body)
    assert.ok(readBody(messageOf(body), { ...asIs, body: 'text' }))
  }
})

test('each format’s frame is built once; every line of an event’s body is a data line', () => {
  const message = messageOf('{\r\n"a":\n1\r}')
  readBody(message, asIs)
  const frame = messageFrame(message, 'v1', () => 'c.1')
  assert.equal(payload(frame), `{"type":"message","cursor":"c.1","topic":"a.b","body":{\r\n"a":\n1\r}}`)
  assert.equal(
    messageFrame(message, 'v1', () => assert.fail()),
    frame,
  )
  assert.equal(
    messageFrame(message, 'sse', () => 'c.1').toString(),
    'id: c.1\ndata: {"topic":"a.b","body":{\ndata: "a":\ndata: 1\ndata: }}\n\n',
  )
})

test('a message’s key is its publisher’s id, or is derived from its content before anything is stripped', () => {
  const named = messageOf('{"msg_id":"2014-abc","msg":1}', { key: 'broker' })
  readBody(named, asIs)
  assert.equal(keyOf(named), '2014-abc')
  const byBroker = messageOf('{"msg_id":"no key: spaces"}', { key: 'broker' })
  readBody(byBroker, asIs)
  assert.equal(keyOf(byBroker), 'broker')
  const keys = [{ body: 'json', strip: ['s'] } as const, { body: 'text', strip: [] } as const, asIs].map(
    (options) => {
      const message = messageOf('{"s":1,"a":2}')
      readBody(message, options)
      return keyOf(message)
    },
  )
  assert.match(keys[0] ?? '', /^[\w-]{12}$/)
  assert.equal(new Set(keys).size, 1)
  assert.notEqual(keyOf(messageOf('{"s":1,"a":2}', { topic: 'a' })), keys[0])
})

test('the verifier sees the original message, and a message that is not genuine is not delivered', () => {
  const verify = (topic: string, text: string, object: object): boolean =>
    `${topic} ${text}` === 'a.b {"s":1}' && 's' in object
  for (const [body, state] of [
    ['{"s":1}', 'json'],
    ['{"s":2}', 'forged'],
    ['[]', 'forged'],
    ['{', 'bad'],
  ] as const) {
    const message = messageOf(body)
    assert.equal(readBody(message, { body: 'json', strip: ['s'], verify }), state === 'json')
    assert.equal(message.state, state)
  }
})

test('keys are stripped from an object, and nothing else in it changes', () => {
  const json = String.raw`{ "signature" : "a,}\"{" , "m":{"signature":[1,{"x":"]"}]},"n":1.0 ,"\u0063ertificate":[{},"}"]}`
  assert.equal(
    withoutKeys(json, ['signature', 'certificate']),
    String.raw`{ "m":{"signature":[1,{"x":"]"}]},"n":1.0 }`,
  )
  assert.equal(withoutKeys('{"a":1}', ['a']), '{}')
  assert.equal(withoutKeys('{}', ['a']), '{}')
  const message = messageOf('{"signature":"x","i":1}')
  readBody(message, { body: 'json', strip: ['signature'] })
  assert.equal(message.body.toString(), '{"i":1}')
  const list = messageOf('["signature"]')
  readBody(list, { body: 'json', strip: ['signature', '0'] })
  assert.equal(list.body.toString(), '["signature"]')
})

test('cursors are parsed as they were written, and a malformed cursor is parsed as null', () => {
  const origin = { type: 'process', tag: 'k3-x' } as const
  const cursor = { origin, position: 7, at: 1_700_000_000_000, key: '2014-f1c4.x' }
  assert.deepEqual(parseCursor(cursorText(cursor)), cursor)
  assert.match(cursorText(cursor), /^n\.k3-x\.7-[\da-z]+\.2014-f1c4\.x$/)
  const quiet = { ...cursor, quietUntil: 1_700_000_009_000 }
  assert.deepEqual(parseCursor(cursorText(quiet)), quiet)
  const stream = { origin: { type: 'stream', tag: 'abc' }, position: 12, at: 0, key: '' } as const
  assert.equal(cursorText(stream), 's.abc.12')
  assert.deepEqual(parseCursor('s.abc.12'), stream)
  const ofRedis = { ...stream, position: Date.parse('2100-01-01') * 2048 }
  assert.deepEqual(parseCursor(cursorText(ofRedis)), ofRedis)
  for (const text of [
    '',
    'x',
    's.abc.-1',
    's.abc.12345678901234567',
    's..1',
    'n.a.1.k',
    `n.a.1-b.${'k'.repeat(101)}`,
  ])
    assert.equal(parseCursor(text), null, text)
})
