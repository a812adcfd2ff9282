import assert from 'node:assert/strict'
import { test } from 'node:test'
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

test('after a contested show of hands, the next office under that heading is by hands too', () => {
  function wayAfter(last = {}, parent = 5, draft = null) {
    const item = itemWith({ id: 7, parent, draft })
    const result = prepared({ item: 6, manner: 'hands', answers: ['Cy', 'Di'], outcome: {}, ...last })
    const state = { ...stateWith({ onPaper: 10 }), result, agenda: [itemWith({ id: 6, parent }), item] }
    return wayOf(proposedTerms(termsOf(item, state), item, state))
  }
  assert.equal(wayAfter(), 'hands')
  for (const last of [
    { answers: ['Cy'] },
    { outcome: null },
    { annulled: {} },
    { election: undefined },
    { item: 1 },
  ])
    assert.equal(wayAfter(last), 'paper')
  assert.equal(wayAfter({}, null), 'paper')
  assert.equal(wayAfter({}, 5, prepared({ mode: 'secret' })), 'secret')
})
