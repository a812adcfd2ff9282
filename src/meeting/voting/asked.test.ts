import { testRows } from '../../../test/support/rows.ts'
import { changeOf, isCurrent, wordingOf } from './asked.ts'

const rules = {
  majorities: { ordinary: { need: [1, 2] }, statutes: { need: [2, 3] } },
  advance: { amended: 'yesLapses', otherNames: 'stand' },
}
const motion = { kind: 'motion', answers: ['Yes', 'No'], roles: ['yes', 'no'] }
const choice = { kind: 'choice', answers: ['A', 'B'] }
const election = (more?) => ({
  ...choice,
  kind: 'election',
  election: { method: 'approval', seats: 1, ...more },
})
const worded = ({ title = 'Roof', text = '', papers = [], ...draft }) =>
  wordingOf({ title, text, papers, draft: { question: 'Q', ...draft } }, rules).asked

testRows(
  'a change of the question says what becomes of the votes in advance',
  (before, changes) => {
    const [asked, now] = [worded(before), worded({ ...before, ...changes })]
    const change = changeOf(asked, now)
    return change ? `${change.cause}: ${change.rule}` : isCurrent(asked, now) ? 'same' : 'reordered'
  },
  [
    [motion, { answers: ['Ja', 'Nein'] }, 'same'],
    [motion, { title: 'Wall' }, 'title: lapse'],
    [motion, { text: 'x' }, 'wording: yesLapses'],
    [motion, { question: 'R' }, 'wording: yesLapses'],
    [motion, { papers: ['x'] }, 'papers: yesLapses'],
    [motion, { majority: 'statutes' }, 'terms: lapse'],
    [{ ...motion, title: 'Amend the statutes' }, { majority: 'statutes' }, 'same'],
    [motion, { answers: ['Mend', 'Wait'] }, 'answers: yesLapses'],
    [motion, { answers: ['Yes', 'No', 'Abstain'], roles: ['yes', 'no', 'abstain'] }, 'answers: yesLapses'],
    [motion, { kind: 'choice' }, 'answers: lapse'],
    [{ ...choice, answers: ['A', 'B', 'C'] }, { answers: ['B', 'A', 'C'] }, 'reordered'],
    [choice, { text: 'x' }, 'wording: lapse'],
    [choice, { answers: ['A', 'C'] }, 'answers: lapse'],
    [election(), { answers: ['A', 'C'] }, 'answers: stand'],
    [election(), { answers: ['C'] }, 'answers: lapse'],
    [election(), election({ seats: 2 }), 'answers: stand'],
    [election(), election({ method: 'limited' }), 'answers: lapse'],
    [election(), election({ by: 'shares' }), 'terms: lapse'],
    [election({ reopen: true }), { answers: ['A', 'Nobody'] }, 'same'],
    [election({ reopen: true }), { answers: ['C', 'B'] }, 'answers: stand'],
    [election({ method: 'borda' }), { answers: ['A', 'C'] }, 'answers: lapse'],
    [election({ method: 'borda' }), { answers: ['A'] }, 'answers: stand'],
  ],
)
