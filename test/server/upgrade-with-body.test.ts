import assert from 'node:assert/strict'
import { once } from 'node:events'
import { after, test } from 'node:test'
import { createDatabase } from '../support/database.ts'
import { serves } from '../support/meeting-fixture.ts'
import { rawConnection } from '../support/raw-request.ts'
import { startPlenum } from '../support/server.ts'

// Runtimes differ in what they do with the body of a request that offers an upgrade.

const db = await createDatabase()
const password = 'secret of the app'
const plenum = await startPlenum({
  database: db.url,
  flags: ['-chat', '-document', '-document-user', 'app', '-document-password', password],
})
after(async () => {
  await plenum.kill()
  await db.drop()
})

const framings = {
  'a length': (body: string) => [`Content-Length: ${body.length}`, body],
  chunks: (body: string) => [
    'Transfer-Encoding: chunked',
    `${body.length.toString(16)}\r\n${body}\r\n0\r\n\r\n`,
  ],
}

/** Returns the status of the answer. A late body is sent when the server has had the head for a turn of its loop. */
async function send(lines: string[], body: string, isLate: boolean): Promise<string | undefined> {
  const head = `${lines.join('\r\n')}\r\nHost: localhost\r\nConnection: Upgrade, close\r\n\r\n`
  const { socket, ended } = rawConnection(plenum.port, isLate ? [head] : [head, body])
  if (isLate) {
    await once(socket, 'connect')
    await plenum.get('/livez')
    socket.write(body)
  }
  return /^HTTP\/1\.1 (\d+)/.exec(await ended)?.[1]
}

for (const [name, frame] of Object.entries(framings))
  for (const isLate of [false, true]) {
    const what = `a body with ${name}, sent ${isLate ? 'after' : 'with'} the head`

    test(`a request that offers another protocol is answered as a plain one: ${what}`, async () => {
      const [header = '', body = ''] = frame(
        `method=createDocument&documentID=${name.length}${isLate}&contents=x`,
      )
      const offer = ['Upgrade: h2c', 'Content-Type: application/x-www-form-urlencoded', header]
      const authorization = `Authorization: Basic ${btoa(`app:${password}`)}`
      assert.equal(await send(['POST / HTTP/1.1', ...offer], body, isLate), '404')
      assert.equal(await send(['POST /socket HTTP/1.1', ...offer, authorization], body, isLate), '200')
    })

    test(`a websocket's handshake is refused: ${what}`, async () => {
      const [header = '', body = ''] = frame('hello')
      const key = 'Sec-WebSocket-Key: dGhlIHNhbXBsZSBub25jZQ=='
      const handshake = ['Upgrade: websocket', 'Sec-WebSocket-Version: 13', key, header]
      assert.equal(await send(['GET /ws/chat?session_key=x HTTP/1.1', ...handshake], body, isLate), '400')
      assert.equal(await send(['POST /socket HTTP/1.1', ...handshake], body, isLate), '426')
    })
  }

test('the server serves on, and has logged no error', async () => {
  await serves(db.sql, plenum)
  assert.deepEqual(
    plenum.logs.filter(({ level }) => level === 'error'),
    [],
  )
})
