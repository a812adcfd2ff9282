import assert from 'node:assert/strict'
import { test } from 'node:test'
import english from '../../texts/en/incidents.json' with { type: 'json' }
import { holdsAmong, isStillListedTwice, incidentKinds } from './kinds.ts'

const hour = (n) => new Date(Date.UTC(2030, 0, 1) + n * 3_600_000).toISOString()
const period = { opens: hour(0), until: hour(300) }
const down = (from, until) => ({ type: 'outage', from: hour(from), until: hour(until) })
const extended = (at, until) => ({ type: 'extended', at: hour(at), from: hour(300), until: hour(until) })
const isHeld = (...incidents) => holdsAmong(incidents, period).length > 0

test('each kind of incident has its sentence, and each sentence its kind', () => {
  const worded = new Set(Object.keys(english).map((key) => key.split('.')[0]))
  assert.deepEqual(worded, new Set(Object.keys(incidentKinds)))
})

test('outages hold the count from a tenth of the period, from an hour of the last day, and at the end', () => {
  assert.deepEqual([isHeld(down(10, 25), down(50, 64)), isHeld(down(10, 25), down(50, 65))], [false, true])
  assert.deepEqual([isHeld(down(270, 276.9)), isHeld(down(270, 277))], [false, true])
  assert.deepEqual([isHeld(down(299.5, 299.9)), isHeld(down(299.9, 300))], [false, true])
  assert.equal(isHeld(down(-100, 1)), false)
})

test('an extension answers the outages before it, but they still add up with later ones', () => {
  assert.equal(isHeld(down(10, 60), extended(100, 301)), false)
  assert.equal(isHeld(down(10, 30), extended(100, 301), down(40, 50)), true)
})

test('an extension has to leave a day, or as much time as was lost', () => {
  assert.deepEqual(
    [322, 323].map((until) => isHeld(down(10, 299), extended(299, until))),
    [true, false],
  )
  assert.deepEqual(
    [300.5, 301].map((until) => isHeld(down(297, 299), extended(299, until))),
    [true, false],
  )
})

test('short outages of the sign-in count with their own lengths, and not with the time between them', () => {
  const short = (from) => ({
    ...down(from, from + 2),
    type: 'providerDown',
    locksOut: true,
    gaps: [down(from, from + 0.06), down(from + 1.94, from + 2)],
  })
  const nine = Array.from({ length: 9 }, (_, n) => short(277 + 2 * n))
  assert.deepEqual([isHeld(...nine.slice(1)), isHeld(...nine)], [false, true])
})

test('a voter is listed twice while several of their entries count, which holds no count', () => {
  const twice = { type: 'listedTwice', entries: [1, 2] }
  const struck = (member: number, vote = 'none') => ({ type: 'struck', member, vote })
  for (const answer of [struck(1), struck(2, 'leftOut')])
    assert.equal(isStillListedTwice(twice, [answer]), false)
  for (const other of [struck(3), struck(2, 'stays')]) assert.ok(isStillListedTwice(twice, [other]))
  assert.ok(isStillListedTwice(twice, [struck(2), { type: 'putBack', member: 2 }]))
  assert.ok(isStillListedTwice({ ...twice, entries: [1, 2, 3] }, [struck(1)]))
  assert.equal(isHeld(twice), false)
})
