import { like, testRows } from '../../../../test/support/rows.ts'
import { listActs, shortenedList } from './list.ts'

const at = (time: string): string => `2026-03-14T${time}:00Z`
const meeting = { opened: at('19:00'), items: [], polls: [], mandates: [], attendance: [], rules: {} }
const actsOf = (facts, settings = [], stored = []) => listActs({ ...meeting, ...facts }, settings, stored)
const bo = { member: 1, name: 'Bo' }
const logged = (touch) => ({
  circumstances: {
    touched: { named: [{ ...bo, by: 'Ada', at: at('18:00'), ...touch }], weights: { 1: '5' } },
  },
})
const incidents = [{ type: 'voteLost', since: 'invitation', members: [1], names: ['Bo'], at: at('19:00') }]
const beforeOpening = [{ isBeforeOpening: true }]

testRows('a logged act is listed once, even if the opening has found it too', actsOf, [
  [{}, []],
  [logged({ kind: 'given' }), [like({ kind: 'joined', before: null, after: '5', isBeforeOpening: true })]],
  [logged({ kind: 'taken' }), [like({ kind: 'excluded', before: '5', after: null })]],
  [logged({ kind: 'reweighed', formerWeight: '2' }), [like({ kind: 'reweighed', before: '2', after: '5' })]],
  [
    logged({ kind: 'readdressed', at: at('19:01') }),
    [{ kind: 'readdressed', ...bo, by: 'Ada', at: at('19:01') }],
  ],
  [
    { ...logged({ kind: 'taken' }), incidents },
    beforeOpening,
    [like({ kind: 'taken', by: 'Ada', at: at('18:00'), incident: 0 })],
  ],
  [
    { ...logged({ kind: 'taken', member: 2 }), incidents },
    beforeOpening,
    [like({ member: 2 }), like({ member: 1 })],
  ],
  [{ ...logged({ kind: 'taken' }), incidents }, [like({ kind: 'excluded' }), like({ kind: 'taken' })]],
])

testRows('a reopening is an act, and so is an invitation that is neither on record nor stated', actsOf, [
  [{ circumstances: { reopened: true } }, [{ kind: 'reopened' }]],
  [{ circumstances: { noneInvited: true } }, [{ kind: 'noneInvited' }]],
  [{ circumstances: { noneInvited: true }, convened: { invitedOn: '2026-03-01' } }, []],
])

const proxy = { principalId: 1, principal: 'Bo', holder: 'Cy', source: 'operator', given: at('18:00') }
const entered = { kind: 'proxyEntered', ...bo, holder: 'Cy', at: at('18:00'), isBeforeOpening: true }

testRows('proxies and forms are acts only if somebody else has entered them', actsOf, [
  [{ mandates: [proxy] }, [entered]],
  [{ mandates: [{ ...proxy, ended: at('19:01') }] }, [entered]],
  [{ mandates: [{ ...proxy, ended: at('19:00') }] }, []],
  [{ mandates: [{ ...proxy, given: at('19:01') }] }, [like({ isBeforeOpening: undefined })]],
  [{ mandates: [{ ...proxy, source: 'self' }] }, []],
  [{ mandates: [proxy], ...logged({ kind: 'proxyEntered' }) }, [like({ by: 'Ada' })]],
  [{ advanceVoters: [{ id: 1, name: 'Bo' }] }, []],
  [{ advanceVoters: [{ id: 1, name: 'Bo', enteredBy: 'Ada' }] }, [{ kind: 'paper', ...bo, by: 'Ada' }]],
])

const mistake = { came: at('18:30'), went: at('19:30'), undone: { by: 'Ada' } }
const pollAt = (id: number, time: string, electors) => ({
  id,
  opened: at(time),
  ended: at(time),
  electors,
  decision: { census: {}, outcome: {} },
})
const withBo = [{ id: 1, name: 'Bo', holder: null }]
const later = { polls: [pollAt(3, '19:40', [{ id: 9 }])] }
const mandates = [
  { holderId: 1, principalId: 2, principal: 'Cy' },
  { holderId: 1, principalId: 3, principal: 'Di', ended: at('18:45') },
  { holderId: 9, principalId: 4, principal: 'Ed' },
]
const struck = { kind: 'struckAsAbsent', ...bo, by: 'Ada', polls: [3] }

testRows(
  'an undone check-in concerns the votes that counted the member, and those that then did not',
  (attendee, facts) =>
    actsOf({
      attendance: [{ id: 1, name: 'Bo', isEntitled: true, stays: [mistake], ...attendee }],
      ...facts,
    }),
  [
    [
      {},
      { polls: [pollAt(1, '19:10', withBo), pollAt(2, '19:20', withBo)] },
      [{ ...struck, kind: 'checkInUndone', polls: [1, 2] }],
    ],
    [{}, later, [struck]],
    [{}, { polls: [pollAt(1, '19:10', []), pollAt(3, '19:40', withBo)] }, []],
    [{ isEntitled: false }, { ...later, mandates }, [{ ...struck, member: 2, name: 'Cy' }]],
    [{ stays: [{ ...mistake, went: at('18:59') }] }, later, []],
    [{ stays: [mistake, { came: at('19:50'), went: null }] }, later, []],
  ],
)

const long = { incidents: [{ type: 'postCounted', envelopes: 10 }] }

function lostTicksAfter(earlier: number[]): number[] {
  const stored = earlier.map((ticked) => ({ kind: 'ticksTakenBack', ticked }))
  return actsOf({ long }, [], stored).flatMap(({ kind, count }) => (kind === 'ticksTakenBack' ? count : []))
}

testRows('ticks are lost as far as there were ever more than the ten that were counted', lostTicksAfter, [
  [[], []],
  [[10], []],
  [[13, 11], [3]],
])

const joined = [1, 2, 3, 4].map((member) => ({ kind: 'joined', member, name: `Member ${member}`, by: 'Ada' }))
const unlike = [joined[0], { ...joined[1], by: 'Bo' }, { kind: 'restored' }, { kind: 'restored' }]

testRows('beyond the limit, like acts on members are only counted', shortenedList, [
  [joined, 4, joined],
  [joined, 1, [joined[0], { kind: 'joined', by: 'Ada', count: 3 }]],
  [unlike, 1, unlike],
])
