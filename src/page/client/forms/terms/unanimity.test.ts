import { census } from '../../../../../test/support/page-state.ts'
import { testRows } from '../../../../../test/support/rows.ts'
import { mightAllMiss } from './unanimity.ts'

const twoThirds = { base: 'decided', need: [2, 3], atLeast: true, tie: 'fails' }
const halfOfAll = { base: 'entitled', need: [1, 2], atLeast: false, tie: 'fails' }
const halfOfShares = { ...halfOfAll, by: 'shares' }
const holding = (present: string) => ({ shares: { entitled: '100', present, represented: '0' } })
const ofClass = { class: { name: 'Rowers', members: [1, 2] } }

testRows(
  'whether a yes from all six who are here, of ten, might miss a majority',
  (majority, assembly, terms) => mightAllMiss(majority, { ...census, rules: {}, ...assembly }, terms),
  [
    [twoThirds, {}, {}, false],
    [twoThirds, {}, ofClass, false],
    [twoThirds, { quorate: false }, {}, false],
    [{ ...twoThirds, base: 'present' }, {}, { barred: [1, 2, 3] }, false],
    [halfOfAll, {}, {}, false],
    [halfOfAll, { present: 5 }, {}, true],
    [halfOfAll, { present: 5, represented: 1 }, {}, false],
    [halfOfAll, {}, { barred: [1, 2] }, true],
    [halfOfAll, {}, ofClass, true],
    [halfOfAll, { entitled: 11, rules: { castingVoteOnly: true } }, {}, true],
    [halfOfShares, holding('51'), {}, false],
    [halfOfShares, holding('50'), {}, true],
    [halfOfShares, holding('90'), { barred: [1] }, true],
    [{ ...twoThirds, and: halfOfShares }, holding('50'), {}, true],
    [{ ...twoThirds, quorum: [6, 10] }, {}, {}, false],
    [{ ...twoThirds, quorum: [7, 10] }, {}, {}, true],
    [{ ...twoThirds, quorum: [7, 10] }, { represented: 1 }, {}, false],
    [{ ...twoThirds, quorum: [7, 10] }, { represented: 1, presentAlone: true }, {}, true],
    [{ ...twoThirds, leastCast: { persons: 6 } }, {}, {}, false],
    [{ ...twoThirds, leastCast: { persons: 7 } }, {}, {}, true],
  ],
)
