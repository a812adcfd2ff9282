import assert from 'node:assert/strict'
import { test } from 'node:test'
import { RecordingSocket } from '../../../test/support/recording-socket.ts'
import { reject } from '../../hub/rejection.ts'
import type { Request, Telling } from '../commands.ts'
import { SocketIoClient } from './client.ts'
import type { Revision } from './engine.ts'
import { Polls } from './polls.ts'
import { Tickets } from './ticket.ts'
import { SocketIoWire } from './wire.ts'
import { fc } from '../../../test/support/fast-check.ts'

/** Creates a Socket.IO client at a door that records the requests it receives. */
function join(revision: Revision, ticket: string | null = null) {
  const socket = new RecordingSocket()
  const requests: Request[] = []
  const endings: string[] = []
  const polls = new Polls({ ask: async () => ({ silent: 0 }) }, null, () => 0)
  const client = new SocketIoClient(
    socket,
    { revision, ticket, visit: { session: null, token: null }, domestic: 'd' },
    {
      accept: () => ({ receive: (request) => requests.push(request), ended: (how) => endings.push(how) }),
      polls,
      tickets: new Tickets(Buffer.alloc(32)),
    },
  )
  const say = (...texts: string[]): void => {
    for (const text of texts) client.frame(Buffer.from(text), false)
  }
  const commands = (): unknown[] => requests.splice(0).map(({ id, command }) => [id, command])
  return { socket, client, polls, say, commands, endings }
}

const firstAttempt = { wasRefused: false, listen: () => undefined }
const hello = { type: 'hello', token: null, client: null, domestic: 'd', resume: null, watch: [] }

test('a client that upgrades from polling does not join until the websocket has taken over', () => {
  const { socket, say, commands } = join(3, 'ticket')
  say('2probe')
  assert.deepEqual(socket.heard(), ['3probe'])
  assert.deepEqual(commands(), [])
  say('5', '5', '2')
  assert.deepEqual(commands(), [[null, hello]])
  assert.deepEqual(socket.heard(), ['3'])
})

