import assert from 'node:assert/strict'
import { test } from 'node:test'
import { like, testRows } from '../../../../test/support/rows.ts'
import { actsOfIncident } from './of-incidents.ts'

const facts = {
  items: [
    { id: 1, title: 'Roof' },
    { id: 2, title: 'Board' },
  ],
  polls: [
    {
      id: 11,
      item: 1,
      question: 'Mend it?',
      decision: { number: 1, outcome: { tiebreak: { by: 'chair' } } },
    },
    { id: 12, item: 2, question: 'Who?', decision: { number: 2, election: {}, outcome: { tiebreak: null } } },
    { id: 13, item: null, question: 'Tea?' },
  ],
  attendance: [
    { id: 1, isEntitled: true },
    { id: 2, isEntitled: false },
  ],
  circumstances: { touched: { weights: { 1: '5' } } },
}
const at = '2026-03-14T19:00:00Z'
const actsOf = (type: string, fields = {}, setting = {}, ofFacts = {}) =>
  actsOfIncident({ type, at, ...fields }, { ...facts, ...ofFacts }, setting)
const kindsOf = (...given: Parameters<typeof actsOf>): string[] => actsOf(...given).map(({ kind }) => kind)

testRows(
  'incidents of one family are the same act',
  (types) => [...new Set(types.map((type) => kindsOf(type).join()))],
  [
    [['restored', 'restoredDraft', 'restoredMeeting', 'restoredComing', 'restoredResult'], ['restored']],
    [['countedAnyway', 'candidateDecided'], ['held']],
    [
      [
        'candidateDropped',
        'candidateRenamed',
        'candidateLeft',
        'nomineeErased',
        'standsAgain',
        'runOffChanged',
      ],
      ['candidates'],
    ],
    [['secondersChanged', 'proposerChanged'], ['terms']],
    [['answerReplaced', 'seenLinkAnswer', 'sharedLinkAnswer', 'sharedLinkBallot'], ['replaced']],
    [['added', 'putBack'], ['given']],
    [['proxyException', 'proxyRecorded'], ['proxyEntered']],
  ],
)

testRows(
  'some incidents are acts of the same name',
  kindsOf,
  [
    'copied',
    'runOffRepeated',
    'runOffErased',
    'listedTwice',
    'paper',
    'paperTakenBack',
    'enteredVoteDropped',
  ].map((type) => [type, [type]]),
)

const reworded = { before: 'Buy the boat', after: 'Sell the boat' }
const swapped = { before: 'Buy teh boat', after: 'Buy the boat' }
const [budget, plan] = ['Budget (0123456789abcdef)', 'Plan (fedcba9876543210)']

testRows('a difference from what was sent is an act, unless it is harmless or a candidate’s own', kindsOf, [
  ...['text', 'question', 'explanation'].map((what) => ['changed', { what, ...reworded }, ['words']]),
  ['changed', { what: 'text', ...swapped }, []],
  ['changed', { what: 'title', ...reworded }, []],
  ['changed', { what: 'place' }, []],
  ['changed', { what: 'answers' }, ['candidates']],
  ['changed', { what: 'majority' }, ['terms']],
  ['changed', { what: 'papers', before: budget, after: `${budget}, ${plan}` }, []],
  ['changed', { what: 'papers', before: '', after: plan }, []],
  ['changed', { what: 'papers', before: `${budget}, ${plan}`, after: plan }, ['papers']],
  ['itemChanged', { how: 'added' }, ['added']],
  ['itemChanged', { how: 'removed' }, []],
  ['itemChanged', { how: 'added', isSinceLinks: true }, ['changedSinceLinks']],
  ['putDiffers', { what: 'words', ...reworded }, ['words']],
  ['putDiffers', { what: 'words', ...swapped }, []],
  ['putDiffers', { what: 'words', ...reworded }, { isWorded: true }, ['worded']],
  ['putDiffers', { what: 'majority' }, ['terms']],
  ['putDiffers', { what: 'candidates' }, { isOfFloor: true }, []],
  ['withdrew', []],
  ['withdrew', { by: 'Ada' }, ['candidates']],
  ['leftOff', []],
  ['leftOff', { cause: 'removed' }, ['candidates']],
  ['extended', {}, {}, { long: { terms: { showsTotals: true } } }, ['extended']],
  ['extended', {}, {}, { long: { terms: {} } }, []],
])

const bo = { member: 1, name: 'Bo' }
const listed = { members: [1], names: ['Bo'] }
const gain = { ...bo, at, before: null, after: '5' }
const loss = { ...bo, at, before: '5', after: null }
const holderGone = { kind: 'holderGone', member: 3, name: 'Cy', at }

