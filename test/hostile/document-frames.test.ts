import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { binary, flooder, newId } from '../support/costly/document.ts'
import { createDatabase } from '../support/database.ts'
import { startPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const db = await createDatabase()
const plenum = await startPlenum({ database: db.url, flags: ['-document'] })
after(async () => {
  await plenum.kill()
  await db.drop()
})

async function figure(name: string): Promise<number> {
  const { body } = await plenum.get('/metrics')
  return Number(new RegExp(`^${name} (\\S+)`, 'm').exec(body)?.[1])
}

test('a long unfinished frame is counted, even when it arrives in one-byte segments', async () => {
  const raw = await flooder(plenum, newId())
  const long = binary(Buffer.concat([Buffer.from([5, 0]), Buffer.alloc(100_000)]))
  raw.connection.write(long.subarray(0, -50))
  await until('it is held', async () => (await figure('plenum_document_held_bytes')) >= 99_000)
  for (let n = 50; n > 1; n--) {
    raw.connection.write(long.subarray(-n, long.length - n + 1))
    await wait(1)
  }
  assert.ok((await figure('plenum_document_held_bytes')) <= 2 * 131_072)
  await raw.connection.reset()
  await until('nothing is held', async () => (await figure('plenum_document_held_bytes')) === 0)
})

test('of a message in one-byte frames only its bytes are held', async () => {
  const more = binary(Buffer.from([0xff, 1, 0x78]))
  const frames = Buffer.concat([binary(Buffer.from([5, 1])), ...Array(20_000).fill(more)])
  const floods = await Promise.all(Array.from({ length: 10 }, () => flooder(plenum, newId())))
  for (const { connection } of floods) connection.write(frames)
  for (const raw of floods) assert.ok(await raw.reachesServer())
  const held = await figure('plenum_document_held_bytes')
  assert.ok(held >= 10 * 20_000 && held <= 10 * 2 * 32_768, `${held} bytes`)
  for (const { connection } of floods) await connection.reset()
})
