import assert from 'node:assert/strict'
import { test } from 'node:test'
import { usualTerms, type VoteData } from '../../../meeting/long/data.ts'
import { toCorrect } from '../ballot/terms.ts'
import { t } from '../ballot/texts.ts'
import { answersIn, fateOf, rowsOf } from './answers.ts'
import { nextLookMs } from './pace.ts'

const asked = { label: '', text: '', roles: null, majority: null }
const motion = { ...asked, item: 1, kind: 'motion', question: 'Fee', answers: ['Yes', 'No'] }
const election = { method: 'limited', seats: 1 }
const board = { ...asked, item: 2, kind: 'election', question: 'Board', answers: ['Ada', 'Bo'], election }
const you = { id: 7, name: 'Eva', hasVote: true, weight: '1', barred: [] }

const vote = (more = {}) =>
  ({
    ...{ kind: 'long', phase: 'open', terms: usualTerms, questions: [motion, board], you, answers: [] },
    outdated: [],
    ...more,
  }) as unknown as VoteData
const stored = (choice, at = 'noon') => ({ answers: [{ item: 1, choice, at, way: 'online' }] })
const marking = (data, index, choice) => ({ [index + 1]: { choice, on: rowsOf(data, {})[index].on } })

test('only marks that differ from what is stored are sent', () => {
  const data = vote(stored(0))
  assert.deepEqual(answersIn(rowsOf(data, marking(data, 0, 0))), [])
  assert.deepEqual(answersIn(rowsOf(data, marking(data, 0, 1))), [{ item: 1, choice: 1 }])
  assert.deepEqual(answersIn(rowsOf(data, marking(data, 1, [0, 0]))), [{ item: 2, choice: [0, 0] }])
  assert.deepEqual(
    rowsOf(data, marking(data, 1, [1, 1])).map((row) => toCorrect(row.question, row.unsent)),
    [null, t('cast.tooMany', { n: 1 })],
  )
})

test('marks give way to an answer from another device, and do not move to a changed ballot', () => {
  const draft = { ...marking(vote(), 0, 1), ...marking(vote(), 1, [1, 0]) }
  const markedIn = (data) => rowsOf(data, draft).map(({ marked }) => marked)
  assert.deepEqual(markedIn(vote(stored(0))), [0, [1, 0]])
  const reordered = vote({ questions: [motion, { ...board, answers: ['Bo', 'Ada'] }] })
  assert.deepEqual(markedIn(reordered), [1, null])
  assert.deepEqual(
    rowsOf(reordered, draft).map(({ isChanged }) => isChanged),
    [false, true],
  )
})

test('a question is locked once a final answer is stored, for a barred member, and outside the time', () => {
  const locks = (more) => rowsOf(vote(more), {}).map(({ lock }) => lock)
  const terms = { ...usualTerms, isFinal: true }
  assert.deepEqual(locks(stored(0)), [null, null])
  assert.deepEqual(locks({ ...stored(0), terms }), ['final', null])
  assert.deepEqual(locks({ secret: { cast: { code: 'x' } }, terms }), ['final', 'final'])
  assert.deepEqual(locks({ you: { ...you, barred: [2] } }), [null, 'barred'])
  assert.deepEqual(locks({ you: { ...you, hasVote: false } }), ['closed', 'closed'])
  for (const phase of ['waiting', 'interrupted', 'counting', 'over'])
    assert.deepEqual(locks({ phase }), ['closed', 'closed'])
  assert.deepEqual(locks({ phase: 'draft', you: { ...you, id: 0 } }), [null, null])
})

test('answers without a reply are sent again only if nothing else was stored since', () => {
  const fate = (now) => fateOf([{ item: 1, choice: 1 }], vote(stored(0)), vote(now))
  assert.equal(fate(stored(0)), 'missing')
  assert.equal(fate(stored(1, 'later')), 'stored')
  assert.equal(fate(stored(0, 'later')), 'overtaken')
})

test('the page asks again after the next deadline, and ever less often while the count takes long', () => {
  const at = (seconds) => new Date(seconds * 1000).toISOString()
  const times = { nominationsUntil: at(100), opens: at(200), until: at(1000) }
  const wait = (phase, now) => nextLookMs({ ...times, phase, now: at(now) }, 0.5) / 1000
  assert.deepEqual([wait('waiting', 90), wait('waiting', 150), wait('waiting', 201)], [12, 52, 2])
  assert.deepEqual([wait('open', 300), wait('open', 990), wait('open', 1001)], [120, 12, 2])
  assert.deepEqual([wait('counting', 300), wait('counting', 1040), wait('counting', 9000)], [2, 10, 120])
})
