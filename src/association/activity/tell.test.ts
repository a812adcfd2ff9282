import assert from 'node:assert/strict'
import { test } from 'node:test'
import { everyRole } from '../../access/caller.ts'
import { mailedActs, mayBeTold } from './tell.ts'

const rolesTold = (own, entry) => everyRole.filter((role) => mayBeTold({ role, group: own }, entry))
const unconfined = ['administrator', 'organiser']

test("a group's organiser is told of the association and of their group's meetings, and of no others", () => {
  for (const act of mailedActs) {
    assert.deepEqual(rolesTold(1, { act, meeting: null, group: null }), everyRole)
    assert.deepEqual(rolesTold(1, { act, meeting: '7', group: 1 }), everyRole)
    assert.deepEqual(rolesTold(1, { act, meeting: '7', group: 2 }), unconfined)
    assert.deepEqual(rolesTold(1, { act, meeting: '7', group: null }), unconfined)
    // Their group has been deleted.
    assert.deepEqual(rolesTold(null, { act, meeting: '7', group: null }), unconfined)
  }
  assert.deepEqual(rolesTold(1, { act: 'groupRemoved', meeting: null, group: null }), unconfined)
})
