import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { until } from '../../../test/support/until.ts'
import { readSourceUrl } from '../../edge/network/bus-url.ts'
import type { SourceHandlers } from '../source.ts'
import { ReconnectingSource, type Link, type LinkHandlers } from './reconnecting-source.ts'

const url = readSourceUrl('some://localhost', { some: { defaultPort: 1, parameters: [] } })
const nothing = (): void => undefined
const deaf: SourceHandlers = {
  messages: nothing,
  dropped: nothing,
  up: nothing,
  down: nothing,
  gap: nothing,
  caughtUp: nothing,
  trouble: nothing,
}

test('an unusable connection is closed before another is opened, even if closing it fails', async () => {
  const open = new Set<number>()
  let dialled = 0
  let max = 0
  const source = new ReconnectingSource(
    url,
    { maxBodyBytes: 1, confirmMs: 1 },
    async (_, handlers): Promise<Link> => {
      const own = ++dialled
      open.add(own)
      max = Math.max(max, open.size)
      setImmediate(() => handlers.lost('one may not read there'))
      return {
        stream: null,
        continues: false,
        publish: async () => undefined,
        async close() {
          open.delete(own)
          throw new Error('it was closed already')
        },
      }
    },
  )
  after(() => source.stop())
  source.start(deaf)
  await until('it was tried again', () => dialled >= 3)
  assert.equal(max, 1)
})

test('messages that still arrive on a lost connection are neither delivered nor marked as read', async () => {
  const told: string[] = []
  let link: LinkHandlers | null = null
  const source = new ReconnectingSource(
    url,
    { maxBodyBytes: 9, confirmMs: 1 },
    async (_, handlers): Promise<Link> => {
      link ??= handlers
      return {
        stream: null,
        continues: true,
        publish: async () => undefined,
        close: async () => undefined,
      }
    },
  )
  after(() => source.stop())
  source.start({
    ...deaf,
    messages: (batch) => told.push(...batch.map(({ topic }) => String(topic))),
    up: () => told.push('up'),
    gap: () => told.push('gap'),
  })
  await until('it stands', () => told.length > 0)
  const { message, lost, gap, over } = link as unknown as LinkHandlers
  const say = (topic: string): void => message({ topic, body: Buffer.alloc(1), id: null, sequence: null })
  say('before')
  assert.ok(!over.aborted)
  lost('reset')
  assert.ok(over.aborted)
  say('after')
  gap()
  await until('it stands again', () => told.length > 2)
  assert.deepEqual(told, ['up', 'before', 'up'])
})
