import {
  checkIn,
  come,
  goTo,
  hold,
  motion,
  open,
  proxy,
  proxyRules,
  put,
  restart,
  rules,
  testMeetings,
  vote,
} from '../../../../test/support/meeting-rows.ts'
import { like } from '../../../../test/support/rows.ts'
import { asleepIn } from '../../assembly/asleep.ts'

const [adjourn, resume] = [{ type: 'adjourn' }, { type: 'resume' }]
const aBreak = [adjourn, resume]
const back = (as) => ({ type: 'back', as })
const opens = (member) => (meeting) => meeting.come(member, 'opened')
const reconnects = (member) => (meeting) => meeting.come(member, 'reconnected')
const sleeps = (member) => (meeting) => meeting.go(member, 'lost')
const hours = (n) => (meeting) => meeting.wait(n * 3_600_000)
const inHall = (...members) => members.map((member) => checkIn(member, 'device'))
const revoking = proxyRules({ presence: 'revokes' })
const bothVote = [vote(1, 0), vote(2, 0)]

function observe({ meeting, poll }) {
  const { census, standings, mandates, parts } = meeting.view.assembly
  return {
    present: Array.from(standings.present).sort((one, other) => one - other),
    represented: Array.from(standings.represented),
    proxies: Array.from(mandates.keys()),
    quorate: census.quorate,
    isRunning: poll !== null,
    named: asleepIn(meeting.view, []).lost?.people.map(({ id }) => id),
    toEve: meeting.told(3, 'sitting'),
    evesVotes: meeting.told(3, 'votes')?.votes.length,
    toScreens: meeting.told('screens', 'sitting'),
    silence: meeting.told('admins', 'silence'),
    highest: parts.sittings.attendance?.present,
    speech: parts.floor.speech,
    atDoor: meeting.look().door.people.flatMap(({ id, way }) => (way ? id : [])),
  }
}

testMeetings(
  'a meeting is adjourned between votes, and nothing is put until it is resumed',
  [],
  [
    [adjourn, 'notOpen'],
    [open, { ...adjourn, as: 2 }, 'notPermitted'],
    [open, put(), adjourn, 'pollUnderWay'],
    [open, hold({}, 0, 1, 2), adjourn, 'tieFirst'],
    [open, resume, 'notAdjourned'],
    [open, adjourn, adjourn, 'adjourned'],
    [open, adjourn, put(), 'adjourned'],
    [open, adjourn, put({ declared: { result: 'carried' } }), 'adjourned'],
    [open, adjourn, restart, put(), 'adjourned'],
    [open, adjourn, { type: 'census' }, 'adjourned'],
    [open, aBreak, { type: 'unopen' }, 'openingStands'],
    [open, adjourn, { type: 'finish' }, 'done'],
    [open, adjourn, { codes: ['adjourned'], toScreens: { isAdjourned: true } }],
    [open, aBreak, put(), { isRunning: true, toScreens: { isAdjourned: false } }],
    [open, { type: 'call', user: 2 }, adjourn, { speech: null }],
  ],
  observe,
)

testMeetings(
  'attendance starts anew, and proxies stay',
  [],
  [
    [open, inHall(4, 5), aBreak, { present: [1, 2, 3] }],
    [open, inHall(4, 5), adjourn, inHall(5), resume, { present: [1, 2, 3, 5], highest: 4 }],
    [open, aBreak, inHall(4, 5), checkIn(5, null), { highest: 5 }],
    [open, aBreak, inHall(4, 5), aBreak, { highest: 3 }],
    // A check-in of the break grows old, unless it is renewed.
    [open, adjourn, inHall(4), hours(5), restart, inHall(5), hours(2), resume, { present: [1, 2, 3, 5] }],
    [open, adjourn, inHall(4), hours(5), inHall(4), hours(2), resume, { present: [1, 2, 3, 4] }],
    [open, adjourn, inHall(4), resume, adjourn, hours(7), inHall(4), resume, { present: [1, 2, 3, 4] }],
    [open, proxy(4, 2), aBreak, { represented: [4] }],
    [revoking, open, proxy(4, 2), adjourn, come(4), { proxies: [4] }],
    [revoking, open, proxy(4, 2), adjourn, opens(4), resume, reconnects(4), { represented: [4] }],
    [revoking, open, proxy(4, 2), adjourn, opens(4), resume, back(4), { proxies: [] }],
    [revoking, open, proxy(4, 2), adjourn, opens(4), resume, opens(4), { proxies: [] }],
    [revoking, open, proxy(4, 2), adjourn, opens(4), inHall(4), { proxies: [] }],
  ],
  observe,
)

