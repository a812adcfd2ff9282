import assert from 'node:assert/strict'
import { test } from 'node:test'
import { takeUp } from '../take-up.ts'
import { titleOf, wordsOfWhole } from './wording.ts'

const blank = { kind: 'motion', label: '1', state: 'planned', parent: null, text: '', mover: '', draft: null }
/** Each item's id is its place. All but the first stand under it, unless they name another parent. */
const agendaOf = (...items) =>
  items.map((item, n) => ({
    ...blank,
    id: n + 1,
    title: `Item ${n + 1}`,
    ...(n > 0 && { parent: 1 }),
    ...item,
  }))
const verdict = (word: string) => ({ voted: true, outcome: { verdict: word, names: [], whole: 'undecided' } })
const amendment = (original: string, text: string, more = {}) => ({
  kind: 'amendment',
  original,
  text,
  ...verdict('carried'),
  ...more,
})

for (const [title, items, words] of [
  [
    'an amendment replaces the clause whose passage it rewrites',
    [
      { original: 'Rent is 50. Due in May.', text: 'Rent is 45. Due in May.' },
      { text: 'Rent is 50.', ...verdict('carried') },
    ],
    'Rent is 45. Due in May.',
  ],
  [
    'so does a second amendment, of a part that the first had brought in',
    [
      { original: 'Rent is 50.', text: 'Rent is 40.' },
      { text: 'Rent is 45.' },
      amendment('Rent is 45.', 'Rent is 40.'),
    ],
    'Rent is 40.',
  ],
  [
    'an amended clause can still be struck after an amendment of the motion has taken it over',
    [
      { original: 'Rent is 50. Due in May.', text: 'Rent is 45. Due in June.' },
      { original: 'Rent is 50.', text: 'Rent is 45.', ...verdict('rejected') },
      amendment('Rent is 50. Due in May.', 'Rent is 45. Due in June.'),
    ],
    'Due in June.',
  ],
  [
    'and it can be amended again',
    [
      { original: 'Rent is 50. Due in May.', text: 'Rent is 45. Due in June.' },
      { original: 'Rent is 50.', text: 'Rent is 47.' },
      amendment('Rent is 45.', 'Rent is 47.', { parent: 2 }),
    ],
    'Rent is 47. Due in June.',
  ],
  [
    'words that were added to a clause stand once after such an amendment',
    [
      { original: 'We dig. We sow.', text: 'We dig. Ada helps. We plant.' },
      { original: 'We dig.', text: 'We dig. Ada helps.' },
    ],
    'We dig. Ada helps. We plant.',
  ],
  [
    'a motion without a text keeps its title beside its clauses',
    [{ title: 'That the hut be sold' }, { text: 'The roof gets the money.' }],
    'That the hut be sold\nThe roof gets the money.',
  ],
  [
    'a tied clause is left out',
    [{ text: 'We dig.' }, { text: 'Ada is paid.', ...verdict('tied') }],
    'We dig.',
  ],
  [
    'a struck title is not cut out of a sentence',
    [{ text: 'No Loan is repaid early.' }, { title: 'Loan', ...verdict('rejected') }],
    'No Loan is repaid early.',
  ],
  ...[
    ['rejected', 'We build a shower for all.'],
    ['carried', 'We build a shower and a sauna for all.'],
  ].map(
    ([result, left]) =>
      [
        `a part of a sentence that is ${result} is found in its place, although it is its own title`,
        [
          { text: 'We build a shower and a sauna for all.' },
          { title: 'and a sauna', text: 'and a sauna', ...verdict(result) },
        ],
        left,
      ] as const,
  ),
  [
    'a part that is struck from the end of a line leaves the next line apart',
    [{ text: 'a) a boat, a trailer,\nb) oars.' }, { text: 'a trailer,', ...verdict('rejected') }],
    'a) a boat,\nb) oars.',
  ],
  [
    'a struck clause is not cut out of a later amendment that brings its words back',
    [
      { original: 'We buy.', text: 'We buy. We borrow. We repay.' },
      { text: 'We borrow.', ...verdict('rejected') },
      amendment('We buy.', 'We buy. We borrow. We repay.'),
    ],
    'We buy. We borrow. We repay.',
  ],
] as const)
  test(title, () => {
    const agenda = agendaOf(...items)
    assert.equal(wordsOfWhole(agenda, agenda[0]), words)
  })

test('a title that is the first line of its motion follows an amendment', () => {
  const [motion] = agendaOf({ title: 'Pay 55', original: 'Pay 55\nRent is up.', text: 'Pay 50\nRent is up.' })
  assert.deepEqual([titleOf(motion), titleOf({ ...motion, title: 'Pay' })], ['Pay 50', 'Pay'])
})

const postponed = { state: 'postponed' }
const rival = (text: string, more = {}) => ({ text, relation: 'rival', ...more })
const undecided = { voted: true, outcome: { verdict: 'undecided', names: [] } }

for (const [title, items, open, expected] of [
  [
    'a clause that is amended and not confirmed is changed in its motion too',
    [
      { text: 'Rent is 50. Due in May.', ...postponed },
      { text: 'Rent is 50.', amended: true, unconfirmed: [3], ...postponed },
      amendment('Rent is 50.', 'Rent is 45.', { parent: 2 }),
    ],
    [1],
    ['motion: Rent is 45. Due in May.', 'clause: Rent is 45.'],
  ],
  [
    'an amendment that stands is put again, if the one before it was annulled',
    [
      { original: 'Ten.', text: 'Ten.', amended: true, unconfirmed: [2], ...postponed },
      amendment('Nine.', 'Nine, in May.'),
    ],
    [1],
    ['motion: Ten.', 'amendment: Nine, in May.'],
  ],
  [
    'the rivals of an undecided choice come with their heading',
    [{ kind: 'other', ...postponed }, rival('Sell.', undecided), rival('Mend.', undecided)],
    [1],
    ['other: ', 'rival: Sell.', 'rival: Mend.'],
  ],
  [
    'rivals that were postponed one by one stay rivals',
    [{ kind: 'other' }, rival('Sell.', postponed), rival('Mend.', postponed)],
    [2, 3],
    ['other: ', 'rival: Sell.', 'rival: Mend.'],
  ],
] as const)
  test(`at the next meeting, ${title}`, () => {
    const agenda = agendaOf(...items)
    const matters = open.map((id) => ({
      item: agenda[id - 1],
      agenda,
      matter: `1.${id}`,
      meetingTitle: 'May',
    }))
    const taken = takeUp([], matters, { tasksTitle: 'Tasks', before: null, firstId: 1 })
    assert.deepEqual(
      taken.map(({ kind, relation, text }) => `${relation ?? kind}: ${text}`),
      expected,
    )
  })
