import {
  checkIn,
  come,
  open,
  proxy,
  proxyRules,
  put,
  restart,
  rules,
  testMeetings,
  vote,
} from '../../../test/support/meeting-rows.ts'
import { like } from '../../../test/support/rows.ts'
import { attendeeOf } from '../../../test/support/view.ts'
import { asleepIn } from '../assembly/asleep.ts'
import { missingIn } from '../assembly/missing.ts'
import { meetingCodec } from '../live/codec.ts'

const sleep =
  (...members) =>
  (meeting) =>
    members.forEach((member) => meeting.go(member, 'lost'))
const leave = (member) => (meeting) => meeting.go(member, 'left')
const wait = (seconds) => (meeting) => meeting.wait(seconds * 1000)
const endWith = (...gone) => ({ type: 'endpoll', to: 'count', gone })
const end = { type: 'endpoll', to: 'count' }
const bothVote = [vote(1, 0), vote(2, 0)]
const again = [wait(10), put(), bothVote]
const hands = (papers) => [
  { type: 'papercount', poll: 1, totals: { papers, tally: [papers, 0, 0] } },
  { type: 'confirmcount', poll: 1, version: 1 },
]

const missingAt = (view) => missingIn(view)?.people.map(({ id }) => id)

function observe({ meeting, poll, result }) {
  const { view, now } = meeting
  const follower = meetingCodec.viewFrom(JSON.parse(JSON.stringify(meetingCodec.view(view, now))), now)
  return {
    is: poll ? (poll.secret?.phase ?? 'running') : result?.ending,
    missing: missingAt(view),
    missingElsewhere: missingAt(follower),
    expected: meeting.told('others', 'poll')?.expected,
    lost: asleepIn(view, []).lost?.people.map(({ id }) => id),
    unsure: asleepIn(view, []).unsure?.people.map(({ id }) => id),
    unsureElsewhere: asleepIn(follower, []).unsure?.people.map(({ id }) => id),
    present: Array.from(view.attendees.keys()),
    departed: Array.from(view.departed.keys()),
    secondsLeft: poll && (poll.endsAt - now) / 1000,
  }
}

testMeetings(
  'an open vote waits for a sleeper who could still vote, until a chair marks them as gone',
  [],
  [
    [open, sleep(3), put(), bothVote, { is: 'running', missing: [3], missingElsewhere: [3], expected: 1 }],
    [open, sleep(3), put({ awaitsSleepers: false }), bothVote, { is: 'running' }],
    [open, leave(3), put(), bothVote, { is: 'voted' }],
    [open, sleep(3), put(), bothVote, come(3), { is: 'running', expected: undefined }],
    [open, sleep(3), put(), bothVote, come(3), vote(3, 1), { result: like({ tally: [2, 1, 0] }) }],
    [open, sleep(3), put({ barred: [3] }), bothVote, { is: 'voted' }],
    [open, sleep(3), put({ class: { name: 'Rowers', members: [1, 2] } }), bothVote, { is: 'voted' }],
    [open, proxy(4, 3), sleep(3), put(), bothVote, { missing: [3, 4], expected: 2 }],
    [open, proxy(4, 3), sleep(3), put({ barred: [3] }), bothVote, { is: 'voted' }],
    [open, proxy(3, 2), sleep(3), put(), bothVote, vote(2, 0, 3), { is: 'voted' }],
    [open, sleep(3), put({ manner: 'hands' }), { lost: [3] }],
    [open, sleep(3), put({ manner: 'hands' }), hands(2), { is: 'voted' }],
    [open, sleep(3), checkIn(4), put({ hallTotals: true }), bothVote, hands(1), { is: 'running' }],
    [open, sleep(3), put(), end, { lines: like({ notAwaited: { number: 1, by: 'Ada', people: ['Eve'] } }) }],
    [open, sleep(3), put(), end, again, { is: 'running' }],
    [open, put(), sleep(3), endWith(3), again, { is: 'voted' }],
    [open, sleep(3), put(), endWith(3), come(3), sleep(3), again, { is: 'running' }],
    // Neither a clock nor a stopped vote passes anybody over, and nobody is passed over who has voted.
    [open, sleep(3), put(), wait(300), again, { is: 'running' }],
    [open, sleep(3), put(), { type: 'abortpoll' }, again, { is: 'running' }],
    [open, put(), vote(3, 0), sleep(3), end, again, { is: 'running' }],
    [open, checkIn(3, 'device'), sleep(3), checkIn(3, null), again, { is: 'voted' }],
    [sleep(3), wait(3600), open, again, { is: 'running' }],
    [sleep(3), wait(86_400), open, again, { is: 'voted' }],
    [proxy(3, 2), sleep(3), open, { lost: undefined }],
    [proxy(3, 4), sleep(3), open, { lost: [3] }],
    [proxy(3, 2), open, sleep(3), { lost: [3] }],
    // Somebody without a vote of their own is named for the proxy that they hold.
    [proxyRules({ guests: true }), come(10), proxy(4, 10), open, sleep(10), { lost: [10] }],
    [proxyRules({ guests: true }), come(10), open, sleep(10), { lost: undefined }],
    [open, sleep(2, 3), checkIn(2, 'device'), { lost: [3] }],
    [rules({ latecomersVote: false }), open, sleep(3), again, { is: 'voted', lost: [3] }],
    [rules({ latecomersVote: false }), open, put(), sleep(3), bothVote, { is: 'running' }],
  ],
  observe,
)