testMeetings(
  'a page that has stayed open makes no quorum until its member is back, but votes wait for it',
  [opens(1), opens(3), open],
  [
    [adjourn, { present: [2], toEve: { isAdjourned: true } }],
    [adjourn, back(3), 'adjourned'],
    [aBreak, { present: [1, 2], named: [3], toEve: { isAdjourned: false, isAsked: true } }],
    [adjourn, restart, resume, { present: [1, 2], named: [3] }],
    [aBreak, back(3), { present: [1, 2, 3], named: undefined, toEve: { isAdjourned: false } }],
    [aBreak, inHall(3), { present: [1, 2, 3], named: undefined, toEve: { isAdjourned: false } }],
    [aBreak, opens(3), { present: [1, 2, 3] }],
    [aBreak, come(3), { present: [1, 2, 3] }],
    [adjourn, opens(3), resume, { present: [1, 2] }],
    [aBreak, sleeps(3), reconnects(3), { present: [1, 2], toEve: like({ isAsked: true }) }],
    [sleeps(3), aBreak, reconnects(3), { present: [1, 2] }],
    [aBreak, back(3), sleeps(3), reconnects(3), { present: [1, 2, 3] }],
    [proxy(4, 3), aBreak, { represented: [] }],
    [proxy(3, 2), aBreak, { represented: [3] }],
    [proxy(3, 2), aBreak, put(), { evesVotes: 0 }],
    [proxy(3, 2), aBreak, put(), vote(3, 0), 'mayNotVote'],
    [proxy(3, 2), aBreak, put(), back(3), { evesVotes: 1 }],
    [proxy(3, 2), aBreak, put(), inHall(3), { evesVotes: 1 }],
    [aBreak, put(), bothVote, { isRunning: true }],
    [aBreak, put(), vote(3, 0), 'mayNotVote'],
    [proxy(4, 3), aBreak, put(), back(3), { evesVotes: 2 }],
    [aBreak, put(), bothVote, back(3), vote(3, 1), { result: like({ tally: [2, 1, 0] }) }],
    [aBreak, { type: 'gone', gone: [3] }, { named: undefined, toEve: like({ isAsked: true }) }],
    [aBreak, { type: 'gone', gone: [3] }, put(), bothVote, { isRunning: false }],
    [aBreak, { type: 'gone', gone: [3] }, sleeps(3), put(), bothVote, { isRunning: false }],
  ],
  observe,
)

const night = [adjourn, hours(6), resume]
const forgotten = { type: 'wasadjourned', yes: true }

testMeetings(
  'a phone of the morning is awaited although its member’s proxy was checked in the day before',
  [revoking, opens(1), open, proxy(3, 4), inHall(4)],
  [[hours(12), opens(3), sleeps(3), forgotten, put(), bothVote, { isRunning: true }]],
  observe,
)

testMeetings(
  'after a long break, votes wait only for phones that were locked just before its end',
  [opens(1), opens(3), open],
  [
    [sleeps(3), aBreak, { present: [1, 2], named: [3] }],
    [adjourn, sleeps(3), hours(5.99), resume, put(), bothVote, { isRunning: true }],
    [adjourn, sleeps(3), restart, resume, put(), bothVote, { isRunning: true }],
    [
      [adjourn, sleeps(3), resume, put(), bothVote, reconnects(3), back(3), vote(3, 1)],
      { result: like({ tally: [2, 1, 0] }) },
    ],
    [sleeps(3), { type: 'gone', gone: [3] }, aBreak, put(), bothVote, { isRunning: false }],
    [adjourn, sleeps(3), hours(6), resume, put(), bothVote, { isRunning: false }],
    [sleeps(3), night, aBreak, put(), bothVote, { isRunning: false }],
    [adjourn, hours(9), opens(3), sleeps(3), hours(0.05), resume, put(), bothVote, { isRunning: true }],
    [adjourn, hours(9), opens(3), sleeps(3), restart, resume, put(), bothVote, { isRunning: true }],
    [sleeps(3), hours(12), forgotten, put(), bothVote, { isRunning: false }],
    [sleeps(3), hours(12), reconnects(3), sleeps(3), forgotten, put(), bothVote, { isRunning: true }],
  ],
  observe,
)

const lasting = rules({ quorum: { at: 'opening', need: [1, 2], atLeast: true, represented: true } })

testMeetings(
  'a lasting quorum outlasts a break of under six hours',
  [lasting, inHall(4, 5), open],
  [
    [adjourn, hours(5.99), resume, put(), 'done'],
    [adjourn, hours(6), { codes: ['quorumLapsed'], quorate: false }],
    [adjourn, hours(3), restart, hours(3), resume, put(), 'noQuorum'],
    [night, put(), 'noQuorum'],
    [night, hours(1), inHall(4, 5), hours(0.1), checkIn(5, null), put(), 'done'],
    [adjourn, hours(7), inHall(4, 5), hours(1), checkIn(5, null), resume, put(), 'noQuorum'],
  ],
  observe,
)

