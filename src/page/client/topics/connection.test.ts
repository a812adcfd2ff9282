import assert from 'node:assert/strict'
import { test } from 'node:test'
import { readEvent, readFrame } from './connection.ts'
import { chooseTransport, type Transport } from './client.ts'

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
  const withoutSize = (text: string): string => text.replace(/"size":\d+/, '')
  assert.equal(withoutSize(JSON.stringify(frames)), withoutSize(JSON.stringify(events)))
})

test('unknown messages from a newer server, and acknowledgements, are signs of life', () => {
  for (const arrivals of [
    readFrame('{"type":"news","data":{}}'),
    readFrame('{"type":"ack","data":{"id":"alive"}}'),
    readEvent('news', '', ''),
  ])
    assert.deepEqual(arrivals, [{ type: 'sign' }])
})

test('after two failed websockets the page tries the other transport, and then switches back', () => {
  const ways = (...worked: Transport[]): string =>
    [0, 1, 2, 3, 4, 5].map((failures) => chooseTransport(failures, new Set(worked))[0]).join('')
  assert.equal(ways(), 'wweeww')
  assert.equal(ways('websocket', 'events'), 'wweeww')
  assert.equal(ways('events'), 'eewwee')
})