const isOnDevice = (member) => checkIn(member, 'device')
const noLatecomers = rules({ latecomersVote: false })

function observeGone(state) {
  const { view } = state.meeting
  const rowOf = (row) =>
    [row.id, row.connection, row.proxies ?? [], ['isCheckedIn', 'mayHaveGone'].filter((mark) => row[mark])]
      .flat()
      .join(' ')
  return {
    ...observe(state),
    rows: (missingIn(view) ?? asleepIn(view, []).lost)?.persons.people.map(rowOf),
    checkedIn: Array.from(view.assembly.parts.hall.keys()),
    marked: state.writes.flatMap(({ acts = [] }) => acts.map(({ kind, member, by }) => [kind, member, by])),
    incidents: state.writes.flatMap(({ incidents = [] }) => incidents.map(({ type }) => type)),
  }
}

testMeetings(
  'with a list of those who have gone, no vote changes who else is awaited',
  [come(4)],
  [
    [open, sleep(3, 4), put(), endWith(), again, { missing: [3, 4], missingElsewhere: [3, 4] }],
    [open, sleep(3, 4), put(), endWith(4), again, { missing: [3], missingElsewhere: [3] }],
    [open, sleep(3, 4), put(), endWith(3, 4), restart, again, { is: 'voted' }],
    [open, sleep(3, 4), put(), endWith(3, 4), come(3), sleep(3), again, { missing: [3] }],
    [
      ...[open, sleep(3, 4), put(), endWith(4)],
      {
        marked: [['markedGone', 4, 'Ada']],
        lines: like({
          notAwaited: like({ people: ['Eve', attendeeOf(4).name] }),
          markedGone: { number: 1, by: 'Ada', people: [attendeeOf(4).name] },
        }),
      },
    ],
    [open, sleep(3), put(), end, { marked: [] }],
    // Whoever is checked in stays so, unless they are on the list. They gave no sign, and so take no part.
    [open, isOnDevice(3), sleep(3), leave(4), put(), end, again, { checkedIn: [3], missing: [3] }],
    [open, isOnDevice(3), sleep(3), leave(4), put(), endWith(3), again, { checkedIn: [], is: 'voted' }],
    [
      open,
      isOnDevice(5),
      put(),
      endWith(5),
      { checkedIn: [], result: like({ outcome: like({ electors: 4 }) }) },
    ],
    [open, isOnDevice(3), sleep(3), put(), endWith(3), come(3), { checkedIn: [] }],
    // The desk offers it for none of these.
    [open, isOnDevice(3), put(), endWith(3, 99), { checkedIn: [3], marked: [] }],
    [open, isOnDevice(3), put(), vote(3, 0), sleep(3), endWith(3), { checkedIn: [3], marked: [] }],
    [open, leave(3), put(), endWith(3), { marked: [] }],
    [open, proxy(3, 2), sleep(3), put(), endWith(3), { marked: [] }],
    [open, sleep(3), put({ gone: [3] }), { marked: [], missing: [3, 1, 2, 4] }],
    [noLatecomers, open, sleep(3, 4), put({ gone: [] }), endWith(), { lost: [3, 4] }],
    [noLatecomers, open, sleep(3, 4), put({ gone: [4] }), endWith(3), { lost: [3] }],
    [noLatecomers, open, isOnDevice(3), sleep(3), put({ gone: [3] }), { checkedIn: [3], marked: [] }],
    [open, put(), endWith('Eve'), 'invalid'],
    [open, put({ gone: 3 }), 'invalid'],
  ],
  observeGone,
)

testMeetings(
  'each missing person has one row, and the absent come first',
  [come(4), open],
  [
    [put(), bothVote, { rows: ['3 here', '4 here'] }],
    [proxy(5, 4), sleep(4), put(), bothVote, { rows: ['4 lost 1 mayHaveGone', '3 here'] }],
    [proxy(5, 2), put(), bothVote, vote(3, 0), { rows: ['2 here 1', '4 here'] }],
    [proxy(3, 4), sleep(3, 4), put(), bothVote, { rows: ['3 lost mayHaveGone', '4 lost 1 mayHaveGone'] }],
    [isOnDevice(5), leave(4), put(), bothVote, { rows: ['5 lost isCheckedIn mayHaveGone', '3 here'] }],
    [put(), leave(4), bothVote, { rows: ['4 left', '3 here'] }],
    [proxy(5, 4), sleep(4), { rows: ['4 lost 1 mayHaveGone'] }],
  ],
  observeGone,
)

