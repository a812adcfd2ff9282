import assert from 'node:assert/strict'
import { test } from 'node:test'
import { meetingOf } from '../../../test/support/view.ts'
import { PageCache } from '../../hub/page-cache.ts'
import { crowdOf, hearLines } from '../commands/crowd.ts'
import { History } from './history.ts'

test('a member of a crowd who lacks only lines about single members needs no query, but an admin does', async () => {
  const view = meetingOf({ crowd: { ...crowdOf(1), isOne: true }, lastLine: { id: 9, time: null } })
  hearLines(view, [
    { id: 7, from: 1 },
    { id: 8, from: -1, code: 'joined' },
    { id: 9, from: -1, code: 'joined' },
  ])
  const history = new History({
    sql: () => assert.fail('a query'),
    pages: new PageCache(null),
    retryReading: (read) => read(),
    meeting: 1,
    view: () => view,
    generation: () => '1',
    onRead: () => undefined,
  })
  const [admin, member] = [1, 2].map((id) => ({ member: id, format: 'v1' }))
  assert.equal((await history.next(member, 7, 9)).last, 9)
  await assert.rejects(history.next(member, 6, 9), /a query/)
  await assert.rejects(history.next(admin, 7, 9), /a query/)
})
