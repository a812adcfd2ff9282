import { testRows } from '../../../../../../test/support/rows.ts'
import { guessAsksAgain, guessCouldOverrule, guessTouched } from './guess-again.ts'
import { subjectIn } from '../../../declared/subjects.ts'

const agenda = [
  { id: 1, kind: 'motion', title: 'Pond', text: 'We dig. We pay.', draft: { question: 'Shall we?' } },
  { id: 2, kind: 'motion', title: 'Fish', text: 'We fish.', parent: 1 },
  {
    id: 3,
    kind: 'amendment',
    title: 'Deep',
    text: 'We dig deep.',
    parent: 1,
    outcome: { verdict: 'carried' },
  },
  { id: 4, kind: 'report', title: 'Year', text: '' },
  { id: 5, kind: 'election', title: 'Board', text: '', parent: 4 },
  { id: 6, kind: 'other', title: 'Minutes', text: '', approves: 1 },
  { id: 7, kind: 'amendment', title: 'Wide', text: 'We dig wide.', parent: 1 },
]
const subject = (fields) => subjectIn({ kind: 'motion', question: 'B', answers: ['Yes'], ...fields })
const on = (item, text?) => ({ item, text })
const names = (...answers) => ({ item: 5, kind: 'election', answers })

function relation(first, second) {
  const earlier = { poll: 1, openTo: {}, ...first, ...subject({ question: 'A', ...first }) }
  const [asksIt, overrules] = [guessAsksAgain, guessCouldOverrule].map((rule) =>
    rule(agenda, earlier, subject(second)),
  )
  return [asksIt && 'repeats', overrules && 'overrules'].filter(Boolean).join(' and ') || 'apart'
}
const same = 'repeats and overrules'

testRows('without a purpose, items and words tell how a question bears on an earlier one', relation, [
  [{}, {}, 'apart'],
  [{}, { repeats: 1 }, same],
  [{ question: 'Go on' }, { question: ' go  on' }, same],
  [{ question: 'Go on' }, { question: 'Goon' }, 'apart'],
  [on(4), { question: 'a?' }, same],
  [{ openTo: null }, { item: 4, question: 'A' }, 'overrules'],
  [{ item: 4, openTo: null }, { question: 'A' }, 'overrules'],
  [on(4), { item: 1, question: 'A' }, 'apart'],
  [on(4), { item: 4, question: 'A' }, same],
  [on(4), on(4), 'apart'],
  [on(5), on(5), 'overrules'],
  [on(6), on(6), 'overrules'],
  [{ item: 1, items: [2, 6] }, on(2), same],
  [on(2), { item: 1, items: [2, 6] }, same],
  [{ item: 1, items: [2] }, { item: 1, items: [6] }, 'apart'],
  [names('Al', 'Bo'), names('Bo', 'Cy'), same],
  [names('Al'), { item: 5, bloc: ['Al'] }, same],
  [{ ...names('Al', 'Bo'), declared: { winners: [0] } }, names('Bo'), 'overrules'],
  [on(1, 'We dig.'), on(1, 'we dig'), same],
  [on(1, 'We dig.'), { item: 1, question: 'A' }, same],
  [on(1), { ...on(1, 'We dig.'), question: 'A' }, same],
  [on(1, 'We dig.'), { ...on(1, 'We pay.'), question: 'A' }, 'apart'],
  [on(1, 'We dig.'), on(1, 'We dig now.'), 'overrules'],
  [on(1, 'We dig now.'), on(1, 'We dig.'), 'overrules'],
  [on(1, 'We rest.'), on(1, 'We dig. We pay.'), 'overrules'],
  [on(1), on(1, 'We rest.'), 'overrules'],
  [{ item: 1, kind: 'choice', wordings: ['x', 'y'] }, on(1, 'We dig. We pay.'), same],
  [{ item: 1, kind: 'choice', wordings: ['x', 'y'] }, on(1, 'y'), same],
  [{ item: 1, kind: 'choice', wordings: ['x', 'y'] }, on(1, 'z'), 'overrules'],
  [{ item: 1, kind: 'choice' }, on(1), 'apart'],
  [{ item: 1, kind: 'choice' }, { item: 1, kind: 'choice' }, 'apart'],
  [{ item: 1, kind: 'choice' }, { item: 1, kind: 'choice', wordings: ['x'] }, 'overrules'],
  [on(2), on(1), 'overrules'],
  [on(3, 'x'), on(1, 'x'), 'apart'],
  [on(7, 'x'), on(1, 'x'), 'overrules'],
  [on(4, 'x'), on(1, 'x'), 'overrules'],
])

testRows(
  'a question touches the item that it names or quotes, its parts, and the motions above',
  (fields) => guessTouched(agenda, subject(fields)).map(({ id }) => id),
  [
    [{}, []],
    [on(1), [1, 2]],
    [on(3), [3]],
    [on(5), [5]],
    [{ question: 'Year' }, [4, 5]],
    [{ question: 'Shall we?' }, [1, 2]],
    [{ question: 'we fish?' }, [2, 1]],
    [{ text: 'We fish.' }, [2, 1]],
    [{ question: '?' }, []],
  ],
)
