// runner: slow
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { hexOf } from '../../../../meeting/parts/ballot/check.ts'
import { addLine, beginChain } from '../../../../meeting/minutes/chain.ts'
import { systemLine } from '../../../../meeting/model/lines.ts'
import { leftOut } from '../../../../meeting/model/reading.ts'
import { computeDigest } from './digest.ts'

const { facts, lines } = JSON.parse(readFileSync('test/meeting/released/minutes-1.json', 'utf8'))
const shown = lines.map(({ id, sender, text }) => ({ id, from: sender ?? -1, text }))
const keyLine = shown.find(({ text }) => text.includes('its papers are signed by key'))
const compute = (sent, record = lines, seal = facts.seals.at(-1), more = {}) =>
  computeDigest(facts.meeting.id, seal, record, {
    lines: sent,
    results: [],
    agenda: [],
    wasInCrowd: false,
    ...more,
  })
const results = facts.polls.map(({ decision, ...poll }) => ({ ...poll, ...decision }))
const having = async (more) => (await compute(shown, lines, facts.seals.at(-1), more)).type

test('a page confirms the digest of the lines that it was sent, also if it has only the newest', async () => {
  assert.deepEqual(await compute(shown), { type: 'same', lines: lines.length })
  assert.deepEqual(await compute(shown.slice(-5)), { type: 'same', lines: 5 })
})

test('a page that was told a key of its own notices it, whichever record it is given', async () => {
  const own = (line) => (line.id === keyLine.id ? { ...line, text: `${line.text.slice(0, -4)}0000` } : line)
  assert.deepEqual(await compute(shown.map(own)), { type: 'other' })
  assert.deepEqual(await compute(shown.map(own), lines.map(own)), { type: 'other' })
  assert.deepEqual(await compute(shown.filter((line) => line !== keyLine)), { type: 'other' })
})

test('a page confirms no digest without lines, nor one that ends before a question that it has shown', async () => {
  assert.deepEqual(await compute([]), { type: 'unknown' })
  assert.deepEqual(await compute(shown, lines, facts.seals[1]), { type: 'unknown' })
})

test('no line that a page in a crowd does without counts as withheld from it', async () => {
  const values = { number: 1, people: ['Ada'], answer: 'Yes', name: 'Ada', proxy: 'Bob', by: 'Cy', note: 'n' }
  const named = { ...values, principal: 'Ada', holder: 'Bob' }
  const texts = ['First', ...leftOut.brief.map((code) => systemLine(code, named as never).text), 'Last']
  const record = texts.map((text, n) => ({ id: n + 1, t: n, sender: null, text }))
  const hash = hexOf(record.reduce(addLine, beginChain(facts.meeting.id, 1)))
  const sent = [1, texts.length].map((id) => ({ id, from: -1, text: texts[id - 1] }))
  const seal = { line: texts.length, hash }
  assert.deepEqual(await compute(sent, record, seal, { wasInCrowd: true }), { type: 'same', lines: 2 })
  const all = record.map(({ id, text }) => ({ id, from: -1, text }))
  for (const line of all.slice(1, -1))
    assert.deepEqual(
      await compute(
        all.filter((one) => one !== line),
        record,
        seal,
      ),
      { type: 'other' },
      line.text,
    )
})

test('outside a crowd a page notices any system line that it was not sent', async () => {
  for (const start of ['Question 5: no paper: ', 'Answer "Yes": 3', 'Votes for No', 'Not carried']) {
    const sent = shown.filter(({ text }) => !text.startsWith(start))
    assert.deepEqual(await compute(sent), { type: 'other' }, start)
  }
})

test('a page vouches for a digest only if the record has every result that it showed', async () => {
  assert.equal(await having({ results }), 'same')
  const changed = (place, change) => {
    const copy = structuredClone(results)
    change(copy[place], copy[place].outcome)
    return copy
  }
  const [tied, treasurer, statutes, choice, plain, , auditor] = results.keys()
  for (const [place, change] of [
    [statutes, (_, outcome) => (outcome.carried = true)],
    [statutes, (result, outcome) => (result.tally = outcome.tally = [3, 1, 1])],
    [statutes, (_, outcome) => (outcome.no = 0)],
    [statutes, (result, outcome) => (result.tally = outcome.tally = [3, null, null])],
    [statutes, (result) => Object.assign(result, { ending: 'aborted', tally: null, outcome: null })],
    [statutes, (result) => (result.outcome = null)],
    [statutes, (result) => (result.question = 'Discharge the board?')],
    [tied, (_, outcome) => (outcome.carried = false)],
    [
      tied,
      (_, outcome) =>
        Object.assign(outcome, { carried: false, tiebreak: { ...outcome.tiebreak, answer: 1 } }),
    ],
    [treasurer, (_, { election }) => (election.elected = election.drawn = [0])],
    [choice, (_, outcome) => (outcome.winner = 0)],
    [plain, (result) => (result.tally = [4, 6])],
    [auditor, (_, { election }) => (election.elected = [])],
    [auditor, (_, { election }) => (election.elected = [0])],
  ] as const)
    for (const wasInCrowd of [false, true])
      assert.equal(await having({ results: changed(place, change), wasInCrowd }), 'other', String(change))
})

test('a page compares the decisions in its agenda too', async () => {
  const withItem = (verdict, names: string[] = [], seen = results) =>
    having({ results: seen, agenda: [{ id: results[0].item, outcome: { verdict, names } }] })
  assert.deepEqual([await withItem('carried'), await withItem('rejected')], ['same', 'other'])
  assert.deepEqual(
    [await withItem('elected', ['Bob', 'Eve']), await withItem('elected', ['Dan'])],
    ['same', 'other'],
  )
  // A later vote, which the page has missed, may have been on this item.
  assert.equal(await withItem('rejected', [], results.slice(0, 2)), 'same')
})
