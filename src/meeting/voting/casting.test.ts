import {
  checkIn,
  come,
  open,
  proxy,
  put,
  restart,
  testMeetings,
  vote,
} from '../../../test/support/meeting-rows.ts'
import { like } from '../../../test/support/rows.ts'
import { rightTo } from './right.ts'

const lose = (member) => (meeting) => meeting.go(member, 'lost')
const leave = (member) => (meeting) => meeting.go(member, 'left')
const strike = { type: 'roll', user: 4, entitled: false, reason: 'Left' }

testMeetings(
  'Dan’s vote is cast once, by him or by Bob, who holds his proxy',
  [proxy(4, 2), open],
  [
    [put(), { right: { state: 'open', voter: 2, by: null } }],
    [put(), vote(2, 0, 4), restart, { right: { state: 'cast', voter: 2, by: 2 } }],
    [put(), vote(3, 0, 4), 'notHeld'],
    [put(), vote(2, 0, 4), vote(3, 0, 4), 'notHeld'],
    [put(), vote(2, 0, 4), come(4), vote(4, 0), 'castAlready'],
    [put(), come(4), vote(4, 0), leave(4), vote(2, 0, 4), 'castAlready'],
    [put(), vote(2, 0, 4), come(4), checkIn(4), vote(4, 0), 'castAlready'],
    [put(), come(4), vote(2, 0, 4), 'notHeld'],
    [put({ barred: [2] }), vote(2, 0, 4), { answer: 'mayNotVote', right: like({ state: 'none' }) }],
    [put({ barred: [4] }), vote(2, 0, 4), 'mayNotVote'],
    [strike, come(4), put(), { right: like({ state: 'none' }) }],
    [put({ manner: 'hands' }), vote(2, 0, 4), 'votesInHall'],
    [put(), lose(2), { right: like({ state: 'cutOff' }) }],
    [put(), leave(2), { right: like({ state: 'absent' }) }],
    [come(4), put({ barred: [2] }), leave(4), lose(2), { right: like({ state: 'absent' }) }],
    [come(4), put(), leave(2), lose(4), { right: like({ state: 'cutOff' }) }],
    [put(), checkIn(2), { right: { state: 'hall', voter: 2, by: 2 } }],
    [come(4), put(), lose(4), restart, checkIn(2), { right: like({ state: 'open' }) }],
    [come(4), put(), leave(4), checkIn(2), { right: like({ state: 'hall' }) }],
    [proxy(5, 2), put(), vote(2, 0, 5), proxy(5, null), vote(2, 0, 4), 'done'],
    [proxy(5, 2), put(), vote(2, 0, 5), proxy(5, null), proxy(6, 2), 'tooManyProxies'],
    [proxy(5, 2), proxy(6, 2, { waiver: 'Ill' }), put(), vote(2, 0, 6), vote(2, 0, 5), vote(2, 0, 4), 'done'],
  ],
  ({ meeting, poll }) => ({ right: rightTo(meeting.view, poll, 4) }),
)