const yes = (more?) => ({ type: 'wasadjourned', yes: true, ...more })
const no = { type: 'wasadjourned', yes: false }

testMeetings(
  'after six silent hours, nothing is decided until the chair has said what happened',
  [lasting, motion('row'), opens(3), inHall(4, 5), open],
  [
    [hours(5.99), put(), 'done'],
    [hours(5), goTo(1), hours(5), put(), 'done'],
    [hours(5), { type: 'call', user: 2 }, hours(5), put(), 'done'],
    [hours(5), hold({}, 0, 0, 0), hours(5), put(), 'done'],
    [hours(6), { silence: { since: 0, checkedIn: 2 }, atDoor: [] }],
    [hours(6), put(), 'longSilence'],
    [hours(6), put({ declared: { result: 'carried' } }), 'longSilence'],
    [hours(6), goTo(1), restart, put(), 'longSilence'],
    [hours(9), inHall(4), checkIn(5, null), { silence: { since: 0, checkedIn: 0 } }],
    [hours(9), inHall(4, 5), put(), 'longSilence'],
    [hours(9), inHall(4, 5, 6), yes(), put(), { isRunning: true, present: [1, 2, 4, 5, 6] }],
    [yes(), 'noSilence'],
    [hours(9), yes({ minutes: 541 }), 'invalid'],
    [hours(9), no, put(), { present: [1, 2, 3, 4, 5], silence: null, atDoor: [4, 5] }],
    [hours(9), no, hours(6), put(), 'longSilence'],
    [
      hours(9),
      yes(),
      { codes: ['statedAdjourned', 'quorumLapsed', 'resumed'], present: [1, 2], silence: null },
    ],
    [hours(9), yes({ minutes: 200 }), { quorate: true }],
    [hours(15), inHall(5, 6), opens(3), yes(), { present: [1, 2, 3, 5, 6], quorate: true }],
    [hours(15), reconnects(3), yes(), { present: [1, 2] }],
    [hours(9), adjourn, 'longSilence'],
    [hours(9), no, adjourn, 'done'],
    [hours(9), inHall(6), hours(9), { silence: { since: 0, checkedIn: 3 } }],
    [hours(9), goTo(1), hours(9), restart, yes({ minutes: 1000 }), 'done'],
  ],
  observe,
)

const leaves = (member) => (meeting) => meeting.go(member, 'left')

testMeetings(
  'without check-ins, the chair is asked whether or not those present make a quorum',
  [lasting, motion('row'), come(4), come(5), open],
  [
    [leaves(5), hours(5.99), put(), 'done'],
    [leaves(5), hours(6), { silence: { since: 0, checkedIn: 0 } }],
    [leaves(5), hours(6), put(), 'longSilence'],
    [leaves(5), hours(6), goTo(1), restart, put(), 'longSilence'],
    [hours(9), leaves(5), hours(1), { silence: { since: 0, checkedIn: 0 } }],
    [leaves(5), hours(9), no, put(), 'done'],
    [leaves(5), hours(9), yes(), put(), 'noQuorum'],
    [hours(9), put(), 'longSilence'],
    [leaves(5), hours(9), come(5), goTo(1), hours(0.1), put(), 'longSilence'],
    [leaves(5), night, hours(9), no, put(), 'noQuorum'],
  ],
  observe,
)

testMeetings(
  'pages that were left open overnight count only once their members are back',
  [opens(1), opens(2), opens(3), open, hours(9)],
  [
    [put(), 'longSilence'],
    [{ type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 1 }, 'done'],
    [no, put(), { isRunning: true, present: [1, 2, 3] }],
    [opens(2), yes(), { present: [1, 2], named: [3], toEve: { isAdjourned: false, isAsked: true } }],
    [yes(), back(3), { present: [1, 3] }],
  ],
  observe,
)

const seatForEve = { type: 'roll', user: 6, entitled: true, replaces: 3 }
const strike = (user) => ({ type: 'roll', user, entitled: false, reason: 'A substitute' })

testMeetings(
  'a delegate who has not come back is not present for a substitution',
  [opens(3), open, strike(6)],
  [
    [seatForEve, 'substitutionAffects'],
    [sleeps(3), hours(1), seatForEve, 'substitutionAffects'],
    [adjourn, seatForEve, 'done'],
    [sleeps(3), hours(1), adjourn, seatForEve, 'done'],
    [adjourn, sleeps(3), hours(9), restart, seatForEve, 'done'],
    [aBreak, seatForEve, 'done'],
    [aBreak, back(3), seatForEve, 'substitutionAffects'],
    [adjourn, inHall(3), seatForEve, 'substitutionAffects'],
    [hours(9), { ...seatForEve, confirmed: true }, 'longSilence'],
    [hours(9), yes(), seatForEve, 'done'],
  ],
  observe,
)
