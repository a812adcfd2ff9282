import assert from 'node:assert/strict'
import { test } from 'node:test'
import { fc } from '../../../test/support/fast-check.ts'
import { enter, enterCast, newLedger } from '../voting/ledger.ts'
import { outcomeOf } from '../voting/poll.ts'
import { isDecided } from './decided.ts'

const [yes, no] = [0, 1]

/** A vote is an answer's index, or null while it is missing. */
function questionWith({ kind, majority, weights }, votes) {
  const total = String(weights.slice(0, votes.length).reduce((all, one) => all + one, 0))
  const shares = { entitled: total, present: '0', represented: '0' }
  const question = {
    ...{
      id: 0,
      question: '',
      answers: ['a', 'b', 'c'],
      endsAt: 0,
      ledger: newLedger(),
      number: 1,
      kind,
      majority,
    },
    ...{
      mode: 'hidden',
      roles: kind === 'motion' ? ['yes', 'no', 'abstain'] : null,
      repeats: null,
      barred: [],
    },
    census: { entitled: votes.length, present: 0, represented: 0, needed: 0, quorate: true, call: 1, shares },
  }
  for (const [member, answer] of votes.entries()) {
    enter(question, member, BigInt(weights[member]) * 1_000_000n)
    if (answer !== null) enterCast(question, { member, answer })
  }
  return question
}

const completions = ([first, ...rest]) =>
  first === undefined
    ? [[]]
    : (first === null ? [null, 0, 1, 2] : [first]).flatMap((one) =>
        completions(rest).map((all) => [one, ...all]),
      )

test('a question is decided exactly when no way of casting the missing votes changes its result', async () => {
  const majority = fc.record(
    {
      base: fc.constantFrom('decided', 'cast', 'entitled'),
      need: fc.constantFrom([1, 2], [2, 3], [3, 4]),
      atLeast: fc.boolean(),
      tie: fc.constant('fails'),
      by: fc.constantFrom('heads', 'shares'),
      leastCast: fc.constantFrom({ persons: 2 }, [2, 3]),
    },
    { requiredKeys: ['base', 'need', 'atLeast', 'tie'] },
  )
  const terms = fc.record({
    kind: fc.constantFrom('motion', 'choice'),
    majority,
    weights: fc.array(fc.integer({ min: 1, max: 4 }), { minLength: 6, maxLength: 6 }),
  })
  const votes = fc.array(fc.constantFrom(yes, yes, no, 2, null), { minLength: 2, maxLength: 6 })
  await fc.assert(
    fc.property(terms, votes, (asked, cast) => {
      const results = completions(cast).map((all) => {
        const { carried, winner } = outcomeOf(questionWith(asked, all))
        return asked.kind === 'choice' && carried ? winner : carried
      })
      assert.equal(isDecided(questionWith(asked, cast)), new Set(results).size === 1)
    }),
    { numRuns: 200 },
  )
})