testRows('an act on the right to vote has the member, and their shares before and after', actsOf, [
  ['voteGained', listed, [{ kind: 'joined', ...gain }]],
  ['voteLost', { ...listed, since: 'invitation' }, [{ kind: 'taken', ...loss, wasMember: true }]],
  ['voteLost', { ...listed, cause: 'left' }, [{ kind: 'excluded', ...loss }]],
  ['added', { member: 2 }, [like({ after: '1' })]],
  ['struck', bo, [{ kind: 'taken', ...loss }]],
  ['struck', { ...bo, vote: 'stays' }, [{ kind: 'taken', ...bo, at }]],
  ['struck', { ...bo, hasOtherEntry: true }, [{ kind: 'twinStruck', ...bo, at }]],
  ['rightChanged', { ...bo, isEntitled: true }, [{ kind: 'given', ...gain }]],
  ['rightChanged', { ...bo, members: [1, 3], represented: ['Cy'] }, [{ kind: 'taken', ...loss }, holderGone]],
  ['removed', bo, [{ kind: 'removed', ...bo, at }]],
  ['removed', { member: 2, members: [2, 3], represented: ['Cy'] }, [holderGone]],
  [
    'sharesChanged',
    listed,
    { shares: [['2', '5']] },
    [{ kind: 'reweighed', member: 1, before: '2', after: '5', at }],
  ],
  ['weightChanged', { ...bo, before: '2', after: '5' }, [{ kind: 'reweighed', ...gain, before: '2' }]],
  ['proxyRecorded', { ...bo, holder: 'Cy', how: 'ended' }, [{ kind: 'proxyEnded', ...bo, holder: 'Cy', at }]],
])

const tenEnvelopes = { long: { incidents: [{ type: 'postCounted', envelopes: 10 }] } }

testRows('votes in advance and envelopes are told by why they did not count', kindsOf, [
  ...['wording', 'title', 'answers', 'lapsed'].map((cause) => [
    'advanceLeftOut',
    { ...listed, cause },
    ['advanceLapsed'],
  ]),
  ['advanceLapsed', { ...listed, cause: 'wording' }, { isBeforeOpening: true }, ['advanceDropped']],
  ['advanceLapsed', { ...listed, cause: 'voter' }, []],
  ['advanceLeftOut', { ...listed, cause: 'noVote' }, []],
  ['advanceChanged', listed, ['advanceKept']],
  ['postCounted', { setAside: 0 }, ['papersCounted']],
  ['postCounted', { setAside: 1 }, ['papersCounted', 'envelopesClosed']],
  ['slipsChanged', { added: 0, removed: 1 }, { ticked: 11 }, tenEnvelopes, ['envelopesRemoved']],
  ['slipsChanged', { added: 0, removed: 1 }, { ticked: 10 }, tenEnvelopes, []],
  ['slipsChanged', { added: 1, removed: 0 }, { ticked: 11 }, tenEnvelopes, []],
  ['slipsChanged', { added: 1, removed: 2 }, ['envelopesRemoved']],
  ['slipsChanged', { added: 1, removed: 1 }, []],
])

testRows('an act concerns only the items or votes of its incident', actsOf, [
  ['chairChanged', [{ kind: 'castingVote', polls: [11], at }]],
  ['changed', { what: 'order' }, [{ kind: 'terms', polls: [12], at }]],
  ['paper', { number: 2 }, [like({ polls: [12] })]],
  ['paper', { item: 2 }, [like({ items: [2] })]],
  ['paper', { titles: ['Roof'] }, { items: [2] }, [like({ items: [2] })]],
  ['paper', { titles: ['Roof'] }, [like({ items: [1] })]],
  ['paper', { question: 'Who?' }, [like({ items: [2] })]],
  ['paper', { question: '' }, [like({ items: undefined, polls: undefined })]],
])

testRows('an act has its officer and reason, but never the time of a ballot', actsOf, [
  [
    'countedAnyway',
    { by: 'Ada', reason: 'Agreed' },
    { byId: 8 },
    [{ kind: 'held', by: 'Ada', byId: 8, reason: 'Agreed', at }],
  ],
  ['countedAnyway', {}, { byId: 8 }, [{ kind: 'held', at }]],
  [
    'postCounted',
    { enteredBy: 'Bo', by: 'Ada', witness: 'Cy', envelopes: 9 },
    { byId: 8 },
    [{ kind: 'papersCounted', by: 'Bo', confirmedBy: 'Ada', witness: 'Cy', count: 9, at }],
  ],
  ['ballotReplaced', [{ kind: 'replaced', count: 1 }]],
  ['seenLinkBallot', [{ kind: 'replaced', count: null }]],
])

test('a substitution takes only what the delegate was using, and handing the place back ends that', () => {
  const out = { type: 'substituted', at, member: 1, name: 'Bo', substitute: 2, substituteName: 'Flo' }
  const back = { ...out, member: 2, name: 'Flo', substitute: 1, substituteName: 'Bo', isContested: false }
  function actsAfter(fields: object): unknown[] {
    const incidents = [{ ...out, isContested: false, ...fields }, back]
    return incidents
      .flatMap((one) =>
        actsOfIncident(one, { items: [], polls: [], attendance: [], rollChanges: [], incidents }, {}),
      )
      .map(({ kind, member, items }) => [kind, member, items])
  }
  assert.deepEqual(actsAfter({}), [])
  assert.deepEqual(actsAfter({ items: [4] }), [
    ['displaced', 1, [4]],
    ['given', 1, [4]],
  ])
  assert.deepEqual(actsAfter({ items: [4], isContested: true }), [
    ['displaced', 1, undefined],
    ['given', 1, undefined],
  ])
})
