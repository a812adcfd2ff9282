import {
  carried,
  inAssembly,
  item,
  motion,
  resultOf,
  stateOf,
} from '../../../../../test/support/page-state.ts'
import { like, testRows } from '../../../../../test/support/rows.ts'
import { maxAtTable } from '../../../../meeting/parts/hall/data.ts'
import { annulmentFor, formerEntries, hasOtherVoters, withLastAnnulled } from './change.ts'
import { t } from './texts.ts'

const typedUp = { details: { typedUpBy: 'Ada' } }
const annulment = { type: 'annul', poll: 7, reason: t('change.reason'), isSlip: true, isMistyped: false }

testRows(
  '"Change" annuls only the last result, and only if its replacement can be recorded',
  (replaces, more) => annulmentFor(stateOf([], { result: resultOf({}), ...more }), { replaces }),
  [
    [7, {}, [annulment]],
    [7, inAssembly({ quorate: false }), []],
    [7, inAssembly({ quorate: false, needed: 0 }), [annulment]],
    [undefined, {}, []],
    [6, {}, []],
    [7, { result: null }, []],
    [7, { result: resultOf({}, { annulled: { reason: 'Wrong' } }) }, []],
    [7, { poll: { id: 8 } }, []],
    [7, { ...typedUp, ...inAssembly({ present: maxAtTable }) }, [like({ isMistyped: true })]],
    [7, { ...typedUp, ...inAssembly({ present: maxAtTable + 1 }) }, [annulment]],
  ],
)

const annulled = like({ voted: false, outcome: { verdict: 'annulled', names: [] } })
const stands = like({ voted: true })

testRows(
  'the annulment reopens the items of the last result',
  (result) => withLastAnnulled(stateOf([motion(carried), item(2, carried)], { result })).agenda,
  [
    [resultOf({}), [annulled, stands]],
    [resultOf({}, { items: [2] }), [stands, annulled]],
    [null, [stands, stands]],
  ],
)

const polls = [
  { id: 5, item: 1, annulled: {} },
  { id: 6, item: 2, annulled: {} },
  { id: 7, item: 1 },
]

testRows(
  'former entries are the annulled ones of the item, and the one that is being changed',
  (facts, replaces) => formerEntries(motion(), facts, { replaces }).map(({ id }) => id),
  [
    [{ polls }, undefined, [5]],
    [{ polls }, 7, [5, 7]],
    [undefined, 7, []],
  ],
)

const left = { went: '19:30' }
const attendance = [
  { id: 1, stays: [left, { went: null }] },
  { id: 2, stays: [left] },
]
const inPerson = (id: number) => ({ id, holder: null })

testRows(
  'a replacement has other voters if their number differs, or if one has left',
  (present, electors) =>
    hasOtherVoters(stateOf([]), { attendance }, { decision: { census: { present } }, electors }),
  [
    [6, undefined, false],
    [6, [inPerson(1)], false],
    [5, [inPerson(1)], true],
    [6, [inPerson(1), inPerson(2)], true],
    [6, [{ id: 2, holder: 1 }], false],
  ],
)
