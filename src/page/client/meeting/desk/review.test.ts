import {
  amendment,
  byChair,
  carried,
  inAssembly,
  item,
  motion,
  standing,
  stateOf,
  subMotion,
} from '../../../../../test/support/page-state.ts'
import { like, testRows } from '../../../../../test/support/rows.ts'
import { blankTerms } from '../../forms/terms/terms.ts'
import { isAdvanceTold, reviewed, reviewOf } from './review.ts'

const usual = { ...blankTerms(), question: 'Pay?', item: 1, purpose: 'motion' }
const review = (terms, more = {}, chosen = {}) =>
  reviewed(stateOf([motion()], more), { terms: { ...usual, ...terms }, asksEach: true, ...chosen })
const choice = { kind: 'choice', answers: ['A', 'B'] }
const electing = (answers: string[], election = {}) => ({
  kind: 'election',
  answers,
  election: { method: 'limited', seats: 2, ...election },
})
const four = ['Ann', 'Bo', 'Cy', 'Di']
const onPaper = (people: number) => ({
  hall: { hall: { onPaper: people, ...(people < 5 && { few: four.slice(0, people) }) } },
})

testRows('the words and the purpose that are put', (...row) => review(...row).terms, [
  [
    {},
    like({
      text: 'Pay 120 in May',
      question: 'Pay?',
      purpose: 'motion',
      isWorded: undefined,
      hallTotals: undefined,
    }),
  ],
  [{}, { agenda: [motion({ kind: 'other', mover: 'Bo' })] }, like({ text: 'Pay 120 in May' })],
  [{}, { agenda: [motion({ kind: 'other', mover: '' })] }, like({ text: undefined })],
  [{ text: ' Pay 90 ' }, like({ text: 'Pay 90' })],
  [{ correction: ' June ' }, like({ text: 'Pay 120 in May\nJune', question: 'Pay?, with a correction' })],
  [{ correction: 'June', repeats: 7 }, like({ question: 'Pay?' })],
  [{ purpose: 'side', text: 'Pay 90' }, like({ text: undefined, purpose: 'side' })],
  [{}, { agenda: [motion({ original: 'Pay 90' })] }, like({ isWorded: true })],
  [
    {},
    { agenda: [motion(), subMotion(2, 'clause', carried)] },
    like({ isWorded: true, text: 'Pay 120 in May\nText 2' }),
  ],
  [{ item: 2 }, { agenda: [motion(), amendment(2, 'Pay 90')] }, like({ isWorded: undefined })],
  [{ items: [2] }, { agenda: [item(1), subMotion(2, 'independent')] }, like({ text: '2 Title 2: Text 2' })],
  [choice, {}, { wordings: { A: ' Pay 90 ' } }, like({ wordings: ['Pay 90', ''], purpose: 'choice' })],
  [{ ...choice, purpose: 'choice' }, like({ wordings: undefined, purpose: 'motion', text: undefined })],
  [{ kind: 'plain' }, {}, { wordings: { Yes: 'Pay 90' } }, like({ purpose: undefined, wordings: undefined })],
  [electing(['Bo']), like({ purpose: undefined })],
  [{ class: { name: ' ', members: [1] } }, like({ class: { name: 'chosen members', members: [1] } })],
  [{ class: { name: 'Owners', members: [1] } }, like({ class: like({ name: 'Owners' }) })],
  [{}, onPaper(1), like({ hallTotals: true })],
  [{ hallTotals: false }, onPaper(1), like({ hallTotals: false })],
])

const silent = { name: 'Al', stands: false }
const candidates = [...standing('Ed', 'Di', 'Cy'), silent, { name: 'Bo', stands: true, accepts: false }]
const nominated = { agenda: [item(1, { kind: 'election', candidates, outcome: { names: ['Cy'] } })] }
const putting = (terms: object, more = {}) => like({ terms: like(terms), ...more })
const limited = { method: 'limited', seats: 2 }

testRows('the names and the ballot of an election', review, [
  [
    electing(['Di', 'Bo', 'Cy']),
    putting({ answers: ['Bo', 'Cy', 'Di'], election: limited }, { uncontested: 0, silent: [] }),
  ],
  [electing(['Jo']), nominated, putting({ answers: ['Di', 'Ed'] }, { silent: [silent] })],
  [{ ...electing(['Jo', 'Bo']), repeats: 7 }, nominated, putting({ answers: ['Jo', 'Bo'] })],
  [
    electing(['Bo']),
    putting({ election: { method: 'each', seats: 1 } }, { isUnopposed: true, unfilled: 1, uncontested: 1 }),
  ],
  [electing(['Bo', 'Cy']), {}, { asksEach: false }, putting({ election: limited })],
  [electing(['Bo'], { method: 'each' }), like({ isUnopposed: false })],
  [electing(['Bo'], { reopen: true }), putting({ answers: ['Bo', 'Re-open nominations'] })],
  [electing([], { reopen: true }), putting({ answers: [] }, { fault: like({ type: 'answers' }) })],
  [
    electing(['Bo', 'Cy']),
    {},
    { together: 'bloc' },
    putting(
      { kind: 'motion', bloc: ['Bo', 'Cy'], manner: undefined, majority: null },
      { isUnopposed: false },
    ),
  ],
  [electing(['Bo']), {}, { together: 'bloc' }, like({ together: undefined })],
  [
    electing(['Bo']),
    {},
    { together: 'acclamation' },
    putting({ bloc: ['Bo'], manner: 'assent', mode: 'named' }),
  ],
  [
    electing(['Bo'], { leastCast: { persons: 3 } }),
    {},
    { together: 'acclamation' },
    like({ together: undefined }),
  ],
  [
    electing(['Bo', 'Cy'], { by: 'heads' }),
    inAssembly({ rules: { majorities: { ordinary: { ...byChair, by: 'shares' } } } }),
    { together: 'bloc' },
    putting({ majority: like({ by: 'heads' }) }),
  ],
])

