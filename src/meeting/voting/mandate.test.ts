import {
  appoint,
  come,
  open,
  proxy,
  proxyRules,
  put,
  restart,
  testMeetings,
  vote,
} from '../../../test/support/meeting-rows.ts'
import { like } from '../../../test/support/rows.ts'
import { findHolders } from './mandate.ts'
import { isChairFull } from '../assembly/chair-proxies.ts'

const delegate = (as, holder) => ({ type: 'delegate', as, holder })
const waiver = { waiver: 'Ill' }
const strike = (user) => ({ type: 'roll', user, entitled: false, reason: 'Left' })
const bySite =
  (member, proxyName) =>
  ({ view }) =>
    view.attendees.set(member, { ...view.attendees.get(member), proxyName })
const proxiesIn = ({ meeting: { view }, writes }) => ({
  held: Object.fromEntries(Array.from(view.assembly.valid, ([principal, { holder }]) => [principal, holder])),
  stored: writes.flatMap(({ assembly }) => assembly?.mandates ?? []),
  isFull: isChairFull(view, view.assembly),
  online: [...view.attendees.keys()],
})
const ended = (principal, more?) => ({
  principal,
  holder: null,
  source: 'operator',
  note: '',
  by: 0,
  ...more,
})

testMeetings(
  'a proxy is given and ended within the rules, and recorded with who did it',
  [],
  [
    [delegate(2, 3), { held: { 2: 3 }, codes: ['proxyGiven'] }],
    [delegate(2, 3), delegate(2, 3), { codes: [] }],
    [
      delegate(2, 3),
      delegate(2, null),
      { held: {}, codes: ['proxyRevoked'], stored: [ended(2, { source: 'self', by: 2 })] },
    ],
    [delegate(2, 3), { type: 'decline', as: 3, principal: 2 }, { held: {}, codes: ['proxyDeclined'] }],
    [
      proxy(4, 2, { note: 'Letter' }),
      {
        lines: like({ proxyNoted: like({ by: 'Ada', note: 'Letter' }) }),
        stored: [like({ note: 'Letter' })],
      },
    ],
    [proxy(4, 2), proxy(4, null), { codes: ['revocationRecorded'] }],
    [proxy(4, 2), proxy(2, 3), 'proxyChain'],
    [proxy(2, 3), proxy(4, 2), 'proxyChain'],
    [proxy(4, 77), 'noMember'],
    [open, strike(4), proxy(4, 2), 'noMember'],
    [come(10), delegate(10, 2), 'notOnRoll'],
    [come(10), proxy(4, 10), 'holderNotOnRoll'],
    [bySite(2, 'Jo'), delegate(2, 3), 'ownSiteProxy'],
    [bySite(2, 'Jo'), proxy(2, 3), 'siteProxy'],
    [bySite(2, 'eve'), proxy(4, 3), proxy(5, 3), 'tooManyProxies'],
    [open, proxy(4, 2), proxy(5, 3), strike(2), { held: { 5: 3 }, stored: [ended(4)] }],
    [
      proxyRules({ presence: 'revokes' }),
      proxy(4, 2),
      open,
      come(4),
      { held: {}, stored: [ended(4, { source: 'self', by: 4 })] },
    ],
    [
      bySite(2, 'Jo'),
      bySite(3, 'jo'),
      proxyRules({ perHolder: 1 }),
      open,
      { online: [1, 2], lines: like({ siteProxyForbidden: { name: 'Eve', proxy: 'jo' } }) },
    ],
    [proxy(4, 3), bySite(2, 'Eve'), proxyRules({ perHolder: 1 }), open, { online: [1, 3] }],
  ],
  proxiesIn,
)

testMeetings(
  'the chair can admit a proxy against the rules, between the votes of an open meeting',
  proxyRules({ allowed: false, until: 'opening' }),
  [
    [open, proxy(4, 2), 'noProxies'],
    [proxy(4, 2, waiver), 'notOpen'],
    [open, put(), proxy(4, 2, waiver), 'pollUnderWay'],
    [
      open,
      proxy(4, 2, waiver),
      {
        held: { 4: 2 },
        codes: ['proxyException'],
        stored: [like({ exception: { name: 'Dan', holder: 'Bob', by: 'Ada', reason: 'Ill' } })],
      },
    ],
    [open, come(10), proxy(4, 10, waiver), proxy(4, 10, waiver), { codes: [] }],
    [open, proxy(4, 2, waiver), proxy(2, 3, waiver), 'proxyChain'],
    [open, proxy(4, 2, waiver), strike(4), { held: {} }],
    [open, proxy(4, 2, waiver), put(), vote(2, 0, 4), 'done'],
  ],
  proxiesIn,
)

const bobChairs = appoint(2, 'chair')
const adaLeavesChair = appoint(1, 'chair', false)
const handOver = [bobChairs, adaLeavesChair]
testMeetings(
  'proxies for the chair follow the office, and rest while its holder has no room',
  [appoint(1, 'chair'), proxy(4, 'chair'), open],
  [
    [{ held: { 4: 1 }, isFull: false }],
    [proxy(5, 'chair'), { isFull: true }],
    [bySite(3, 'Ada'), { isFull: true }],
    [
      proxy(5, 1),
      handOver,
      {
        held: { 4: 2, 5: 1 },
        stored: [like({ principal: 4, holder: 2, note: '', toChair: true })],
        lines: like({ proxies: like({}), proxiesResting: undefined }),
      },
    ],
    [
      proxy(5, 'chair'),
      proxy(6, 2),
      handOver,
      { held: { 4: 2, 6: 2 }, stored: [like({ principal: 4 }), ended(5, { isResting: true })] },
    ],
    [proxy(5, 2), proxy(6, 2), handOver, restart, proxy(6, null), { held: { 4: 2, 5: 2 } }],
    [proxy(5, 2), proxy(6, 2), bobChairs, (meeting) => meeting.go(1, 'left'), { held: { 4: 1, 5: 2, 6: 2 } }],
    [bobChairs, (meeting) => meeting.go(1, 'left'), { held: { 4: 2 } }],
    [bobChairs, (meeting) => meeting.go(1, 'left'), come(1), { held: { 4: 1 } }],
    [bobChairs, put(), (meeting) => meeting.go(1, 'left'), { held: { 4: 1 } }],
    [come(4), appoint(4, 'chair'), adaLeavesChair, { held: {} }],
    [come(10), appoint(10, 'chair'), adaLeavesChair, { held: {}, isFull: true }],
  ],
  proxiesIn,
)

const found = (...counts) => ({ found: counts.map((count) => like({ count })) })
testMeetings(
  'a member finds only those who could hold their proxy',
  [],
  [
    [found(1, 0, 0)],
    [open, strike(4), found(0, 0, 0)],
    [proxyRules({ guests: true }), open, strike(4), found(1, 0, 0)],
    [(meeting) => meeting.changeLinks({ banned: [4] }), found(0, 0, 0)],
    [open, strike(2), { found: Array(3).fill('notOnRoll') }],
    [proxyRules({ allowed: false }), { found: Array(3).fill('noProxies') }],
  ],
  ({ meeting }) => ({ found: ['Dan', 'Bob', 'D '].map((search) => findHolders(meeting.view, 2, search)) }),
)
