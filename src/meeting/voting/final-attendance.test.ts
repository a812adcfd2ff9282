import {
  appoint,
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
import { missingIn } from '../assembly/missing.ts'

const quorumOf = (persons, more = {}) =>
  rules({ quorum: { persons, at: 'vote', represented: true, ...more } })
const ofPresent = { majority: { base: 'present', need: [2, 3], atLeast: true, tie: 'fails' } }
const onDevice = (...members) => members.map((member) => checkIn(member, 'device'))
const onPaper = (...members) => members.map((member) => checkIn(member))
const drops = (member) => (meeting) =>
  meeting.run({ type: 'ended', subscriber: 100 + member, member, how: 'lost' })
const sleeps = (member) => (meeting) => meeting.go(member, 'lost')
const wait = (seconds) => (meeting) => meeting.wait(seconds * 1000)
const twoToOne = [vote(1, 0), vote(2, 0), vote(3, 1)]
const end = { type: 'endpoll' }
const endWith = (...gone) => ({ type: 'endpoll', gone })

function observe({ meeting, result, writes }) {
  const { attendance, carried, electors } = result?.outcome ?? {}
  const census = attendance?.census ?? result?.census
  const silent = missingIn(meeting.view)?.silent
  const inHall = meeting.told('admins', 'papercount')?.silent
  const asked = (one) => one && [one.stake, ...one.people.map(({ id }) => id)]
  return {
    carried,
    electors,
    gone: attendance?.gone,
    there: census && [census.present, census.represented],
    quorate: census?.quorate,
    shares: census?.shares?.present,
    asked: asked(silent),
    askedInHall: asked(inHall),
    acts: writes
      .flatMap(({ acts = [] }) => acts)
      .filter(({ kind }) => kind !== 'markedGone')
      .map(({ kind, member, count }) => `${kind} ${member ?? `(${count})`}`),
    mailed: writes.flatMap(({ incidents = [] }) =>
      incidents.flatMap(({ member, members }) => members ?? member),
    ),
    checkedIn: Array.from(meeting.view.assembly.parts.hall.keys()),
  }
}

testMeetings(
  'somebody who gave no sign and is marked at the end takes no part in the vote',
  [],
  [
    [onDevice(4), open, put(ofPresent), twoToOne, endWith(4), { carried: true, electors: 3, gone: [4] }],
    [onDevice(4), open, put(ofPresent), twoToOne, restart, endWith(4), { acts: ['takenOut 4'], mailed: [4] }],
    [onDevice(4), open, put(), twoToOne, endWith(4), { there: [3, 0], acts: [], mailed: [] }],
    [come(4), open, drops(4), put(ofPresent), twoToOne, endWith(4), { carried: true, gone: [4] }],
    [onDevice(4), open, put(ofPresent), checkIn(4, null), twoToOne, { carried: false }],
    [onDevice(4), proxy(5, 4), open, put(ofPresent), twoToOne, endWith(4), { electors: 3, mailed: [4, 5] }],
    [quorumOf(4), onDevice(4), open, put(), twoToOne, endWith(4), { quorate: false, acts: ['takenOut 4'] }],
    [
      quorumOf(4, { at: 'opening' }),
      onDevice(4),
      open,
      put(),
      twoToOne,
      endWith(4),
      { quorate: true, acts: [] },
    ],
    [quorumOf(4), onDevice(4), open, put(), come(5), twoToOne, endWith(4), { there: [4, 0], quorate: true }],
    [
      quorumOf(5),
      onDevice(4, 5),
      open,
      put({ barred: [4] }),
      twoToOne,
      endWith(4),
      { there: [4, 0], quorate: false },
    ],
    [quorumOf(4), onDevice(4, 5), open, put({ barred: [3] }), sleeps(3), endWith(4), { there: [4, 0] }],
    [
      quorumOf(3),
      onDevice(4),
      open,
      put({ class: { name: 'Rowers', members: [1, 2, 4] } }),
      endWith(4),
      { there: [2, 0], quorate: false },
    ],
    [
      quorumOf(1, { by: 'shares', need: [1, 3], atLeast: true }),
      onDevice(9),
      open,
      put(),
      endWith(9),
      { shares: '6', quorate: false },
    ],
    // The holder could not cast that vote, so it makes no quorum either.
    [
      proxyRules({ presence: 'suspends' }),
      proxy(4, 2),
      onDevice(4),
      open,
      put(),
      endWith(4),
      { electors: 3, there: [3, 0] },
    ],
    [rules({ latecomersVote: false }), onDevice(4), open, put(), come(5), endWith(4), { there: [3, 0] }],
  ],
  observe,
)

testMeetings(
  'after any sign, a mark holds only from the next vote',
  [onDevice(4), open],
  [
    [
      come(4),
      put(ofPresent),
      twoToOne,
      sleeps(4),
      endWith(4),
      { carried: false, gone: undefined, checkedIn: [] },
    ],
    [put(ofPresent), come(4), sleeps(4), restart, twoToOne, endWith(4), { electors: 4, acts: [] }],
    [put(ofPresent), onDevice(5), twoToOne, endWith(4, 5), { electors: 4, gone: [4] }],
  ],
  observe,
)

testMeetings(
  'the desk is told when silent people matter, and the minutes say whether a chair found them present',
  [onDevice(4)],
  [
    [open, put(), { asked: undefined }],
    [open, put(ofPresent), { asked: ['result', 4] }],
    [quorumOf(3), open, put(), { asked: undefined }],
    [quorumOf(4), open, put(), { asked: ['quorum', 4] }],
    [quorumOf(4), open, put({ barred: [4] }), { asked: ['quorum', 4] }],
    [quorumOf(4), open, put(), come(4), { asked: undefined }],
    [quorumOf(4), open, put(), twoToOne, endWith(), { quorate: true, acts: ['foundPresent 4'] }],
    [quorumOf(4), open, put(), twoToOne, end, { acts: ['presenceUnconfirmed 4'] }],
    [quorumOf(4), open, put(), twoToOne, wait(300), { acts: ['presenceUnconfirmed 4'] }],
    [open, put(ofPresent), twoToOne, endWith(), { carried: false, acts: ['foundPresent 4'] }],
    [open, put(ofPresent), vote(1, 0), vote(2, 0), vote(3, 0), end, { carried: true, acts: [] }],
    [quorumOf(4), open, put({ declared: { result: 'carried' } }), { acts: [] }],
  ],
  observe,
)

const hands = (terms?) => put({ manner: 'hands', ...terms })
const counted = (yes, no = 0) => ({
  type: 'papercount',
  poll: 1,
  totals: { papers: yes + no, tally: [yes, no, 0] },
})
const confirm = (gone?) => ({ type: 'confirmcount', poll: 1, version: 1, gone })
const byName = { type: 'papercount', poll: 1, votes: [{ member: 4, answer: 0 }] }

testMeetings(
  'the confirmation of a count asks about those without a phone, if too few were counted and that could matter',
  [onPaper(4, 5), onDevice(6)],
  [
    [quorumOf(6), open, hands(), counted(6), { askedInHall: undefined }],
    [quorumOf(6), open, hands(), counted(5), { askedInHall: ['quorum', 4, 5] }],
    [quorumOf(5), open, hands(), counted(5), { askedInHall: undefined }],
    [open, hands(ofPresent), counted(4), { askedInHall: undefined }],
    [open, hands(ofPresent), counted(3, 1), { askedInHall: ['result', 4, 5] }],
    [open, hands(ofPresent), counted(3, 1), confirm([4, 5]), { carried: true, electors: 4, checkedIn: [6] }],
    [open, hands(), counted(5), confirm([4, 5]), 'tooFewStayed'],
    [open, hands(), counted(5), confirm([6]), { electors: 6, checkedIn: [4, 5, 6] }],
    [appoint(2, 'teller'), open, hands(), counted(5), { ...confirm([4]), as: 2 }, 'notPermitted'],
    [quorumOf(6), open, hands(), counted(6), confirm(), { acts: [] }],
    [quorumOf(6), open, hands(), counted(5), confirm(), { acts: ['presenceUnconfirmed (1)'] }],
    [quorumOf(6), come(6), open, hands(), counted(5), confirm([]), { acts: ['foundPresent (1)'] }],
    // Nobody was asked about the locked phone.
    [quorumOf(6), open, hands(), counted(5), confirm([]), { acts: ['presenceUnconfirmed (1)'] }],
    [open, put(ofPresent), byName, { askedInHall: ['result', 5] }],
    [open, put(), byName, confirm([4, 5]), restart, endWith(6), { electors: 4, gone: [5, 6] }],
    [open, put(), byName, confirm([5]), come(5), vote(5, 0), end, { electors: 6, gone: undefined }],
  ],
  observe,
)

const draw = (...members) =>
  members.map((as) => ({ type: 'paper', as, poll: 1, for: as, blinded: 'Q'.repeat(342) }))
const secretly = [put({ mode: 'secret' }), draw(1, 2, 3, 4, 5)]
const openWith = (...gone) => ({ type: 'openurn', gone })
const cast = (meeting) => {
  const ballots = [0, 1, 2, 3, 4].map((n) => ({ hash: `${n}`, digest: `${n}`, body: '', choice: 0 }))
  meeting.run({ type: 'cast', poll: 1, ballots })
}
const afterCount = [open, secretly, openWith(), cast, wait(10)]

const boothKey = 'b'.repeat(54)
const boothDraws = (meeting) => meeting.ask(6, draw(6)[0], boothKey)
const atBooth = [
  { type: 'setbooth', key: boothKey },
  checkIn(6, 'booth'),
  open,
  secretly,
  boothDraws,
  openWith(),
]
const lastCall = [cast, end, wait(19), wait(1)]

testMeetings(
  'a paper that the booth has drawn confirms nobody who never came to it',
  [come(4, 5), quorumOf(6)],
  [
    [atBooth, lastCall, { electors: 6, acts: ['presenceUnconfirmed 6'] }],
    [atBooth, { type: 'openbooth', user: 6 }, lastCall, { electors: 6, acts: [] }],
  ],
  observe,
)

testMeetings(
  'a ballot box takes its marks as it opens, and then shows nothing of connections',
  [come(4, 5)],
  [
    [quorumOf(6), onDevice(6), open, secretly, { asked: ['quorum', 6] }],
    [quorumOf(6), onDevice(6), open, secretly, openWith(), { asked: undefined }],
    [
      quorumOf(6),
      onDevice(6),
      open,
      secretly,
      openWith(6),
      restart,
      cast,
      { quorate: false, acts: ['takenOut 6'] },
    ],
    [quorumOf(6), onDevice(6), open, secretly, openWith(), come(6), cast, { acts: ['foundPresent 6'] }],
    [afterCount, drops(5), put(ofPresent), twoToOne, vote(4, 0), endWith(5), { electors: 4, gone: [5] }],
    // For 90 seconds the minutes get the same, whoever is connected.
    [
      quorumOf(5),
      afterCount,
      drops(5),
      put(),
      twoToOne,
      end,
      { acts: ['presenceUnconfirmed 4', 'presenceUnconfirmed 5'] },
    ],
    [
      quorumOf(5),
      afterCount,
      put(),
      twoToOne,
      end,
      { acts: ['presenceUnconfirmed 4', 'presenceUnconfirmed 5'] },
    ],
    [quorumOf(5), afterCount, wait(90), put(), twoToOne, end, { acts: [] }],
    [
      rules({ latecomersVote: false }),
      afterCount,
      drops(5),
      put({ gone: [5] }),
      end,
      { electors: 4, there: [4, 0] },
    ],
  ],
  observe,
)