const secretly = put({ mode: 'secret' })
const draw = (...members) =>
  members.map((as) => ({ type: 'paper', as, poll: 1, for: as, blinded: 'Q'.repeat(342) }))
const fiveDraw = draw(1, 2, 3, 4, 5)
const box = [leave(6), secretly, fiveDraw, wait(10)]
const castInto = (poll, n) => (meeting) => {
  const ballots = Array.from({ length: n }, (_, n) => ({ hash: `${n}`, digest: `${n}`, body: '', choice: 0 }))
  meeting.run({ type: 'cast', poll, ballots })
}
const cast = (n) => castInto(1, n)
const firstBox = [secretly, fiveDraw, draw(6), wait(10), cast(6)]
const secondBox = [wait(10), secretly, fiveDraw.map((paper) => ({ ...paper, poll: 2 })), { type: 'openurn' }]

testMeetings(
  'a ballot box waits for a sleeper’s paper, and then dates nobody’s connection',
  [come(4, 5, 6), open],
  [
    [sleep(6), secretly, fiveDraw, wait(60), { is: 'papers', missing: [6] }],
    [sleep(6), secretly, fiveDraw, wait(60), come(6), draw(6), wait(9), { is: 'papers' }],
    [sleep(6), secretly, fiveDraw, come(6), draw(6), wait(10), { is: 'urn' }],
    [secretly, leave(6), fiveDraw, wait(10), { is: 'urn' }],
    [sleep(6), secretly, fiveDraw, { type: 'openurn' }, { codes: ['notAwaited', 'urnOpened'] }],
    [sleep(6), secretly, fiveDraw, { type: 'openurn' }, cast(5), { is: 'voted', lost: [6] }],
    [secretly, fiveDraw, sleep(5, 6), { present: [1, 2, 3, 4, 5] }],
    [box, sleep(5, 3), { writes: [], missing: [], lost: undefined }],
    [box, sleep(5), restart, wait(60), come(5), { writes: [] }],
    [box, sleep(5, 3, 4), cast(5), wait(89), { departed: [6] }],
    [box, sleep(5, 3), cast(5), { lost: [3, 5] }],
    [box, sleep(5, 3), cast(5), sleep(4), wait(60), { departed: [6, 3, 4, 5] }],
    [box, sleep(5), restart, cast(5), wait(89), { departed: [6] }],
    [box, sleep(5), cast(5), restart, wait(60), { departed: [6] }],
    // A second box holds nobody who has no paper for it.
    [firstBox, sleep(6), secondBox, wait(10), castInto(2, 5), { departed: [] }],
    [firstBox, sleep(6), secondBox, wait(100), castInto(2, 5), { departed: [6] }],
    [box, sleep(5), end, wait(200), { is: 'ended', lost: [5] }],
  ],
  observe,
)

const openWith = (...gone) => ({ type: 'openurn', gone })

testMeetings(
  'somebody is marked as gone when a box opens, and never while it is open',
  [come(4, 5, 6), open],
  [
    [sleep(6), secretly, fiveDraw, openWith(), cast(5), { is: 'voted', lost: [6] }],
    [sleep(6), secretly, fiveDraw, openWith(6), { codes: ['notAwaited', 'markedGone', 'urnOpened'] }],
    [sleep(6), secretly, fiveDraw, openWith(6), cast(5), { is: 'voted', lost: undefined }],
    [isOnDevice(7), leave(6), secretly, fiveDraw, openWith(7), { is: 'urn', checkedIn: [] }],
    [isOnDevice(5), secretly, fiveDraw, sleep(5), openWith(5), { checkedIn: [5], marked: [] }],
    [isOnDevice(7), secretly, fiveDraw, openWith(), endWith(7), { checkedIn: [7], rows: [], marked: [] }],
    [sleep(6), secretly, draw(1, 2), openWith(6), 'tooFewVoters'],
  ],
  observeGone,
)

const gone = (...ids) => ({ type: 'gone', gone: ids })
const quorumOf = (n, more = {}) => rules({ quorum: { persons: n, at: 'vote', represented: true, ...more } })
const counted = [open, box, sleep(5), cast(5), wait(10)]

