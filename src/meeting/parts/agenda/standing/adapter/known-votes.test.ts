import { like, testRows } from '../../../../../../test/support/rows.ts'
import { hasUnknownWords, knownVotes } from './known-votes.ts'
import { guessGoesBeyond, guessNamesItem, guessStaysWithin } from './guess-announced.ts'
import { readAsReleased } from './released.ts'

const pond = {
  id: 1,
  kind: 'motion',
  title: 'Pond',
  text: 'We dig. We pay.',
  draft: { question: 'Shall we?' },
}
const part = (id, more?) => ({ id, kind: 'motion', title: 'Part', text: 'We fish.', parent: 1, ...more })
const items = [
  pond,
  part(2),
  part(3, { kind: 'amendment' }),
  part(4, { relation: 'clause' }),
  part(5, { kind: 'report', approves: 1 }),
]
const numbered = (votes) =>
  votes.map((one, n) => ({
    poll: n + 1,
    item: 1,
    question: 'Q',
    kind: 'motion',
    repeats: null,
    carried: true,
    winner: null,
    isAnnulled: false,
    ...one,
  }))
const [whole, further] = [{ text: pond.text }, { question: 'Pause?' }]
const choice = { kind: 'choice', wordings: ['x', 'z'], winner: 1 }
const describe = ({ purpose, items: ids, motion }) =>
  [purpose, ...ids, ...(motion ? ['of', motion] : [])].join(' ')

testRows(
  'a vote that names no purpose gets the one that its words and its place suggest',
  (...votes) => knownVotes(items, numbered(votes)).map(describe),
  [
    [{}, ['motion 1']],
    [{ item: null }, ['side']],
    [{ item: 3 }, ['amendment 3']],
    [{ item: 4 }, ['clause 4 of 1']],
    [{ kind: 'election' }, ['election 1']],
    [{ bloc: ['Al'] }, ['election 1']],
    [{ isStopped: true }, further, ['motion 1']],
    [{ purpose: 'side' }, further, ['side', 'motion 1']],
    [{ item: 2 }, whole, ['clause 2 of 1', 'motion 1']],
    [{ item: 2 }, { purpose: 'motion' }, ['clause 2 of 1', 'motion 1']],
    [{ item: 2 }, { purpose: 'side' }, ['motion 2', 'side']],
    [{ item: 2 }, { ...whole, isAnnulled: true }, ['motion 2', 'side']],
    [{ item: 5 }, whole, ['motion 5', 'motion 1']],
    [whole, { item: 2 }, ['motion 1', 'motion 2']],
    [{ text: 'We dig.' }, whole, ['clause of 1', 'motion 1']],
    [{ text: 'We dig.' }, ['side']],
    [{ text: 'We rest.' }, whole, ['side', 'motion 1']],
    [further, whole, ['side', 'motion 1']],
    [{ text: 'z' }, choice, { text: 'z' }, { text: 'x' }, ['side', 'choice 1', 'motion 1', 'side']],
    [further, { question: 'Pond' }, ['side', 'motion 1']],
    [{}, further, ['motion 1', 'side']],
    [{}, { ...further, repeats: 1 }, ['motion 1', 'motion 1']],
    [{}, { ...further, carried: false }, ['side', 'side']],
    [{ carried: false }, { ...further, carried: false }, ['motion 1', 'side']],
    [{ item: 5 }, { ...further, item: 5, carried: false }, ['motion 5', 'side']],
    [{ question: 'We dig.' }, ['motion 1']],
    [{ question: 'We dig.' }, further, ['side', 'side']],
    [{ question: pond.text }, further, ['motion 1', 'side']],
    [{ question: 'Pond', isAnnulled: true }, further, ['side', 'side']],
    [{ isAnnulled: true }, further, ['side', 'motion 1']],
    [{ isAnnulled: true }, further, {}, ['side', 'side', 'motion 1']],
  ],
)

testRows('a known vote says how it ended', (one) => knownVotes(items, numbered([one]))[0], [
  [{}, like({ end: 'completed', hasQuorum: true, results: [true], includesClauses: false })],
  [{ lacks: 'turnout' }, like({ hasQuorum: false, results: [] })],
  [{ isAnnulled: true }, like({ end: 'annulled' })],
  [{ purpose: 'motion', isStopped: true }, like({ end: 'stopped', includesClauses: true })],
  [{ ...choice, items: [2, 4] }, like({ results: [false, true] })],
])

const guesses = {
  names: (put) => guessNamesItem(pond, put),
  within: (put) => guessStaysWithin(pond, put),
  beyond: (put) => guessGoesBeyond(pond, pond, put),
  unknown: (put) => hasUnknownWords(pond, put),
}
testRows(
  'words tell whether a question keeps to what was announced',
  (put) => Object.keys(guesses).filter((name) => guesses[name](numbered([put])[0])),
  [
    [{}, ['unknown']],
    [{ question: 'Pond' }, ['names', 'within']],
    [{ question: pond.text }, ['names', 'within']],
    [whole, ['names', 'within']],
    [{ text: '(a) We pay;' }, ['within']],
    [{ text: '12. We dig\n - We pay' }, ['within']],
    [{ text: 'We' }, ['beyond']],
    [{ text: '.' }, ['beyond']],
    [{ text: 'x', kind: 'election' }, ['beyond']],
    [{ wordings: ['We dig.', ''] }, ['within', 'unknown']],
    [{ wordings: ['We dig.', 'x'] }, ['beyond', 'unknown']],
  ],
)

const joint = { items: [2, 4], text: 'Both' }
const first = (ids, more?) => ({ poll: 1, purpose: 'motion', items: ids, ...more })
testRows(
  'released minutes replace a vote by its repeat, or by later votes on all that it carried',
  (...votes) => readAsReleased(items, numbered(votes)).votes[0],
  [
    [{}, {}, first([1])],
    [{ text: 'x' }, first([], { purpose: 'side' })],
    [{}, { repeats: 1 }, first([1], { replacedBy: 2 })],
    [{}, { repeats: 1, isAnnulled: true }, { repeats: 1, isStopped: true }, first([1])],
    [joint, { item: 2 }, first([2, 4], { replacedItems: [{ item: 2, by: 2 }] })],
    [joint, { item: 2 }, { item: 4 }, like({ replacedBy: 3 })],
    [{ item: 2 }, joint, like({ replacedBy: 2 })],
    [{ ...joint, ...choice }, { item: 4 }, { item: 2 }, like({ replacedBy: 2 })],
  ],
)