test('a newer client identifies itself in its posted data or in its first message', async () => {
  const direct = join(4)
  assert.match(direct.socket.heard()[0] ?? '', /^0\{"sid":"[\w-]+","upgrades":\[\]/)
  assert.deepEqual(direct.commands(), [])
  direct.say('40{"token":"t","client":"phone","other":1}')
  const known = [null, { ...hello, token: 't', client: 'phone' }]
  assert.deepEqual(direct.commands(), [known])

  const upgraded = join(4, 'ticket')
  await upgraded.polls.post('ticket', ['0/x,', '0{"token":"t","client":"phone"}'])
  upgraded.say('2probe', '5')
  assert.deepEqual(upgraded.commands(), [known])
  assert.deepEqual(upgraded.socket.heard(), ['3probe', '44/x,{"message":"Invalid namespace"}'])
  for (const { client } of [direct, upgraded]) client.ended()
})

test('a CONNECT may follow the upgrade, on the websocket or by a slow bus', () => {
  const [direct, slow] = [join(4, 'ticket'), join(4, 'ticket')]
  for (const { say } of [direct, slow]) say('2probe', '5')
  direct.say('40{"token":"t"}')
  slow.polls.hear({ type: 'posted', ticket: 'ticket', messages: ['0{"token":"t"}'] })
  for (const { socket, client, commands } of [direct, slow]) {
    assert.deepEqual([socket.endedBy, commands()], [undefined, [[null, { ...hello, token: 't' }]]])
    client.ended()
  }
})

test('strangers cannot make nodes store more than a client needs to send, nor message each other endlessly', async () => {
  let asked = 0
  let stored = 0
  const detour = {
    keep: async () => {
      stored++
    },
    take: async () => [],
  }
  const polls = new Polls({ ask: async () => ({ silent: ++asked }) }, detour, () => 0)
  assert.equal(await polls.post('many', Array<string>(8000).fill('')), false)
  assert.equal(await polls.post('few', Array<string>(20).fill('0')), true)
  assert.equal(await polls.post('few', ['0']), false)
  const kept: string[] = []
  for (const ticket of ['many', 'few']) polls.follow(ticket, () => kept.push(ticket))
  assert.deepEqual([kept, asked], [Array(20).fill('few'), 1])
  for (let n = 0; n < 1000; n++) await polls.post(`ticket ${n}`, ['0'])
  assert.deepEqual([asked, stored], [1000, 200])
})

test('submergence events map to the same commands that all other clients use', () => {
  const { socket, say, commands } = join(3)
  commands()
  socket.heard()
  const [token, to] = ['t'.repeat(28), 's'.repeat(28)]
  const peer = { type: 'peer', token, to }
  say(
    '42["action",{"_id":7,"method":"GET","url":"/a","query":{"b":"c"}}]',
    '42["link","bob"]',
    `42["peer",{"token":"${token}","to":"${to}","sdp":{"type":"offer","sdp":"o"}}]`,
    `429["peer",{"token":"${token}","to":"${to}","ICE":"{\\"candidate\\":\\"c\\"}"}]`,
    '42["action",null]',
    '42["hello",{"token":"x"}]',
    '41',
  )
  assert.deepEqual(commands(), [
    ['7', { type: 'action', method: 'GET', url: '/a', query: { b: 'c' }, bodyJson: null }],
    [null, { type: 'link', queryJson: '"bob"', mend: true }],
    [null, { ...peer, signal: { sdp: { type: 'offer', sdp: 'o' } } }],
    [null, { ...peer, signal: { ice: '{"candidate":"c"}' } }],
    [null, reject('Invalid or no method', { code: 'missing', values: { field: 'method' } })],
    [null, reject('Unknown command')],
    [null, { type: 'leave' }],
  ])
  assert.deepEqual(socket.heard(), ['439[]'])
})

test('an invalid packet ends the connection, and so does an event from an unidentified client', () => {
  for (const text of ['', '9', 'hello', '4', '42{}', '42["a"'] as const) {
    const { socket, say } = join(3)
    say(text)
    assert.equal(socket.endedBy, null, text)
  }
  const early = join(4)
  early.say('42["link","bob"]')
  assert.equal(early.socket.endedBy, null)
  assert.deepEqual(early.commands(), [])
  const binary = join(3)
  binary.say('451-["a",{"_placeholder":true,"num":0}]')
  binary.client.frame(Buffer.of(4, 1, 2), true)
  assert.equal(binary.socket.endedBy, undefined)
})

test('no input causes an exception', async () => {
  const json = fc.json()
  const packet = fc.tuple(
    fc.constantFrom('', '2', '4', '40', '41', '42', '429', '42/x,', '45', '451-', '5'),
    json,
  )
  const text = fc.oneof(
    fc.string(),
    packet.map(([head, rest]) => head + rest),
  )
  const event = fc.tuple(fc.constantFrom('action', 'link', 'peer', 'x'), json)
  const message = fc.oneof(
    text,
    event.map(([name, value]) => `42["${name}",${value}]`),
  )
  await fc.assert(
    fc.property(fc.constantFrom(3, 4), fc.array(message), (revision, messages) => {
      const { client, say, commands } = join(revision)
      say('40', ...messages)
      client.ended()
      for (const [, command] of commands() as [unknown, unknown][]) assert.equal(typeof command, 'object')
    }),
  )
})

test('old clients receive only the messages that they have an event for', () => {
  const about = { token: 't', queryJson: '"bob"' }
  const told: [Telling, string[]][] = [
    [{ type: 'event', n: 1, event: '["a",{"b":1}]' }, ['42["event",["a",{"b":1}]]']],
    [{ type: 'presence', seq: 1, changes: [['a', true]] }, []],
    [
      { type: 'peer', ...about, from: 's', init: true },
      ['42["peer",{"token":"t","from":"s","init":true,"query":"bob"}]'],
    ],
    [
      { type: 'peer', ...about, from: 's', signal: { ice: '{"a":1}' } },
      ['42["peer",{"token":"t","from":"s","ICE":"{\\"a\\":1}","query":"bob"}]'],
    ],
    [{ type: 'peer', ...about, from: 's', gone: true }, []],
    [{ type: 'peer', ...about, closed: true }, []],
    [{ type: 'peerError', token: 't', to: 's', error: 'OFFLINE' }, []],
    [
      { type: 'notLinked', id: null, queryJson: '"bob"', error: 'DENIED' },
      ['42["peer",{"error":"DENIED","query":"bob"}]'],
    ],
    [
      { type: 'reply', id: '7', status: 200, contentJson: '{"a":1}' },
      ['42["reply",{"_id":7,"status":"200","content":{"a":1}}]'],
    ],
    [
      { type: 'error', id: '7', rejection: reject('too fast', { again: true }) },
      ['42["reply",{"_id":7,"status":"429","content":{"error":"too fast"}}]'],
    ],
    [{ type: 'error', id: null, rejection: reject('no') }, []],
  ]
  const socket = new RecordingSocket()
  for (const [telling, texts] of told) {
    socket.write(new SocketIoWire(4, firstAttempt).encode(telling))
    assert.deepEqual(socket.heard(), texts)
  }
})

test('after a reconnect an old client knows its peers by new names, which lead to the same connections', () => {
  const [token, from] = ['t'.repeat(28), 's'.repeat(28)]
  const signal = { sdp: { type: 'offer', sdp: 'o' } } as const
  const names = ['a', 'b'].map((letter) => {
    const [wire, socket] = [new SocketIoWire(3, firstAttempt), new RecordingSocket()]
    wire.encode({ type: 'welcome', sid: letter.repeat(28) } as Telling)
    socket.write(wire.encode({ type: 'peer', token, queryJson: '"bob"', from, signal }))
    return /"from":"(.*?)"/.exec(socket.heard().join())?.[1]
  })
  assert.notEqual(names[0], names[1])
  for (const to of names) {
    const { say, commands } = join(3)
    say(`42${JSON.stringify(['peer', { token, to, ...signal }])}`)
    assert.deepEqual(commands().at(-1), [null, { type: 'peer', token, to: from, signal }])
  }
})

test('a client that may reconnect sees its connection break, and one that may not is notified', () => {
  const ended = (
    revision: Revision,
    reason: 'stopping' | 'refused' | 'kicked' | 'unreadable',
    wasRefused = false,
  ): [string[], unknown] => {
    const socket = new RecordingSocket()
    new SocketIoWire(revision, { ...firstAttempt, wasRefused }).end(socket, reason)
    return [socket.heard(), socket.endedBy]
  }
  assert.deepEqual(ended(3, 'stopping'), [[], null])
  // The connection stays open for a moment, or the client would not show the reason.
  assert.deepEqual(ended(3, 'refused'), [['44"not authorized"', '41'], undefined])
  assert.deepEqual(ended(4, 'refused'), [['44{"message":"not authorized"}'], undefined])
  assert.deepEqual(ended(3, 'kicked'), [['41'], undefined])
  // Without a CONNECT in time, a client reconnects, unless it has been refused.
  assert.deepEqual(ended(4, 'unreadable'), [[], null])
  assert.deepEqual(ended(4, 'unreadable', true), [['41'], undefined])
})

test('a poll is answered immediately once the websocket has connected, and no client can poll forever', async () => {
  const polls = new Polls({ ask: async () => ({ silent: 0 }) }, null, () => 0)
  const first = polls.hold('a')
  polls.probed('a')
  assert.equal(await first, true)
  for (let n = 1; n < 40; n++) assert.equal(await polls.hold('a'), true)
  assert.equal(await polls.hold('a'), false)
})
