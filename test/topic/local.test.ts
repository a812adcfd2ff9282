import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { isLong } from '../support/long-form.ts'
import { hears, isUp, playFlood, playOrder, publishAll, type Tools } from '../support/source-contract.ts'
import { type RemoteSource, SourceProcess } from '../support/source-process.ts'

// These tests run the parts of the source contract that need no connection against `local:`. It receives only
// what it publishes itself, and refuses to publish what other sources would hold back or drop.

const sources = await SourceProcess.start()
after(() => sources.kill())

const topic = 'a'

async function open(options = {}): Promise<Tools & { source: RemoteSource }> {
  const source = sources.open('local:', options)
  await isUp(source)
  return {
    source,
    topic,
    open: async () => source,
    publish: (...bodies) => publishAll(source, topic, bodies),
  }
}

test('messages arrive in order, byte for byte, and are confirmed', async () => playOrder(await open()))

if (isLong) test('none of 100,000 messages is lost', async () => playFlood(await open()))

test('a message is refused while the source is paused, when it is too large, or after the source is closed', async () => {
  const { source, publish } = await open({ maxBodyBytes: 6 })
  source.pause()
  source.pause()
  assert.deepEqual(await source.publish([topic, 'paused']), { text: 'readers cannot follow', again: true })
  source.resume()
  assert.equal((await source.publish([topic, 'too big']))?.again, false)
  await publish('heard')
  await hears(source, topic, 'heard')
  await source.stop()
  assert.deepEqual(await source.publish([topic, 'late']), { text: 'the bus is closed', again: true })
  assert.deepEqual(source.bodies(), ['heard'])
})
