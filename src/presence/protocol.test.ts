import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isRejection } from '../hub/rejection.ts'
import type { Telling } from './commands.ts'
import { parseRequest, v1Wire } from './protocol.ts'

const id = 'a'.repeat(28)
const parse = (value: unknown) => parseRequest(typeof value === 'string' ? value : JSON.stringify(value))

test('commands are parsed with defaults for omitted fields', () => {
  const cases: [frame: object, command: object][] = [
    [{ type: 'hello' }, { token: null, client: null, domestic: null, resume: null, watch: [] }],
    [{ type: 'watch', users: ['ada', 'Ünal'] }, { users: ['ada', 'Ünal'] }],
    [
      { type: 'link', query: null },
      { queryJson: 'null', mend: true },
    ],
    [
      { type: 'peer', token: id, to: id, ice: { a: [1] } },
      { token: id, to: id, signal: { ice: '{"a":[1]}' } },
    ],
    [
      { type: 'peer', token: id, to: id, bye: true },
      { token: id, to: id, signal: { bye: true } },
    ],
    [
      { type: 'action', method: 'GET', url: '/' },
      { method: 'GET', url: '/', query: {}, bodyJson: null },
    ],
    [{ type: 'leave', more: 1 }, {}],
  ]
  for (const [frame, command] of cases)
    assert.deepEqual(parse({ ...frame, id: 'x-1' }), {
      id: 'x-1',
      command: { type: (frame as { type: string }).type, ...command },
    })
})

test('an invalid command is refused with a message that says why', () => {
  let deep: unknown = 1
  for (let n = 0; n < 100; n++) deep = [deep]
  const peer = { type: 'peer', token: id, to: id }
  const cases: [frame: unknown, text: string][] = [
    ['{', 'Invalid JSON'],
    [[], 'A JSON object is expected'],
    [{}, 'Invalid or no type'],
    [{ type: 'constructor' }, 'Unknown command'],
    [{ type: 'leave', id: 'ä' }, 'Invalid id'],
    [{ type: 'hello', client: 'x'.repeat(65) }, 'Invalid client'],
    [{ type: 'hello', resume: { key: 1, n: 1 } }, 'Invalid resume'],
    [{ type: 'watch' }, 'Invalid or no users'],
    [{ type: 'watch', users: ['a\0b'] }, 'Invalid or no users'],
    ['{"type":"watch","users":["\\ud800"]}', 'Invalid or no users'],
    [{ type: 'watch', users: Array.from({ length: 501 }, String) }, 'Too many users, at most 500'],
    [{ type: 'link' }, 'Invalid or no query'],
    [{ type: 'link', query: deep }, 'Invalid or no query'],
    [{ type: 'link', query: 'ä'.repeat(4096) }, 'Query too long, at most 8192 bytes'],
    [{ type: 'unlink', token: 'short' }, 'Invalid or no token'],
    [{ type: 'peer', token: id, bye: true }, 'Invalid or no to'],
    [peer, 'A peer message has exactly one of sdp, ice, bye'],
    [{ ...peer, bye: true, ice: 1 }, 'A peer message has exactly one of sdp, ice, bye'],
    [{ ...peer, bye: false }, 'A peer message has exactly one of sdp, ice, bye'],
    [{ ...peer, sdp: { type: 'rollback', sdp: '' } }, 'Invalid sdp'],
    [{ ...peer, sdp: { type: 'offer', sdp: 'x'.repeat(204_800) } }, 'sdp too long'],
    [{ ...peer, ice: deep }, 'Invalid ice'],
    [{ type: 'link', query: Array(10_001).fill(1) }, 'Too many values, at most 10000'],
    [`{"type":"link","query":${'['.repeat(10_000)}${']'.repeat(10_000)}}`, 'Too many values, at most 10000'],
    [{ type: 'action', method: 'get', url: '/' }, 'Invalid or no method'],
    [{ type: 'action', method: 'GET', url: '/', query: { a: 1 } }, 'Invalid query'],
  ]
  for (const [frame, text] of cases) {
    const { command } = parse(frame)
    assert.ok(isRejection(command), JSON.stringify(frame).slice(0, 80))
    assert.equal(command.text, text)
  }
})

test('keys like __proto__ have no effect, and are passed on unchanged', () => {
  const { command } = parseRequest('{"type":"link","query":{"__proto__":{"admin":true}}}')
  assert.ok(!isRejection(command) && command.type === 'link')
  assert.equal(command.queryJson, '{"__proto__":{"admin":true}}')
})

test('each outgoing message is one JSON object, with a candidate embedded unchanged', () => {
  const textOf = (telling: Telling): string => v1Wire.encode(telling)[0]?.subarray(2).toString() ?? ''
  assert.equal(
    textOf({ type: 'event', n: 7, event: '["hi",{"a":1}]' }),
    '{"type":"event","n":7,"event":["hi",{"a":1}]}',
  )
  assert.deepEqual(
    JSON.parse(textOf({ type: 'peer', token: 't', queryJson: '"q"', from: 'f', signal: { ice: '{"a":1}' } })),
    {
      type: 'peer',
      token: 't',
      query: 'q',
      from: 'f',
      ice: { a: 1 },
    },
  )
  assert.deepEqual(JSON.parse(textOf({ type: 'notLinked', id: '1', queryJson: '"q"', error: 'DENIED' })), {
    type: 'error',
    msg: 'DENIED',
    id: '1',
  })
})
