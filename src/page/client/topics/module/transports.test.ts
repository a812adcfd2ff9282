import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as transports from './transports.ts'
import { chooseTransport, type Transport } from './transports.ts'

const readFrame = (text: string) => transports.readFrame(text, JSON.parse)
const readEvent = (name: string, id: string, data: string) => transports.readEvent(name, id, data, JSON.parse)

test('both transports deliver the same events', () => {
  const frames = [
    '{"type":"message","cursor":"n.a.1.k","topic":"a.b","body":{"c":1}}',
    '{"type":"tick","cursor":"n.a.2.k"}',
    '{"type":"source","data":{"state":"up","gap":true}}',
    '{"type":"ack","data":{"id":"feed","topics":["a.#"],"prefixes":["b"],"replay":"exact"}}',
  ].flatMap(readFrame)
  const events = [
    readEvent('message', 'n.a.1.k', '{"topic":"a.b","body":{"c":1}}'),
    readEvent('tick', 'n.a.2.k', '{}'),
    readEvent('source', 'n.a.2.k', '{"state":"up","gap":true}'),
    readEvent('topics', 'n.a.2.k', '{"topics":["a.#"],"prefixes":["b"]}'),
    readEvent('replay', '', 'exact'),
  ].flat()
  const withoutText = (arrivals: object[]): string =>
    JSON.stringify(arrivals, (key, value) => (key === 'text' ? undefined : value))
  assert.equal(withoutText(frames), withoutText(events))
})

test('unknown messages from a newer server are signs of life', () => {
  for (const arrivals of [readFrame('{"type":"news","data":{}}'), readEvent('news', '', '')])
    assert.deepEqual(arrivals, [{ type: 'sign' }])
})

test('after two failed websockets the page tries the other transport, and then switches back', () => {
  const ways = (...worked: Transport[]): string =>
    [0, 1, 2, 3, 4, 5].map((failures) => chooseTransport(failures, new Set(worked))[0]).join('')
  assert.equal(ways(), 'wweeww')
  assert.equal(ways('websocket', 'events'), 'wweeww')
  assert.equal(ways('events'), 'eewwee')
})