const needingTen = { majority: { ...byChair, quorum: { persons: 10 } } }
const ofClass = { class: { name: 'Owners', members: [1] } }
const refused = { refusals: [{ code: 'noQuorum', values: { here: 1, needed: 2 } }, {}] }

testRows('too few are here for the question', (...row) => review(...row).short, [
  [needingTen, inAssembly({ represented: 2, advance: 1 }), { here: 9, needed: 10 }],
  [needingTen, inAssembly({ represented: 4, presentAlone: true }), { here: 6, needed: 10 }],
  [needingTen, inAssembly({ represented: 4 }), null],
  [{ kind: 'plain' }, inAssembly({ quorate: false }), null],
  [ofClass, inAssembly({ quorate: false }), null],
  [ofClass, { refusals: [{ code: 'noQuorumShares' }] }, { here: 0, needed: 0 }],
  [{ kind: undefined }, inAssembly({ quorate: false }), null],
  [ofClass, refused, { here: 1, needed: 2 }],
  [ofClass, { refusals: [{ code: 'noItem' }] }, null],
  [{}, refused, null],
])

const secret = { mode: 'secret' }
const sealed = { ...secret, seal: 'key' }

testRows('what the chair should know first', review, [
  [secret, onPaper(4), putting({ fewAgree: undefined }, { few: { names: four }, lacksDevices: true })],
  [secret, onPaper(4), { fewAgree: true }, putting({ fewAgree: true })],
  [secret, onPaper(5), { fewAgree: true }, putting({ fewAgree: undefined }, { few: null })],
  [secret, refused, like({ few: null, lacksDevices: false, lacksTeller: false })],
  [secret, { refusals: [{ code: 'fewOnPaper' }] }, like({ few: {} })],
  [{ seal: 'key' }, onPaper(4), like({ few: null, lacksDevices: false, lacksTeller: false })],
  [{ manner: 'paper' }, inAssembly({ present: 4 }), like({ few: {} })],
  [{ manner: 'hands' }, inAssembly({ present: 4 }), like({ few: null })],
  [
    sealed,
    {
      offices: [
        { role: 'teller', user: 2 },
        { role: 'usher', user: 1 },
      ],
    },
    like({ lacksTeller: true }),
  ],
  [
    sealed,
    {
      offices: [
        { role: 'teller', user: 2 },
        { role: 'teller', user: 1 },
      ],
    },
    like({ lacksTeller: false }),
  ],
  [{}, { agenda: [motion(), amendment(2, 'A')] }, like({ amendments: [like({ id: 2 })] })],
  [{}, { agenda: [motion(carried), amendment(2, 'A')] }, like({ amendments: [] })],
])

testRows(
  'a warning about votes in advance holds only for the same question',
  (code, changed) =>
    isAdvanceTold({ refusals: [{}, { code, command: { type: 'newpoll', ...usual, ...changed } }] }, usual),
  [
    ['advanceChanged', { minutes: 9, answers: usual.answers.toReversed() }, true],
    ['advanceChanged', { text: 'Pay 90' }, false],
    ['advanceChanged', { type: 'item' }, false],
    ['noQuorum', {}, false],
  ],
)

const asElection = { kind: 'election', answers: ['Bo'], roles: null, election: { method: 'each', seats: 1 } }

testRows('a question that was put goes back into the form', reviewOf, [
  [{ majority: 'statutes', isMajorityChosen: true }, like({ majority: 'statutes' })],
  [{ majority: 'statutes', isMajorityChosen: false }, like({ majority: undefined })],
  [{ text: 'Pay' }, { terms: { text: 'Pay' }, majority: undefined }],
  [
    { ...choice, wordings: ['Pay'] },
    { terms: choice, majority: undefined, wordings: { A: 'Pay', B: '' } },
  ],
  [
    { text: 'Pay\nJune', correction: 'June' },
    { terms: { text: 'Pay', correction: 'June' }, majority: undefined },
  ],
  [
    { bloc: ['Bo'], manner: 'assent' },
    { terms: asElection, together: 'acclamation' },
  ],
  [
    { bloc: ['Bo'], manner: 'hands' },
    { terms: { ...asElection, manner: 'hands' }, together: 'bloc' },
  ],
])
