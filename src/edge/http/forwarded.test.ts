import assert from 'node:assert/strict'
import { test } from 'node:test'
import { isForwarded } from './forwarded.ts'

const hosts = new Set(['vote.example.org', 'localhost', '192.0.2.7'])
const judge = (headers, { httpVersion = '1.1', socket = { localPort: 8199 } } = {}) =>
  isForwarded({ headers: { host: '127.0.0.1:8199', ...headers }, httpVersion, socket }, hosts)

test('a request is forwarded if a proxy has marked it, or if it was sent to the public address', () => {
  for (const name of ['forwarded', 'via', 'x-forwarded-for', 'x-forwarded-proto', 'x-real-ip'])
    assert.ok(judge({ [name]: '' }), name)
  for (const host of ['vote.example.org', 'VOTE.example.org.', 'vote.example.org:8443'])
    assert.ok(judge({ host }), host)
  assert.ok(judge({ host: 'vote.example.org' }, { socket: {} }))
  assert.ok(judge({ connection: 'close' }, { httpVersion: '1.0' }))
  assert.ok(judge({ connection: 'Upgrade' }))
})

test('a scraper, a forwarded port of ssh and a client of the own TLS are direct', () => {
  for (const host of ['vote.example.org:8199', 'plenum:8199', 'localhost:8200', '192.0.2.7', '[::1]:8200'])
    assert.ok(!judge({ host, connection: 'close' }), host)
  assert.ok(!judge({ host: 'localhost' }, { socket: {} }))
  assert.ok(!judge({ host: 'vote.example.org' }, { socket: { localPort: 443, encrypted: true } }))
  assert.ok(!judge({ host: undefined, connection: 'close' }, { httpVersion: '1.0' }))
})
