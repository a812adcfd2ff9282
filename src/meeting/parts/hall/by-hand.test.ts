import {
  checkIn,
  come,
  open,
  proxy,
  put,
  restart,
  rules,
  testMeetings,
  vote,
} from '../../../../test/support/meeting-rows.ts'

const byHand = (user, more?) => ({ type: 'byhand', poll: 1, user, ...more })
const undo = (user) => byHand(user, { undo: true })
const sleep = (user) => (meeting) => meeting.go(user, 'lost')
const timeUp = (meeting) => meeting.wait(6 * 60_000)
const counted = [
  { type: 'papercount', poll: 1, votes: [] },
  { type: 'confirmcount', poll: 1, version: 1 },
]
const start = put()

testMeetings(
  'a missing member is switched to a hand with their proxies, and back',
  [rules({ latecomersVote: true }), proxy(7, 2), open],
  [
    [start, byHand(2), { hands: [2, 7], way: 'paper' }],
    [start, sleep(2), byHand(2), { hands: [2, 7] }],
    [sleep(2), start, byHand(2), { hands: [2, 7] }],
    [start, vote(2, 0), byHand(2), { hands: [7] }],
    [start, byHand(2), vote(2, 0), 'votesInHall'],
    [start, byHand(2), restart, undo(2), vote(2, 0), vote(2, 0, 7), { hands: [], way: null }],
    [checkIn(2, 'device'), start, byHand(2), undo(2), { hands: [], way: 'device' }],
    [sleep(2), start, vote(1, 0), vote(3, 0), byHand(2), undo(2), come(2), vote(2, 0), 'done'],
    [start, byHand(2), byHand(2), 'cannotSwitch'],
    [start, vote(3, 0), byHand(3), 'cannotSwitch'],
    [start, byHand(7), 'cannotSwitch'],
    [start, byHand(8), 'cannotSwitch'],
    [checkIn(2), start, undo(2), 'cannotSwitch'],
    [start, byHand(2), counted, byHand(3), 'cannotSwitch'],
    [start, byHand(2), counted, undo(2), 'cannotSwitch'],
    [start, byHand(2), timeUp, byHand(3), 'cannotSwitch'],
    [come(4, 5), put({ mode: 'secret' }), byHand(2), 'cannotSwitch'],
    [start, byHand(2, { poll: 2 }), 'otherPoll'],
    [start, byHand(2, { as: 3 }), 'notPermitted'],
  ],
  ({ meeting }) => ({
    hands: meeting
      .told('admins', 'papercount')
      ?.voters.map(({ member }) => member)
      .sort((one, other) => one - other),
    way: meeting.view.assembly.parts.hall.get(2) ?? null,
  }),
)
