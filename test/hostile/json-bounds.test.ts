import assert from 'node:assert/strict'
import { execFileSync } from 'node:child_process'
import { mkdtemp, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { gzipSync } from 'node:zlib'
import { createEmptyDatabase, openAssociation } from '../support/association.ts'
import { hasRedis, orderRedis, startRedis } from '../support/redis-server.ts'
import { currentRuntime, runPlenum, startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'

// Each way in that takes many megabytes gets the costliest shapes of JSON, under a cap on memory that building one of
// them would break. Frames and other bodies are too short for that.

const mib = 1024 * 1024
const heapMib = 256
const env =
  currentRuntime() === 'deno'
    ? { DENO_V8_FLAGS: `--max-old-space-size=${heapMib}` }
    : { NODE_OPTIONS: `--max-old-space-size=${heapMib}` }
/** The parser's own stack is not on the heap. */
const capData = ({ pid }) => execFileSync('prlimit', [`--pid=${pid}`, `--data=${900 * mib}`])

const shapes = (bytes) => [
  [Buffer.alloc(bytes, '['), /nested more than \d+ deep/],
  [Buffer.from(`[${'{},'.repeat(bytes / 3)}0]`), /more than \d+ lists and objects/],
  [Buffer.from(`[${'0.5,'.repeat(bytes / 4)}0]`), /more than \d+ values/],
]

const folder = await mkdtemp(join(tmpdir(), 'plenum-json-'))
after(() => rm(folder, { recursive: true, force: true }))

test("an organiser's import is refused with the bound that it exceeds", async (t) => {
  const club = await openAssociation(t, [], env)
  capData(club.plenum)
  for (const [body, words] of shapes(23 * mib)) {
    const { status, json } = await club.call('POST', '/members/import', body)
    assert.equal(status, 400)
    assert.match(json.message, words)
  }
})

test(
  "a broker's message is dropped, and the next arrives",
  { skip: !hasRedis && 'no Redis here' },
  async (t) => {
    const redis = await startRedis()
    t.after(() => redis.stop())
    const url = `redis://:secret%20word@127.0.0.1:${redis.port}?stream=log`
    const plenum = await startPlenum({
      database: 'none',
      flags: ['-topic', url, '-topic-maxbody', '32768'],
      env,
    })
    t.after(() => plenum.kill())
    capData(plenum)
    const client = await TopicClient.v1(plenum)
    await client.ask({ type: 'subscribe', topics: ['#'] })
    for (const [n, [body]] of shapes(23 * mib).entries()) {
      await orderRedis(
        redis.port,
        [body, String(n)].map((one) => ['XADD', 'log', '*', 'topic', 'a', 'body', one]),
      )
      await client.hears(n)
    }
    assert.deepEqual(client.bodies, [0, 1, 2])
  },
)

test('a file to verify, and a backup, are refused', async (t) => {
  const file = join(folder, 'file')
  for (const [bytes, words] of shapes(48 * mib)) {
    await writeFile(file, bytes)
    const { code, stderr } = await runPlenum(['verify', file], { env })
    assert.equal(code, 2, stderr)
    assert.match(stderr, words)
  }
  const db = await createEmptyDatabase()
  t.after(() => db.drop())
  await writeFile(file, gzipSync(`{"format":"plenum-backup-1","files":[${'{},'.repeat(10 * mib)}0]}\n`))
  const { code, stderr } = await runPlenum(['restore', file, '-dburl', db.url], { env })
  assert.equal(code, 1, stderr)
  assert.match(stderr, /is damaged/)
})
