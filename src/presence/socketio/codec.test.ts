import assert from 'node:assert/strict'
import { test } from 'node:test'
import { openPacket, payloadOf, readPacket, readPayload } from './engine.ts'
import { frames, readSocketPacket, type SocketPacket } from './packet.ts'
import { Tickets, ticketSeconds } from './ticket.ts'

test('a packet is a digit followed by its data, and anything else is invalid', () => {
  assert.deepEqual(readPacket('2probe'), { type: 'ping', data: 'probe' })
  assert.deepEqual(readPacket('5'), { type: 'upgrade', data: '' })
  for (const text of ['', '7', 'x', 'b4AQID', ' 2']) assert.equal(readPacket(text), null, text)
})

test('a poll response has the format that the client understands', () => {
  const long = '0{"sid":"abc"}'
  const binary = payloadOf(long, 3, false)
  assert.equal(binary.type, 'application/octet-stream')
  // Zero for text, the digits of 14, the end of the length.
  assert.deepEqual([...(binary.body as Uint8Array)], [0, 1, 4, 255, ...Buffer.from(long)])
  assert.equal(payloadOf(long, 3, true).body, `14:${long}`)
  assert.equal(payloadOf(long, 4, false).body, long)
})

test('the open packet lists the upgrades, with the fields that each revision defines', () => {
  const fields = (revision: 3 | 4): string[] =>
    Object.keys(JSON.parse(openPacket('s', ['websocket'], revision, 1000).slice(1)) as object)
  assert.deepEqual(fields(3), ['sid', 'upgrades', 'pingInterval', 'pingTimeout'])
  assert.deepEqual(fields(4), ['sid', 'upgrades', 'pingInterval', 'pingTimeout', 'maxPayload'])
})

test('only the messages in a posted payload are read, whatever length they claim', () => {
  assert.deepEqual(readPayload('40{"token":"ä"}\u001e2\u001e40/x,', 4), ['0{"token":"ä"}', '0/x,'])
  assert.deepEqual(readPayload('5:40/ä,1:24:40/x', 3), ['0/ä,', '0/x'])
  for (const body of ['', '5', ':4', '0:4', '-3:40', 'x:40', '99999999999:'])
    assert.deepEqual(readPayload(body, 3), [])
})

const packets: [message: string, packet: SocketPacket | null][] = [
  ['0', { namespace: '/', type: 'connect', data: undefined }],
  ['0{"token":"t"}', { namespace: '/', type: 'connect', data: { token: 't' } }],
  ['0/chat?a=b,', { namespace: '/chat', type: 'connect', data: undefined }],
  ['0/chat,{"a":1}', { namespace: '/chat', type: 'connect', data: { a: 1 } }],
  ['1', { namespace: '/', type: 'disconnect' }],
  [
    '2["link","bob"]',
    { namespace: '/', type: 'event', ack: null, name: 'link', values: ['bob'], text: '["link","bob"]' },
  ],
  ['212["a"]', { namespace: '/', type: 'event', ack: 12, name: 'a', values: [], text: '["a"]' }],
  [
    '2/x,3["a",1,2]',
    { namespace: '/x', type: 'event', ack: 3, name: 'a', values: [1, 2], text: '["a",1,2]' },
  ],
  ['31[]', { namespace: '/', type: 'ignored' }],
  ['51-["a",{"_placeholder":true,"num":0}]', { namespace: '/', type: 'ignored' }],
  ...['', '7', '2', '2{}', '2[]', '2[1]', '2["a"', '5["a"]', '2/x["a"]', '29999999999999999["a"]'].map(
    (message): [string, null] => [message, null],
  ),
]
for (const [message, packet] of packets)
  test(`a Socket.IO message: ${JSON.stringify(message)} is ${packet ? packet.type : 'none'}`, () => {
    assert.deepEqual(readSocketPacket(message), packet)
  })

test('a namespace is refused by name, in the format of each protocol', () => {
  assert.equal(frames.refused('no', false), '44"no"')
  assert.equal(frames.refused('no', true, '/x'), '44/x,{"message":"no"}')
  assert.equal(frames.connected(null), '40')
  assert.equal(frames.connected('s'), '40{"sid":"s"}')
})

test('a ticket is valid on every node of the cluster, until it expires, and only if unaltered', () => {
  const [here, there, elsewhere] = ['a', 'a', 'b'].map((key) => new Tickets(Buffer.alloc(32, key))) as [
    Tickets,
    Tickets,
    Tickets,
  ]
  const now = 1_800_000_000_000
  const ticket = here.issue(now)
  assert.ok(there.isGood(ticket, now + ticketSeconds * 1000))
  assert.ok(!there.isGood(ticket, now + (ticketSeconds + 1) * 1000))
  assert.ok(!elsewhere.isGood(ticket, now))
  assert.notEqual(here.issue(now), ticket)
  for (const at of [0, 8, ticket.length - 2]) {
    const other = ticket[at] === 'A' ? 'B' : 'A'
    assert.ok(!here.isGood(ticket.slice(0, at) + other + ticket.slice(at + 1), now), `character ${at}`)
  }
  for (const wrong of ['', 'x', '='.repeat(ticket.length), `${ticket}A`]) assert.ok(!here.isGood(wrong, now))
})
