import assert from 'node:assert/strict'
import { test } from 'node:test'
import { withProposalInText } from './pasted-motion.ts'

const movers = 'Proposed: Ada Seconded: Ben'

test('a proposal in an item’s line heads its text, and the title keeps no figure', () => {
  for (const [line, below, title, words = line] of [
    ['Fees: That the fee be £110.', movers, 'Fees', 'That the fee be £110.'],
    ['That the fee be £110', 'The hall costs £20 more.', 'That the fee be …'],
    ['Der Beitrag steigt auf 110 Euro', 'Siehe Anlage', 'Der Beitrag steigt auf …'],
    ['The club sells its old boat.', 'It leaks.', 'The club sells its old boat.'],
    ['Sell the boat', movers, 'Sell the boat'],
  ])
    assert.deepEqual(withProposalInText({ title: line, text: below, kind: 'motion' }), {
      title,
      text: `${words}\n${below}`,
    })
})

test('a title that brings a special majority stays whole', () => {
  const title = 'Name: That the constitution be amended as enclosed'
  assert.equal(withProposalInText({ title, text: movers, kind: 'motion' }).title, title)
})

test('a heading above its wording, a motion of one line and a report stay as they are', () => {
  for (const [title, text, kind] of [
    ['Budget 2027', 'The budget is adopted.', 'motion'],
    ['A boat for £900', 'The club buys the Swan for £900.', 'motion'],
    ['That the fee be £110.', '', 'motion'],
    ['Report on the £900 grant', 'See the paper', 'report'],
  ])
    assert.deepEqual(withProposalInText({ title, text, kind }), { title, text })
})
