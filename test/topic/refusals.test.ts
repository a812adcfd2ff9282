import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openRaw, upgradeRequest } from '../support/raw-connection.ts'
import { startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'
import { until } from '../support/until.ts'

// Some clients, such as fedora-news, retry at once and forever. Refusing them quickly only raises their rate.

const plenum = await startPlenum({
  database: 'none',
  flags: ['-topic', 'local:', '-maxconnections', '1', '-maxpending', '20', '-ping', '1'],
})
const reader = await TopicClient.old(plenum, '*')
let pings = 0
reader.ws.on('ping', () => pings++)
after(() => plenum.kill())

/**
 * Requests a websocket. `answered` returns how many pings the reader got before the refusal, or null while it
 * is pending.
 */
async function ask(): Promise<{ answered: () => number | null; text: () => string }> {
  const connection = await openRaw(plenum.port)
  let text = ''
  let answered: number | null = null
  const begun = pings
  connection.socket.on('data', (data: Buffer) => {
    text += data.toString()
    answered ??= pings - begun
  })
  connection.write(upgradeRequest('/'))
  return { answered: () => answered, text: () => text }
}

// These requests are sent early, so that they wait for their refusals while the first test runs.
const strict = await startPlenum({
  database: 'none',
  flags: ['-topic', 'local:', '-topic-jwtkey', 'k'.repeat(32), '-topic-origin', 'https://www.example.org'],
})
after(() => strict.kill())
const unwelcome = await Promise.all(
  [
    { status: 401, path: '/', origin: 'https://www.example.org' },
    { status: 401, path: '/?token=wrong', origin: null },
    { status: 403, path: '/', origin: 'https://other.example.org' },
  ].map(async ({ status, path, origin }) => {
    const connection = await openRaw(strict.port)
    connection.write(upgradeRequest(path, { headers: { Origin: origin } }))
    return { status, connection }
  }),
)

test('a refusal is delayed; when too many are pending, the oldest is sent', async () => {
  const first = await ask()
  await until('it is answered', () => first.answered() !== null, 10_000)
  assert.match(first.text(), /^HTTP\/1\.1 503 /)
  // The server has pinged each second meanwhile, and would have answered after five.
  assert.ok((first.answered() ?? 0) >= 3, `after ${first.answered()} pings`)
  const crowd = await Promise.all(Array.from({ length: 10 }, ask))
  const eleventh = await ask()
  await until('one of them is answered', () => crowd.some(({ answered }) => answered() !== null))
  assert.equal(crowd.filter(({ answered }) => answered() !== null).length, 1)
  assert.equal(eleventh.answered(), null)
  const { body } = await plenum.get('/metrics')
  assert.match(body, /^plenum_topic_refused_total\{reason="full"\} 12$/m)
})

test('an old client without a valid token is refused, as is any client from another site', async () => {
  for (const { status, connection } of unwelcome) {
    await until('it is answered', () => connection.received.length > 0, 10_000)
    assert.match(connection.received.toString(), new RegExp(`^HTTP/1.1 ${status} `))
  }
  const { body } = await strict.get('/metrics')
  assert.match(body, /^plenum_topic_refused_total\{reason="token"\} 2$/m)
  assert.match(body, /^plenum_topic_refused_total\{reason="origin"\} 1$/m)
})
