import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { startPlenum } from '../support/server.ts'
import { TopicClient } from '../support/topic-client.ts'

const plenum = await startPlenum({
  database: 'none',
  flags: ['-topic', 'local:', '-topic-publish', '#', '-rate', '0'],
})
after(() => plenum.kill())

test('a client that does not read costs at most a megabyte, blocks nobody, and has missed nothing when it resumes', async () => {
  const [slow, other, publisher] = [
    await TopicClient.v1(plenum),
    await TopicClient.v1(plenum),
    await TopicClient.old(plenum),
  ]
  for (const client of [slow, other]) await client.ask({ type: 'subscribe', topics: ['#'] })
  slow.ws.pause()
  // More than the kernel buffers at both ends can hold.
  const all = Array.from({ length: 400 }, (_, n) => `${n} ${'x'.repeat(60_000)}`)
  for (const body of all) {
    publisher.say('long', body)
    await publisher.isHeard()
  }
  await other.hears(all.at(-1))
  assert.deepEqual(other.bodies, all)
  const { body } = await plenum.get('/metrics')
  const unsent = Number(body.match(/^plenum_unsent_bytes (\d+)$/m)?.[1])
  assert.ok(unsent > 0 && unsent <= 2 ** 20, `${unsent} bytes`)
  slow.ws.resume()
  await slow.hears(all.at(-1))
  assert.deepEqual(slow.bodies, all)
  for (const client of [slow, other, publisher]) client.leave()
})
