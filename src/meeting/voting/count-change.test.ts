import assert from 'node:assert/strict'
import { test } from 'node:test'
import { oneShare } from '../../counting/shares.ts'
import { changeOfCount, resultKey, wouldDiffer } from './count-change.ts'
import { moreThanHalf } from './needed.ts'
import { decide } from './outcome.ts'
import { namelessOf } from './totals.ts'

const census = { entitled: 20, present: 20, represented: 0, needed: 0, quorate: true, call: 1 }
const motion = {
  kind: 'motion',
  answers: ['Yes', 'No'],
  roles: ['yes', 'no'],
  majority: moreThanHalf,
  census,
  barred: [],
}
const election = {
  ...motion,
  kind: 'election',
  answers: ['Pia', 'Quin'],
  roles: null,
  majority: null,
  election: { method: 'limited', seats: 1 },
}
const hands = (yes, no) => ({ totals: { papers: yes + no, tally: [yes, no], blank: 0 } })
const byName = (...answers) => ({ votes: answers.map((answer, member) => ({ member, answer })) })
const open = { room: 0, isSecret: false }

function outcomeOf(terms, count) {
  const ballots = namelessOf(terms, count).map((choice) => ({ choice, weight: oneShare, source: 'hall' }))
  return decide(terms, ballots, { heads: 20, shares: 20n * oneShare })
}

test('a new entry has changed so many votes, and none if it only adds those who came late', () => {
  for (const [before, after, room, votes] of [
    [hands(6, 8), hands(6, 8), 0, undefined],
    [hands(6, 8), hands(8, 6), 0, 2],
    [hands(6, 8), hands(6, 5), 0, 3],
    [hands(4, 4), hands(5, 4), 1, undefined],
    [hands(4, 4), hands(6, 4), 1, 2],
    [hands(4, 4), hands(6, 3), 1, 2],
    [byName(0, 1), byName(1, 0), 0, 2],
  ])
    assert.equal(changeOfCount(motion, before, after, { ...open, room })?.votes, votes)
})

test('earlier figures are decided again, through all entries since', () => {
  for (const terms of [motion, election])
    for (const [entries, differs] of [
      [[hands(6, 8), hands(6, 5)], true],
      [[hands(9, 2), hands(6, 5)], false],
      [[hands(6, 5), hands(2, 9), hands(6, 5)], false],
      [[hands(5, 6), hands(9, 2), hands(8, 3)], true],
    ]) {
      const changes = entries.slice(1).map((after, n) => changeOfCount(terms, entries[n], after, open))
      assert.equal(wouldDiffer(terms, outcomeOf(terms, entries.at(-1)), changes), differs)
    }
})

test('of a few secret papers nothing is kept but their number', () => {
  const secret = { ...open, isSecret: true }
  const change = changeOfCount(motion, hands(2, 2), hands(3, 1), secret)
  assert.deepEqual(change, { votes: 4 })
  assert.equal(wouldDiffer(motion, outcomeOf(motion, hands(3, 1)), [change]), null)
  assert.deepEqual(changeOfCount(motion, hands(2, 3), hands(3, 2), secret).shift.yes, [-1, 1])
})

test('two elections agree if they elect the same names, in any order of the ballot', () => {
  const keyOf = (answers, count) => resultKey({ ...election, answers }, outcomeOf(election, count))
  assert.equal(keyOf(['Pia', 'Quin'], hands(3, 1)), keyOf(['Quin', 'Pia'], hands(1, 2)))
  assert.notEqual(keyOf(['Pia', 'Quin'], hands(3, 1)), keyOf(['Quin', 'Pia'], hands(3, 1)))
})

test('a correction to a tie that the chair decides the same way has reversed nothing', () => {
  const terms = { ...motion, majority: { ...moreThanHalf, tie: 'chair' } }
  const decided = (carried) => ({ ...outcomeOf(terms, hands(4, 4)), carried, tiebreak: { by: 'chair' } })
  const changes = [changeOfCount(terms, hands(5, 4), hands(4, 4), open)]
  assert.deepEqual(
    [true, false].map((carried) => wouldDiffer(terms, decided(carried), changes)),
    [false, true],
  )
})
