import assert from 'node:assert/strict'
import { test } from 'node:test'
import { getHeapStatistics } from 'node:v8'
import { Thread } from './thread.ts'

test('a thread has a small young generation, and may keep as much as the process', async () => {
  const thread = new Thread(
    () => `const { parentPort, resourceLimits } = require('node:worker_threads')
      parentPort.on('message', ({ id }) => parentPort.postMessage({ id, result: resourceLimits }))`,
  )
  const limits = await thread.use((channel) => channel.call('limits'))
  assert.ok(limits.maxYoungGenerationSizeMb < 16)
  assert.ok(limits.maxOldGenerationSizeMb * 2 ** 20 >= getHeapStatistics().heap_size_limit)
})
