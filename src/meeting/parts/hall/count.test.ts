import {
  appoint,
  checkIn,
  come,
  open,
  proxy,
  proxyRules,
  put,
  rules,
  testMeetings,
} from '../../../../test/support/meeting-rows.ts'
import { like } from '../../../../test/support/rows.ts'

const enter = (count) => ({ type: 'papercount', poll: 1, ...count })
const hands = (yes, more?) => enter({ totals: { papers: yes, tally: [yes, 0, 0] }, ...more })
const names = (...members) => enter({ votes: members.map((member) => ({ member, answer: 0 })) })
const confirm = (as = 1, version = 1) => ({ type: 'confirmcount', as, poll: 1, version })
const undo = (user) => checkIn(user, null, { wasMistake: true })
const timeUp = (meeting) => meeting.wait(6 * 60_000)
const ranked = { kind: 'election', answers: ['A', 'B'], election: { method: 'scottish', seats: 1 } }
const start = [appoint(2, 'teller'), open, checkIn(4), checkIn(5)]
const hall = (fields) => ({ poll: like({ hall: like(fields) }) })

testMeetings('the tellers enter only what the voters in the hall can have cast', start, [
  [hands(1), 'noPoll'],
  [put(), hands(1, { poll: 2 }), 'otherPoll'],
  [put(), hands(1), 'invalid'],
  [put(), names(4, 3), 'notOnPaper'],
  [put(), names(4, 4), 'notOnPaper'],
  [put(), names(9), 'notOnPaper'],
  [put(), { ...names(4), as: 3 }, 'notPermitted'],
  [put(), { ...names(4), invalid: 1 }, 'invalid'],
  [put(), { ...names(4), rankings: [] }, 'invalid'],
  [put(), enter({ votes: [{ member: 4, answer: 3 }] }), 'invalid'],
  [put(), names(4, 5), names(5), hall({ omitted: [4], entered: { member: 1, name: 'Ada', version: 2 } })],
  [put(), names(4), names(5), names(4, 5), hall({ omitted: undefined })],
  [put(ranked), enter({ votes: [{ member: 4, answer: [1, 1] }] }), 'equalRanks'],
  [
    put(ranked),
    enter({ votes: [{ member: 4, answer: [1, 2] }], invalid: 1 }),
    hall({ count: like({ invalid: 1 }) }),
  ],
  [put({ hallTotals: true }), hands(3), 'tooManyPapers'],
  [put({ hallTotals: true }), timeUp, undo(5), hands(2), 'tooManyPapers'],
  [put({ hallTotals: true }), timeUp, undo(5), hands(1), 'done'],
  [put({ hallTotals: true }), timeUp, undo(5), names(5), 'notOnPaper'],
  [put({ hallTotals: true }), hands(1, { invalid: 1 }), 'invalid'],
  [put({ manner: 'hands' }), hands(1, { invalid: 1 }), 'invalid'],
  [put({ manner: 'paper' }), hands(4, { invalid: 2 }), 'tooManyPapers'],
  [
    put({ manner: 'paper' }),
    hands(4, { invalid: 1 }),
    confirm(),
    { result: like({ tally: [4, 0, 0], invalid: 1 }) },
  ],
  [
    put({ ...ranked, manner: 'paper' }),
    enter({ rankings: [[2, 1]] }),
    confirm(),
    { result: like({ outcome: like({ hall: like({ rankings: [[2, 1]] }) }) }) },
  ],
  [put({ manner: 'assent' }), hands(1), 'nothingToCount'],
  [put({ barred: [4, 5] }), names(), 'nothingToCount'],
  [put(), names(4, 5), undo(5), hall({ count: { votes: [{ member: 4, answer: 0 }] }, outdated: 1 })],
])

testMeetings(
  'a count is confirmed as it was seen, by a second person or by the chair',
  [],
  [
    [start, put(), confirm(), 'nothingEntered'],
    [start, put(), names(4), names(5), confirm(), 'countChanged'],
    [start, put(), names(4), checkIn(6), confirm(), 'moreOnPaper'],
    [start, put(), names(4), checkIn(6), names(6), confirm(1, 2), 'done'],
    [start, put(), { ...names(4), as: 2 }, confirm(2), 'ownCount'],
    [rules({ countedByTwo: true }), start, put(), names(4), confirm(), 'countedByTwo'],
    [
      rules({ countedByTwo: true }),
      start,
      put({ mode: 'hidden' }),
      names(4),
      confirm(2),
      {
        lines: {
          onPaper: { number: 1, people: ['Dan', 'Member 5'] },
          hallCounted: { number: 1, papers: 1, voters: 2, name: 'Ada', by: 'Bob' },
        },
      },
    ],
    [
      start,
      proxy(6, 4),
      put(),
      names(4, 6),
      confirm(),
      {
        writes: [
          like({
            votes: {
              poll: 1,
              cast: [
                { member: 4, answer: 0 },
                { member: 6, answer: 0, by: 4 },
              ],
            },
          }),
        ],
      },
    ],
    [start, put(), names(4), confirm(), names(5), 'countConfirmed'],
  ],
)

const assent = (more?) => put({ manner: 'assent', ...more })
const object = (as) => ({ type: 'object', as, poll: 1 })
testMeetings(
  'one voter’s objection stops an adoption by assent',
  [proxyRules({ guests: true }), come(10), start],
  [
    [
      assent(),
      { type: 'adopt', poll: 1 },
      { result: like({ outcome: like({ carried: true, assent: true }) }) },
    ],
    [
      assent(),
      object(2),
      {
        result: like({ ending: 'aborted' }),
        lines: { objected: { name: 'Bob', number: 1 }, pollAborted: {} },
      },
    ],
    [proxy(6, 2), assent(), object(10), 'mayNotVote'],
    [proxy(6, 2), proxy(7, 10), assent(), object(10), 'done'],
    [proxy(7, 10), assent({ barred: [7] }), object(10), 'mayNotVote'],
    [proxy(4, 2), assent({ barred: [2] }), object(2), 'mayNotVote'],
    [put(), object(2), 'notByAssent'],
  ],
)
