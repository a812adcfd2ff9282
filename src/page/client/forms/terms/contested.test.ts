import assert from 'node:assert/strict'
import { test } from 'node:test'
import { testRows } from '../../../../../test/support/rows.ts'
import { presets } from '../../../../meeting/assembly/presets.ts'
import { noDetails } from '../../../../meeting/parts/details/data.ts'
import { usualRules } from '../../../../meeting/voting/usual-rules.ts'
import { hasFewDevices, proposedTerms } from './contested.ts'
import { termsOf, withKind, withMode } from './terms.ts'

const itemWith = (more = {}) => ({ kind: 'election', title: 'Treasurer', candidates: [], ...more })
const stateWith = ({ rules = {}, onPaper = 0, online = [1], ...census } = {}) => ({
  you: { id: 1 },
  people: new Map(online.map((id) => [id, { id }])),
  assembly: { entitled: 20, present: 10, forecast: false, ...census, rules: { ...usualRules, ...rules } },
  hall: { hall: { checkedIn: onPaper, onPaper } },
  details: noDetails,
  agenda: [],
  results: [],
})
const wayOf = ({ manner, mode }) => manner ?? mode

function wayNow(setting = {}, draft = null, answers = ['Ada', 'Ben']) {
  const [item, state] = [itemWith({ draft }), stateWith(setting)]
  return wayOf(proposedTerms({ ...termsOf(item, state), answers }, item, state))
}
const prepared = (more = {}) => ({ kind: 'election', election: { method: 'limited', seats: 1 }, ...more })

test('an election is secret, however few stand, unless somebody has chosen', () => {
  assert.equal(wayNow(), 'secret')
  assert.equal(wayNow({}, prepared()), 'secret')
  assert.equal(wayNow({}, null, ['Ada']), 'secret')
  assert.equal(wayNow({}, prepared({ election: { method: 'limited', seats: 2 } })), 'secret')
  for (const mode of ['named', 'hidden']) assert.equal(wayNow({}, prepared({ mode })), mode)
  assert.equal(wayNow({}, prepared({ manner: 'hands' })), 'hands')
  assert.equal(wayNow({}, prepared({ mode: 'secret' }), ['Ada']), 'secret')
})

test('nothing is proposed that the server would refuse', () => {
  assert.equal(wayNow({ present: 5 }), 'secret')
  assert.equal(wayNow({ entitled: 4, present: 4 }), 'named')
  assert.equal(wayNow({ present: 5, rules: { castingVoteOnly: true } }), 'paper')
  assert.equal(wayNow({ present: 5 }, prepared({ barred: [1] })), 'paper')
  assert.equal(wayNow({ onPaper: 5 }), 'secret')
  assert.equal(wayNow({ onPaper: 6 }), 'paper')
  assert.equal(wayNow({ rules: { secretVotes: false } }), 'named')
  const ordinary = { ...usualRules.majorities.ordinary, by: 'shares' }
  assert.equal(wayNow({ rules: { majorities: { ordinary } } }), 'named')
  const { advance } = presets['fr-copro']
  assert.deepEqual(
    [wayNow({ rules: { advance } }, prepared()), wayNow({ rules: { advance } })],
    ['named', 'secret'],
  )
})

test('what was shown as secret stays secret when the nominations close', () => {
  const state = stateWith({ present: 0, forecast: true })
  const ahead = (item) => wayOf(proposedTerms(termsOf(item, state), item, state))
  const candidates = [{ name: 'Ada', stands: true }]
  assert.equal(ahead(itemWith({ candidates })), 'secret')
  assert.equal(ahead(itemWith({ candidates, closed: true })), 'secret')
  assert.equal(ahead(itemWith({ kind: 'motion' })), 'named')
})

test('a secret question stays secret when it becomes an election, and an open one is open again as a motion', () => {
  const motion = termsOf(itemWith({ kind: 'motion' }), stateWith())
  assert.equal(withKind(withMode(motion, 'secret'), 'election', usualRules).mode, 'secret')
  assert.equal(withKind(withKind(motion, 'election', usualRules), 'motion', usualRules).mode, 'named')
})

test('neither ballot papers nor an open vote are proposed where somebody may attend from home', () => {
  assert.equal(wayNow({ onPaper: 8, online: [1, 2] }), 'secret')
})

test('an election stays secret if fewer than five have come, and the chair is warned', () => {
  assert.equal(wayNow({ present: 4, onPaper: 3 }), 'paper')
  const fromHome = { present: 4, online: [1, 2, 3, 4] }
  assert.equal(wayNow(fromHome), 'secret')
  assert.ok(hasFewDevices(prepared(), stateWith(fromHome)))
})

const byHands = { mode: 'hidden', manner: 'hands' }
const unopposed = { answers: ['Cy'], election: { method: 'each', seats: 1 } }

/** The way of the last office under a heading, after these counts of the offices before it. */
function wayAfter(
  counts,
  names,
  { draft = null, heading = null, earlier = null, parent = 1, ...setting } = {},
) {
  const results = counts.map((one, n) =>
    prepared({ item: n + 2, answers: ['Cy', 'Di'], outcome: {}, ...one }),
  )
  const item = itemWith({ id: 9, parent, draft, candidates: names.map((name) => ({ name, stands: true })) })
  const before = results.map((one) =>
    itemWith({ id: one.item, parent: 1, draft: earlier, voted: !one.annulled }),
  )
  const state = {
    ...stateWith(setting),
    results,
    agenda: [itemWith({ id: 1, draft: heading }), ...before, item],
  }
  return wayOf(proposedTerms(termsOf(item, state), item, state))
}
const [one, two] = [['Ada'], ['Ada', 'Ben']]

testRows('the way that the chair chose for an office is proposed for the next under its item', wayAfter, [
  [[{ mode: 'named' }], two, 'named'],
  [[{ mode: 'hidden' }], one, 'hidden'],
  [[byHands], two, 'hands'],
  [[{ mode: 'hidden', manner: 'paper' }], two, 'paper'],
  [[{ mode: 'named', ...unopposed }], one, 'named'],
  [[{ mode: 'named' }, { mode: 'secret', ...unopposed }], two, 'secret'],
  [[byHands, { manner: 'declared', declared: {}, ...unopposed }], two, 'hands'],
  [[byHands], two, { parent: null }, 'secret'],
  [[{ ...byHands, election: undefined }], two, 'secret'],
])

testRows(
  'an open vote never reaches a contested office from an unopposed one, or one that is prepared as secret',
  wayAfter,
  [
    [[{ mode: 'named', ...unopposed }], two, 'secret'],
    [[{ ...byHands, ...unopposed }], two, 'secret'],
    [[{ mode: 'named', ...unopposed }], [], 'secret'],
    [[{ mode: 'hidden' }, { mode: 'named', ...unopposed }], two, 'hidden'],
    [[{ mode: 'named' }], one, { draft: prepared({ mode: 'secret' }) }, 'secret'],
    [[{ mode: 'named' }], one, { draft: prepared({ mode: 'named', manner: 'paper' }) }, 'paper'],
    [[{ mode: 'named' }], one, { heading: prepared({ mode: 'secret' }) }, 'secret'],
    [[{ mode: 'named' }], two, { earlier: prepared({ mode: 'named' }) }, 'secret'],
    [[{ mode: 'named', outcome: null }], two, 'secret'],
    [[{ mode: 'named', annulled: {} }], two, 'secret'],
  ],
)
