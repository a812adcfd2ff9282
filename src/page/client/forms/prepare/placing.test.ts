import assert from 'node:assert/strict'
import { test } from 'node:test'
import { testRows } from '../../../../../test/support/rows.ts'
import { termsFor } from '../../../../meeting/voting/item-terms.ts'
import { usualRules } from '../../../../meeting/voting/usual-rules.ts'
import { doubtOn } from '../terms/open-majority.ts'
import { termsToPut } from '../terms/terms.ts'
import { isMajorityInDoubt, keepingRelations, placedFields, recastFields, usualPlacing } from './placing.ts'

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
const agenda = [
  item(1, { draft }),
  item(2, { kind: 'other', draft }),
  item(3, { parent: 2 }),
  item(4),
  item(5, { kind: 'other', voted: true, draft }),
]
const state = { agenda, assembly: { rules: usualRules }, details: {} }
const termsOf = (motion) => termsFor(agenda, motion, usualRules)

function added(parent, placing = {}, title = 'Books') {
  const motion = item(9, { parent, title })
  return { ...motion, ...placedFields(state, motion, { ...usualPlacing, ...placing }) }
}

test('a further decision has the majority of its own title, and the secrecy and bars of its motion', () => {
  assert.deepEqual(termsOf(added(1)), { majority: 'ordinary', mode: 'secret', barred: [3] })
  assert.equal(termsOf(added(5)).majority, 'ordinary')
  const special = [
    added(1, { majority: 'above' }),
    added(1, { relation: 'rival' }),
    added(2),
    added(4, {}, 'Change of the statutes'),
  ]
  for (const motion of special) assert.equal(termsOf(motion).majority, 'statutes')
  assert.deepEqual(
    [1, 2, 4].map((parent) => isMajorityInDoubt(state, item(9, { parent }), usualPlacing)),
    [true, false, false],
  )
})

test('a further decision that names the club rules stores no guess, so its vote asks', () => {
  for (const words of [
    { title: 'To put the constitution online' },
    { text: 'The constitution is amended.' },
  ]) {
    const motion = item(9, { parent: 4, ...words })
    assert.equal(
      doubtOn(state, { ...motion, ...placedFields(state, motion, usualPlacing) })?.about,
      'statutes',
    )
  }
})

test('a simple majority that was chosen for a motion answers nothing about the motions under it', () => {
  const answered = item(1, { text: 'The rules go online.', draft: { question: '', majority: 'ordinary' } })
  const [further, rival] = ['independent', 'rival'].map((relation, n) => ({
    ...answered,
    ...{ id: n + 2, parent: 1, relation, text: 'The constitution is amended.' },
  }))
  const all = [answered, further, rival]
  assert.deepEqual(
    all.map((one) => termsToPut(one, { ...state, agenda: all }).majority),
    ['ordinary', null, null],
  )
})

test('no move and no other kind makes a clause, or leaves the majority of the former place', () => {
  const recast = (motion, change) => {
    const after = { ...motion, ...change, ...recastFields(state, motion, change) }
    return [after.relation, termsOf(after).majority]
  }
  assert.deepEqual(recast(item(9), { parent: 1 }), ['independent', 'ordinary'])
  assert.deepEqual(recast(item(9, { parent: 1, kind: 'other' }), { kind: 'motion' }), [
    'independent',
    'ordinary',
  ])
  assert.deepEqual(recast(added(1), { relation: 'rival' }), ['rival', 'statutes'])
  assert.deepEqual(recast(added(1), { parent: 2 }), ['independent', 'statutes'])
  assert.deepEqual(keepingRelations(state, agenda[1]), [{ type: 'item', item: 3, relation: 'independent' }])
})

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
  (change) => recastFields(state, item(9), change),
  [
    [{ parent: 2 }, { relation: 'independent' }],
    [{ parent: 2, kind: 'report' }, {}],
    [{ kind: 'motion' }, {}],
  ],
)
