import { testRows } from '../../../../../test/support/rows.ts'
import { storedMajority } from '../../../../meeting/voting/item-terms.ts'
import { keepingRelations, placeUnder, recastFields } from './placing.ts'

const item = (id, more) => ({
  id,
  kind: 'motion',
  parent: null,
  title: 'Books',
  text: '',
  draft: null,
  ...more,
})
const draft = { question: '', majority: 'statutes', mode: 'secret', barred: [3] }
const agenda = [item(1, { draft }), item(2, { kind: 'other', draft }), item(3, { parent: 2 }), item(4)]
const further = item(9, { parent: 1, relation: 'independent' })

testRows(
  'no move and no other kind makes a clause, or leaves the majority of the former place',
  (motion, change) => {
    const after = { ...motion, ...change, ...recastFields(agenda, motion, change) }
    return [after.relation, storedMajority(agenda, after)]
  },
  [
    [item(9), { parent: 1 }, ['independent', 'statutes']],
    [item(9, { parent: 1, kind: 'other' }), { kind: 'motion' }, ['independent', 'statutes']],
    [further, { relation: 'rival' }, ['rival', 'statutes']],
    [further, { parent: 2 }, ['independent', 'statutes']],
    [further, { parent: 4 }, ['independent', null]],
  ],
)

testRows(
  'only undecided motions without a relation are kept from becoming clauses',
  (kind, more) =>
    keepingRelations({ agenda: [item(1, { kind }), item(2, { parent: 1, ...more })] }, item(1, { kind })),
  [
    ['other', {}, [{ type: 'item', item: 2, relation: 'independent' }]],
    ['other', { relation: 'rival' }, []],
    ['other', { voted: true }, []],
    ['other', { kind: 'report' }, []],
    ['other', { parent: null }, []],
    ['motion', {}, []],
  ],
)

testRows(
  'only a motion under an item is sent with a relation',
  (change) => recastFields(agenda, item(9), change),
  [
    [{ parent: 2 }, { parent: 2, relation: 'independent' }],
    [{ parent: 2, kind: 'report' }, {}],
    [{ kind: 'motion' }, {}],
  ],
)

testRows(
  'a counter-motion to a counter-motion stands beside it',
  (parent, relation) =>
    placeUnder([item(1), item(2, { parent: 1, relation: 'rival' })], parent, relation).parent,
  [
    [1, 'rival', 1],
    [2, 'rival', 1],
    [2, 'independent', 2],
  ],
)
