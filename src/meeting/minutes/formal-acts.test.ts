import { testRows } from '../../../test/support/rows.ts'
import { placeFormalActs } from './formal-acts.ts'
import { withoutUnusedTerms } from './unused-terms.ts'

const minute = 60_000
const items = [1, 2].map((id) => ({ id, label: String(id) }))
const line = (code: string, item: string | null, minutes: number) => ({ code, item, at: minutes * minute })
const milestones = [line('itemBegun', '1', 10), line('itemLeft', '1', 20), line('itemBegun', '2', 30)]
const polls = [{ id: 5, opened: 40 * minute, ended: 42 * minute }]
const place = (course, facts = {}) =>
  placeFormalActs(
    { opened: 0, milestones, polls, terms: [], ...course },
    { items, isClosing: false, ...facts },
  )

testRows(
  'a term has the item under which it began, and is unused if it was short and nothing happened',
  (from, to, isQuiet = true, facts = {}) =>
    place({ terms: [{ term: {}, from: from * minute, to: to && to * minute, isQuiet }] }, facts).offices[0],
  [
    [5, null, {}],
    [15, null, { during: { item: 1 } }],
    [25, null, {}],
    [45, null, { during: { item: 2, afterPoll: 5 } }],
    [45, null, true, { typedUp: {} }, {}],
    [1, 2, { isUnused: true }],
    [-600, 2, { isUnused: true }],
    [1, 2, false, {}],
    [1, 7, {}],
    [40.5, 41, { during: { item: 2, afterPoll: 5 } }],
  ],
)

testRows(
  'the close is under the item that the finish itself closes',
  (later, isClosing) =>
    place({ milestones: [...milestones, ...later] }, { isClosing }).finishedDuring || null,
  [
    [[], true, { item: 2, afterPoll: 5 }],
    [[line('itemClosed', '2', 49)], true, null],
    [[], false, null],
  ],
)

testRows(
  'the statement of due convening stands under no item that was dropped, or that is printed before a later one',
  (later, state = 'done') =>
    place(
      { milestones: [...milestones, ...later, line('convened', null, 50)] },
      { items: items.map((item) => ({ ...item, state })) },
    ).convenedDuring?.item ?? null,
  [
    [[], 2],
    [[], 'withdrawn', null],
    [[], 'postponed', null],
    [[line('itemBegun', '1', 45)], null],
    [[line('itemBegun', '1', 45), line('itemBegun', '2', 46)], 2],
  ],
)

const at = (minutes: number) => `2027-03-28T19:0${minutes}:00+00:00`
const term = (name: string, from: number, to: number | null, more = {}) => ({
  name,
  role: 'chair',
  from: at(from),
  to: to && at(to),
  ...more,
})

testRows(
  'the short minutes have neither a chair by a slip, nor the break that it made in another’s term',
  (offices) => withoutUnusedTerms({ offices, chairs: ['Ada', 'Bo'], polls: [] }),
  [
    [
      [term('Ada', 0, 1), term('Bo', 1, 2, { isUnused: true }), term('Ada', 2, null)],
      { offices: [term('Ada', 0, null)], chairs: ['Ada'], polls: [] },
    ],
    [[term('Bo', 1, 2, { isUnused: true })], { offices: [], chairs: ['Ada'], polls: [] }],
  ],
)
