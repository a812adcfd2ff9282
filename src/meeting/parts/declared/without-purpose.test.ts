import { testRows } from '../../../../test/support/rows.ts'
import { asksAgain, couldOverrule, itemsTouched, subjectIn } from './subjects.ts'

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
  const [asksIt, overrules] = [asksAgain, couldOverrule].map((rule) => rule(agenda, earlier, subject(second)))
  return [asksIt && 'repeats', overrules && 'overrules'].filter(Boolean).join(' and ') || 'apart'
}
const same = 'repeats and overrules'

const nobodys = { kind: 'election', answers: ['Al'] }

testRows('names and items tell how an election bears on an earlier question', relation, [
  [nobodys, nobodys, 'apart'],
  [nobodys, { ...nobodys, repeats: 1 }, same],
  [nobodys, { ...nobodys, question: ' a?' }, same],
  [{ ...nobodys, openTo: null }, { ...nobodys, question: 'A' }, 'overrules'],
  [{ ...names('Al'), openTo: null }, { ...nobodys, question: 'A' }, 'overrules'],
  [{ ...nobodys, question: 'Board' }, names('Bo'), 'overrules'],
  [names('Al', 'Bo'), names('Bo', 'Cy'), same],
  [names('Al'), { item: 5, bloc: ['Al'] }, same],
  [{ ...names('Al', 'Bo'), declared: { winners: [0] } }, names('Bo'), 'overrules'],
  [names('Al'), { ...names('Al'), item: 6 }, 'apart'],
  [names('Al'), { ...names('Bo'), item: 4 }, 'overrules'],
  [{ item: 5, purpose: 'side' }, names('Al'), 'apart'],
])

const whole = { ...on(1, 'We dig. We pay.'), purpose: 'motion' }

testRows('a stored question without a purpose is asked again only in its own words', relation, [
  [on(1, 'we dig. we pay'), whole, same],
  [on(1, 'We dig.'), whole, 'overrules'],
  [on(1), whole, 'overrules'],
  [on(1), { ...whole, question: 'A' }, same],
  [{ item: 1, items: [2, 6] }, { item: 2, purpose: 'clause' }, same],
  [{ item: 1, items: [6] }, { item: 4, purpose: 'motion' }, 'apart'],
  [on(3, whole.text), whole, 'apart'],
  [on(4, whole.text), whole, 'overrules'],
])

testRows(
  'an election touches the item that it is on or names, and all under that',
  (fields) => itemsTouched(agenda, subject({ ...nobodys, ...fields })).map(({ id }) => id),
  [
    [{}, []],
    [on(5), [5]],
    [{ question: 'Year' }, [4, 5]],
    [{ question: 'Shall we?' }, [1, 2, 3, 7]],
  ],
)
