import assert from 'node:assert/strict'
import { once } from 'node:events'
import { Readable } from 'node:stream'
import { test } from 'node:test'
import { readFairly } from './fair-reading.ts'

/** Returns how many of 100 waiting chunks are read in the first turn, and how many in all. */
async function readChunks(bytes: number): Promise<number[]> {
  let read = 0
  const stream = readFairly(Readable.from(Array.from({ length: 100 }, () => Buffer.alloc(bytes))))
  stream.on('data', () => read++)
  const inFirstTurn = new Promise<number>((resolve) => setImmediate(() => resolve(read)))
  await once(stream, 'end')
  return [await inFirstTurn, read]
}

test('a large result is read over several turns, and small ones at once', async () => {
  assert.deepEqual(await readChunks(16 * 1024), [4, 100])
  assert.deepEqual(await readChunks(1024), [100, 100])
})