testMeetings(
  'just after a secret count, no declaration or assent rests on somebody who is not connected',
  [come(4, 5, 6)],
  [
    [quorumOf(5), counted, { unsure: [5], unsureElsewhere: [5], rows: ['5 lost mayHaveGone'] }],
    [quorumOf(5), counted, put(), { is: 'running' }],
    [quorumOf(5), counted, put({ manner: 'assent' }), 'quorumUnsure'],
    [quorumOf(5), counted, put({ manner: 'assent', anyway: true }), 'quorumUnsure'],
    [quorumOf(5), counted, put({ question: 'R', declared: { result: 'carried' } }), 'quorumUnsure'],
    [quorumOf(5), counted, come(5), put(), { is: 'running', unsure: undefined }],
    [quorumOf(5), counted, wait(90), put(), 'noQuorum'],
    [
      quorumOf(5),
      counted,
      gone(5),
      { codes: ['markedGoneBetween', 'left'], marked: [['markedGone', 5, 'Ada']] },
    ],
    [quorumOf(5), counted, gone(5), { incidents: [] }],
    [counted, put(), endWith(5), { incidents: [] }],
    [counted, { type: 'kick', user: 5, canrejoin: true }, { incidents: ['removed'] }],
    [quorumOf(5), counted, gone(5), put(), 'noQuorum'],
    [quorumOf(5), counted, gone(5), restart, put({ anyway: true }), { missing: [1, 2, 3, 4] }],
    [quorumOf(5), counted, gone(4), { marked: [], unsure: [5] }],
    [quorumOf(4), counted, put(), { is: 'running' }],
    [quorumOf(4), counted, put(), gone(5), 'pollUnderWay'],
    [quorumOf(5, { at: 'opening' }), counted, put(), { is: 'running' }],
    [quorumOf(5), isOnDevice(5), counted, put(), { is: 'running' }],
    [quorumOf(5), proxy(5, 2), counted, put(), { is: 'running' }],
    [counted, put(), endWith(5), wait(100), { lost: undefined, present: [1, 2, 3, 4] }],
    [isOnDevice(5), counted, put(), endWith(5), { checkedIn: [], marked: [['markedGone', 5, 'Ada']] }],
  ],
  observeGone,
)

const plain = { type: 'newpoll', question: 'Q', answers: ['Yes', 'No'], minutes: 5 }

testMeetings(
  'a plain poll waits for sleepers too',
  [],
  [
    [open, sleep(3), plain, bothVote, { is: 'running', missing: [3], missingElsewhere: [3] }],
    [open, plain, sleep(3), restart, bothVote, { is: 'running' }],
    [
      open,
      sleep(3),
      plain,
      bothVote,
      come(3),
      vote(3, 1),
      { result: like({ tally: [2, 1], ending: 'voted' }) },
    ],
    [open, sleep(3), plain, bothVote, wait(300), { is: 'time' }],
    [open, sleep(3), plain, end, wait(10), plain, bothVote, { is: 'running' }],
    [open, sleep(3), plain, endWith(3), wait(10), plain, bothVote, { is: 'voted' }],
    [open, leave(3), plain, bothVote, { is: 'voted' }],
  ],
  observe,
)

/** No server runs for so long. */
const outage = (seconds) => (meeting) => {
  meeting.now += seconds * 1000
  meeting.view.poll.loadedAt = meeting.now
}
const suspended = (seconds) => (meeting) => (meeting.now += seconds * 1000)
const extend = { type: 'extendpoll', minutes: 1 }
const sealedBox = [
  { type: 'appoint', user: 2, role: 'teller', appointed: true },
  put({ mode: 'secret', seal: 'tellers' }),
  (meeting) => Object.assign(meeting.view.poll.secret, { phase: 'closed' }),
]

testMeetings(
  'a deadline that falls into an outage is moved to a minute after it',
  [come(4, 5, 6), open],
  [
    [put(), outage(400), wait(0), { secondsLeft: 60, codes: ['pollResumed'] }],
    [put(), outage(290), wait(0), { secondsLeft: 60 }],
    [put(), outage(200), wait(0), { secondsLeft: 100 }],
    [put(), outage(400), vote(2, 1), wait(60), { result: like({ ending: 'time', tally: [0, 1, 0] }) }],
    [put(), suspended(400), wait(0), { secondsLeft: 60 }],
    [plain, outage(400), wait(0), { is: 'time' }],
    [box, outage(400), cast(2), wait(65), { result: like({ ending: 'time', tally: [2, 0, 0] }) }],
    [box, end, outage(400), wait(65), { is: 'ended' }],
    [sealedBox, outage(9000), wait(0), { is: 'aborted' }],
    [checkIn(7), put(), wait(300), restart, outage(100), wait(0), { secondsLeft: -100 }],
    [checkIn(7), put(), wait(900), vote(2, 1), 'noPoll'],
    [checkIn(7), put(), wait(900), extend, { secondsLeft: 60 }],
    [checkIn(7), put(), wait(900), extend, outage(100), wait(0), { secondsLeft: 60 }],
  ],
  observe,
)
