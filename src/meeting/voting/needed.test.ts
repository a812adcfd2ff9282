import { like, testRows } from '../../../test/support/rows.ts'
import { moreThanHalf, ofAll, quorumFor } from './needed.ts'
import { leastTurnout } from './turnout.ts'
import { defaultMajority, usualRules } from './usual-rules.ts'
import { countsHeads } from './weights.ts'
import { withoutAdvance } from './franchise.ts'

const withHalf = (more) => ({ ...moreThanHalf, ...more })
const shares = { entitled: '100', present: '30', represented: '10', advance: '10' }
const bound = (limit) => ({ reach: 'atLeast', limit })
const census = { entitled: 10, call: 1, needed: 3, quorate: true, shares }

testRows(
  'a majority’s own quorum holds beside the meeting’s',
  (majority, more) => quorumFor(majority, { ...census, ...more }, 4),
  [
    [null, { call: 2 }, { needed: 3, quorate: true }],
    [{ quorum: [2, 5] }, {}, { needed: 4, quorate: true }],
    [{ quorum: [2, 5] }, { members: 20, needed: 9 }, { needed: 8, quorate: false }],
    [{ quorum: [1, 2] }, { needed: 9, quorate: false }, { needed: 9, quorate: false }],
    [{ quorum: [1, 1], quorumAtSecondCall: { persons: 4 } }, { call: 2 }, { needed: 4, quorate: true }],
    [{ sharesQuorum: [1, 2] }, {}, like({ quorate: true })],
    [{ sharesQuorum: [1, 2] }, { presentAlone: true }, like({ quorate: false })],
    [
      { sharesQuorumAtSecondCall: [3, 4] },
      { call: 2, shares: { ...shares, quorum: bound('80') } },
      like({ quorate: false, shares: like({ quorum: bound('75') }) }),
    ],
    [
      { sharesQuorum: [1, 4] },
      { shares: { ...shares, quorum: bound('40') } },
      like({ shares: like({ quorum: bound('40') }) }),
    ],
    [
      { sharesQuorum: [1, 2] },
      { shares: { ...shares, quorum: bound('40') } },
      like({ shares: like({ quorum: bound('50') }) }),
    ],
  ],
)

testRows(
  'a long vote needs the higher of its own turnout and its majority’s quorum',
  (turnout, majority, more) =>
    leastTurnout(turnout, { majority, census: { ...census, ...more }, barred: [] }).turnout,
  [
    [null, null, {}, undefined],
    [{ persons: 12 }, null, {}, { members: 12 }],
    [{ persons: 12 }, null, { class: {} }, { members: 10 }],
    [{ persons: 10 }, null, { presiding: {} }, { members: 9 }],
    [{ persons: 2 }, { quorum: [1, 3] }, { presiding: {} }, { members: 3 }],
    [{ by: 'heads', need: [1, 2] }, { quorum: [1, 3] }, {}, { members: 5 }],
    [{ by: 'shares', need: [1, 3] }, { sharesQuorum: [1, 4] }, {}, { shares: '33.333334' }],
    [{ by: 'shares', need: [1, 3] }, { sharesQuorum: [1, 2] }, {}, { shares: '50' }],
  ],
)

testRows('without a meeting, those present are all who are entitled', ofAll, [
  [null, null],
  [{ base: 'present' }, { base: 'entitled' }],
  [
    { base: 'cast', and: { base: 'present' } },
    { base: 'cast', and: { base: 'entitled' } },
  ],
])

const toBeElected = { toBeElected: moreThanHalf }
testRows('a question that names no majority has that of its kind', defaultMajority, [
  [{}, { kind: 'choice' }, null],
  [{}, { election: { method: 'each' } }, 'ordinary'],
  [{}, { election: { method: 'limited' } }, null],
  ...['single', 'limited', 'approval'].map((method) => [
    toBeElected,
    { election: { method } },
    'toBeElected',
  ]),
  [toBeElected, { election: { method: 'meek' } }, null],
  [toBeElected, { kind: 'motion' }, 'ordinary'],
  [toBeElected, { bloc: [], office: 'signer' }, 'toBeElected'],
  [toBeElected, { bloc: [], office: ['signer', 'teller'] }, 'ordinary'],
])

testRows(
  'the usual rules ask for no quorum, allow no proxy, and let a tie fail',
  (name) => usualRules[name],
  [
    ['quorum', null],
    ['mandates', like({ allowed: false })],
    ['secretVotes', true],
    ['latecomersVote', true],
    ['majorities', { ordinary: moreThanHalf, statutes: withHalf({ need: [2, 3], atLeast: true }) }],
  ],
)

testRows('a majority counts heads unless all its parts count shares', countsHeads, [
  [{}, true],
  [{ by: 'shares' }, false],
  [{ by: 'shares', and: {} }, true],
  [{ by: 'shares', and: { by: 'shares' } }, false],
  [{ by: 'shares', minimum: {} }, true],
])

testRows(
  'votes in advance that are left out no longer count for the quorum',
  (at, recorded, members) =>
    withoutAdvance(
      {
        rules: { quorum: { at, persons: 3 }, call: 1 },
        roll: new Map(),
        recorded,
        standings: { present: [1], represented: [], advance: new Set([2, 3]) },
        census: { ...census, present: 1, represented: 0, members: 12 },
      },
      members,
    ).census,
  [
    ['vote', true, [2], like({ quorate: false, advance: 1, members: 12, shares: like({ advance: '1' }) })],
    ['opening', true, [2, 3], like({ quorate: true, advance: undefined })],
    ['opening', false, [2], like({ quorate: false })],
  ],
)
