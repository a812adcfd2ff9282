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
  vote,
} from '../../../../test/support/meeting-rows.ts'
import { like } from '../../../../test/support/rows.ts'
import { atDoor } from './door.ts'

const booth = { type: 'setbooth', key: 'B'.repeat(54) }
const secret = [come(5, 6), put({ mode: 'secret' })]
const dan = (fields) => ({
  door: { count: 1, people: [{ id: 4, name: 'Dan', way: null, isOnline: false, ...fields }] },
})
const ban = (meeting) => meeting.changeLinks({ banned: [4] })
const counted = [
  checkIn(5),
  put(),
  { type: 'papercount', poll: 1, votes: [] },
  { type: 'confirmcount', poll: 1, version: 1 },
]
const invite = (meeting) => {
  const { parts } = meeting.view.assembly
  parts.guests = {
    ...parts.guests,
    invited: [
      [20, 'Gus'],
      [21, 'Dana', true],
      [22, 'Ned', true],
    ],
  }
}
const lookUp = ({ meeting }) => ({
  door: atDoor(meeting.view, 'Dan'),
  byId: atDoor(meeting.view, [2, 20, 22]),
  all: atDoor(meeting.view, ''),
})

testMeetings(
  'the door checks in those who belong to the meeting',
  [proxyRules({ guests: true }), open],
  [
    [
      checkIn(4),
      {
        ...dan({ way: 'paper' }),
        lines: { checkedInOnPaper: { name: 'Dan', by: 'Ada' } },
        writes: [like({ parts: { hall: [{ member: 4, way: 'paper', by: 1 }] } })],
      },
    ],
    [checkIn(4), checkIn(4), { codes: [] }],
    [checkIn(4), checkIn(4, null), { ...dan({}), codes: ['checkedOut'] }],
    [
      checkIn(4),
      put(),
      checkIn(4, null, { wasMistake: true }),
      {
        lines: { checkInUndone: { name: 'Dan', by: 'Ada' } },
        writes: [
          like({ parts: like({ hall: [{ mistaken: 4, by: 1, beforeCountOf: 1 }, like({ poll: 1 })] }) }),
        ],
      },
    ],
    [checkIn(4, null, { wasMistake: true }), { codes: [] }],
    [checkIn(4, 'booth'), 'noBooth'],
    [booth, checkIn(4, 'booth'), { codes: ['checkedInAtBooth'] }],
    [booth, checkIn(2, 'booth'), 'onOwnDevice'],
    [checkIn(77), 'noMember'],
    [come(10), checkIn(10), 'cannotCheckIn'],
    [come(10), proxy(4, 10), checkIn(10), { all: like({ count: 10 }) }],
    [ban, checkIn(4), 'cannotCheckIn'],
    [checkIn(4), ban, dan({})],
    [checkIn(4), { type: 'finish' }, checkIn(4, null, { wasMistake: true }), 'alreadyFinished'],
    [
      invite,
      checkIn(20),
      {
        door: like({
          unlisted: [{ id: 21, name: 'Dana' }],
          guests: [{ id: 20, name: 'Gus', isPresent: true }],
        }),
        byId: like({ count: 1, unlisted: [{ id: 22, name: 'Ned' }] }),
        all: like({ count: 9, unlisted: undefined }),
      },
    ],
  ],
  lookUp,
)

testMeetings(
  'the door is told if the running vote keeps somebody’s former way',
  open,
  [
    [checkIn(4), put(), dan({ way: 'paper' })],
    [checkIn(4), put(), checkIn(4, 'device'), dan({ way: 'device', thisVote: 'paper' })],
    [come(4), put(), vote(4, 0), checkIn(4), dan({ way: 'paper', isOnline: true, thisVote: 'device' })],
    [counted, checkIn(4), dan({ way: 'paper', thisVote: 'device' })],
    [counted, checkIn(4, 'device'), dan({ way: 'device' })],
    [counted, checkIn(4), checkIn(6), checkIn(4, 'device'), { poll: like({ hall: like({ late: [6] }) }) }],
  ],
  lookUp,
)

const onPaper = (inHall) => ({ poll: like({ ledger: like({ inHall }) }) })
testMeetings(
  'too few vote on paper in a secret vote only if they agree',
  [],
  [
    [open, secret, checkIn(4), { answer: 'fewOnPaperNow', ...dan({ isFew: true }) }],
    [open, come(4), secret, checkIn(4), 'fewOnPaperNow'],
    [open, secret, checkIn(4, 'device'), 'done'],
    [
      open,
      secret,
      checkIn(4, 'paper', { fewAgree: true }),
      {
        ...onPaper(1),
        ...dan({ way: 'paper' }),
        lines: like({ fewAgreed: { number: 1, by: 'Ada', people: ['Dan'] } }),
      },
    ],
    [open, appoint(2, 'usher'), secret, checkIn(4, 'paper', { fewAgree: true, as: 2 }), 'fewOnPaperNow'],
    [rules({ latecomersVote: false }), open, secret, checkIn(4), onPaper(0)],
    [open, come(5, 6), put({ mode: 'secret', barred: [4] }), checkIn(4), onPaper(0)],
    [open, checkIn(4), secret, 'fewOnPaper'],
    [open, checkIn(4), come(5, 6), put({ mode: 'secret', fewAgree: true }), onPaper(1)],
    [open, checkIn(5), secret, 'tooFewOnline'],
    [open, put({ manner: 'paper' }), 'fewOnPaper'],
    [
      open,
      come(10),
      { type: 'roll', user: 10, entitled: true, reason: 'Paid' },
      [4, 7, 8, 9, 10].map((user) => checkIn(user)),
      secret,
      onPaper(5),
    ],
  ],
  lookUp,
)
