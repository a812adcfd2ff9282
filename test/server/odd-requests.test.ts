// runner: deno
import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { createDatabase } from '../support/database.ts'
import { apiSecret, presenceFlags } from '../support/presence-client.ts'
import { openRaw } from '../support/raw-connection.ts'
import { startPlenum } from '../support/server.ts'

// Versions of the HTTP adapter differ over these requests.

const db = await createDatabase()
const plenum = await startPlenum({ database: db.url, flags: await presenceFlags() })
after(async () => {
  await plenum.stop()
  await db.drop()
})

/** Sends requests on one connection, and returns the status of each response. */
async function statusesOf(...heads: string[]): Promise<number[]> {
  const connection = await openRaw(plenum.port)
  connection.write(`${heads.join('\r\n\r\n')}\r\nConnection: close\r\n\r\n`)
  await connection.ended
  const lines = connection.received.toString().matchAll(/^HTTP\/1\.1 (\d+)/gm)
  return Array.from(lines, ([, status]) => Number(status))
}

const get = (target: string, host = 'localhost'): string => `GET ${target} HTTP/1.1\r\nHost: ${host}`

test('a host that no URL can have is refused before a route reads the URL', async () => {
  for (const host of ['1.2.3.4.5', 'club.1', '256.0.0.1:8199', 'localhost:99999', 'user@localhost'])
    assert.deepEqual(await statusesOf(get('/livez', host), get('/livez', host)), [400, 400], host)
  assert.deepEqual(await statusesOf(get('http://localhost/livez', '1.2.3.4.5')), [200])
})

test('hosts in unusual spellings are served', async () => {
  for (const host of ['LOCALHOST', 'my_club', 'localhost.', 'localhost:80', '[::1]:80', '[::ffff:1.2.3.4]'])
    assert.deepEqual(await statusesOf(get('/livez', host), get('/livez', host)), [200, 200], host)
})

test('a path with a dot segment is not found, however that is spelled', async () => {
  for (const target of ['/x/../livez', '/x/%2e%2E/livez', '/%2e/livez', 'http://localhost/x/.%2e/livez'])
    assert.deepEqual(await statusesOf(get(target)), [404], target)
  assert.deepEqual(await statusesOf(get('/livez?from=/%2e%2e/')), [200])
})

test('HEAD for a stream of events is answered, and so is the next request', async () => {
  const head = `HEAD /presence/events HTTP/1.1\r\nHost: localhost\r\nAuthorization: Bearer ${apiSecret}`
  assert.deepEqual(await statusesOf(head, get('/livez')), [200, 200])
})
