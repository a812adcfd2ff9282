import assert from 'node:assert/strict'
import { test } from 'node:test'
import { casesOf, isQuick } from '../../../test/support/long-form.ts'
import {
  chair,
  comparable,
  inMeeting,
  packedRoll,
  playedRules,
  seededQuestion,
} from '../../../test/support/seeded-question.ts'
import { RulesFields } from '../assembly/rules.ts'
import { outcomeOf } from '../voting/poll.ts'
import { rollOf } from '../voting/roll.ts'
import { newAnswers } from './answers.ts'
import { usualTerms } from './data.ts'
import { settled, withAnswers } from './put.ts'
import { readDraft } from './questions.ts'
import { accepted, Refused } from './refused.ts'
import { settleTie } from './ties.ts'

const onlyInMeeting = {
  'a long vote has a least turnout in place of a quorum':
    'quorum quorumBase call firstCall firstCallDate secondCall',
  'nobody attends a long vote': 'mandates latecomersVote floor countedByTwo participation',
  'they concern the time before a meeting': 'noticeDays motionDays advance formsTo building',
  'the terms of a long vote say whether it is secret': 'secretVotes',
  'a long vote has a term of this name': 'memberDays',
}

test('each rule is played both ways, or means something only in a meeting', () => {
  const listed = Object.values(onlyInMeeting).flatMap((keys) => keys.split(' '))
  assert.deepEqual([...Object.keys(playedRules), ...listed].sort(), Object.keys(RulesFields.entries).sort())
})

function orCode(work) {
  try {
    return work()
  } catch (error) {
    if (error instanceof Refused) return error.rejection.code
    throw error
  }
}

async function inLongVote({ rules, draft, answers }) {
  const roll = rollOf(packedRoll)
  const drafted = { item: 1, terms: accepted(readDraft(draft, false)) }
  const planned = {
    rules,
    terms: usualTerms,
    chair: rules.castingVoteOnly ? chair : null,
    isFixed: false,
    questions: [drafted],
  }
  const question = orCode(() => settled(planned, drafted, roll))
  if (typeof question === 'string') return { outcome: question, lines: [] }
  const vote = { ...planned, isFixed: true, questions: [question] }
  const taken = [...answers].filter(([member, choice]) =>
    Array.isArray(
      orCode(() => newAnswers(vote, { member, stored: [], isOnPaper: false }, [{ item: 1, choice }])),
    ),
  )
  const poll = withAnswers(vote, question, roll, new Map(taken))
  let outcome = outcomeOf(poll, rules)
  const lines = []
  for (const after of settleTie(poll, outcome, rules, {
    id: chair,
    name: poll.census.presiding?.name ?? 'The chair',
  })) {
    outcome = after.outcome
    lines.push(...after.lines.map(({ text }) => text))
  }
  return { outcome: comparable(outcome), lines }
}

test('the same rules and answers have the same outcome in a meeting and in a long vote', async () => {
  const seen = new Set()
  for (let n = 0; n < casesOf(300); n++) {
    const played = seededQuestion(n)
    const { outcome, lines } = await inLongVote(played)
    assert.deepEqual({ played, outcome }, { played, outcome: inMeeting(played, lines) })
    seen.add(typeof outcome === 'string' ? outcome : `${played.draft.kind} ${outcome.carried}`)
    if (outcome.tiebreak?.by === 'chair') seen.add(played.rules.castingVoteOnly ? 'casting vote' : 'own vote')
    else if (lines.length > 0) seen.add('lot')
  }
  if (isQuick) return
  const kinds = ['motion', 'choice', 'election'].flatMap((kind) => [`${kind} true`, `${kind} false`])
  const expected = [...kinds, 'motion null', 'casting vote', 'own vote', 'lot', 'mostVotesByShares']
  assert.deepEqual(
    expected.filter((one) => !seen.has(one)),
    [],
  )
})
