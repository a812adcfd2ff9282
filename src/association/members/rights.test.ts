import assert from 'node:assert/strict'
import { test } from 'node:test'
import { planImport } from './match.ts'
import { compareRights } from './rights.ts'

test('a lost vote counts as dropped even if the day of joining lies ahead', () => {
  const today = '2030-01-01'
  const ada = {
    id: 1,
    name: 'Ada',
    number: null,
    email: null,
    entitled: true,
    left: null,
    weight: '1',
    joined: '2030-12-31',
  }
  const droppedBy = (standing) => {
    const plan = planImport([ada], [{ row: 2, name: 'Ada', ...standing }], {
      answers: {},
      keepsOthers: false,
      today,
    })
    return compareRights([ada], plan, today).dropped
  }
  assert.equal(droppedBy({ entitled: true }), 0)
  assert.equal(droppedBy({ entitled: false, isVoteless: true }), 1)
})
