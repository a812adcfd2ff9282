import assert from 'node:assert/strict'
import { test } from 'node:test'
import { usualTerms } from '../data.ts'
import { requireCountable, spareWeights, weighingOf } from './fitness.ts'

const heads = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
const shares = { ...heads, by: 'shares' }
const names = (length) => Array.from({ length }, (_, n) => `Name ${n}`)
const motion = (majority, more = {}) => ({ kind: 'motion', answers: names(3), majority, ...more })
const election = (fields, length = 3) => ({
  ...{ kind: 'election', answers: names(length), majority: null, election: { seats: 1, ...fields } },
})
const unequal = (length) => Array.from({ length }, (_, n) => (n === 0 ? 600n : 400n))

function weigh(drafts, weights, terms = {}) {
  const questions = drafts.map((draft, item) => ({ item, terms: { question: 'Q', barred: [], ...draft } }))
  try {
    return weighingOf({ terms: { ...usualTerms, ...terms }, rules: { majorities: {} } }, questions, weights)
  } catch (error) {
    return error.rejection.code
  }
}

test('weights count only where a question asks for them, in their common divisor', () => {
  assert.deepEqual(weigh([motion(heads)], unequal(3)), { matters: false, perPaper: null })
  assert.deepEqual(weigh([motion(shares), motion(heads)], [5n, 5n]), { matters: true, perPaper: null })
  assert.deepEqual(weigh([motion(shares)], unequal(30)), { matters: true, perPaper: 200n })
})

test('what would give votes away, or could not be counted, is refused', () => {
  const many = unequal(30)
  for (const [code, ...given] of [
    ['secretFewWeighed', [motion(shares)], unequal(29)],
    ['secretFewWeighed', [motion(shares)], [...unequal(29), 0n]],
    ['secretHeadsAndShares', [motion(shares), motion(heads)], many],
    ['secretHeadsAndShares', [motion({ ...shares, and: heads })], many],
    ['secretHeadsAndShares', [motion({ ...shares, minimum: heads })], many],
    ['secretWeighedRanks', [election({ method: 'meek', by: 'shares' })], many],
    ['secretWeightsTooFine', [motion(shares)], [...many, 10n ** 9n + 1n]],
    ['secretTooManyRanked', [election({ method: 'meek' }, 31)], many],
    ['secretTooLong', Array(11).fill(election({ method: 'approval' }, 30)), many],
    ['secretBarred', [motion(heads, { barred: [1] })], many],
    ['secretBarred', [motion(heads, { class: { name: 'Juniors', members: [1] } })], many],
    ['secretEndsEarly', [motion(heads)], many, { endsWhenDecided: true }],
    ['secretLeastWeighed', [motion(shares)], unequal(31), { leastBallots: 29 }],
    ['secretFewVoters', [motion(shares)], [...unequal(30), 0n], { leastBallots: 31 }],
    ['secretShowsTotals', [motion(heads)], many, { showsTotals: true }],
  ])
    assert.equal(weigh(...given), code)
})

test('there are five spares or one for twenty voters, of the commonest weights first', () => {
  assert.deepEqual(spareWeights([1n, 1n]), [1n, 1n, 1n, 1n, 1n])
  assert.deepEqual(spareWeights([9n, 7n, 6n, 5n, 8n, 8n, 4n]), [8n, 4n, 5n, 6n, 7n])
  assert.deepEqual(spareWeights(unequal(201)), [400n, 600n, ...Array(9).fill(400n)])
})

test('a vote is refused from the first voter whose ballot could not be counted', () => {
  function refusal(drafts, voters, hasTellers) {
    try {
      return requireCountable(
        drafts.map((terms) => ({ terms })),
        voters,
        hasTellers,
      )
    } catch ({ rejection }) {
      return `${rejection.code} ${rejection.values.max}`
    }
  }
  const offices = Array(8).fill(election({ method: 'borda' }))
  assert.equal(refusal(offices, 7875, true), undefined)
  assert.equal(refusal(offices, 7876, true), 'secretTooManyRankings 7875')
  assert.equal(refusal(offices, 7876, false), undefined)
  const lists = Array(10).fill(election({ method: 'approval' }, 20))
  assert.equal(refusal(lists, 40_000, false), undefined)
  assert.equal(refusal(lists, 40_001, false), 'secretTooLarge 40000')
})
