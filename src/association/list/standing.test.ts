import assert from 'node:assert/strict'
import { test } from 'node:test'
import { read, today } from '../../../test/support/lists.ts'
import { isInvited, type Known, planImport } from '../members/match.ts'

const meaningOf = (one) => (one.entitled ? 'votes' : isInvited(one) ? 'voteless' : 'left')
const meanings = (text: string, choices = {}) => read(text, choices).members.map(meaningOf).join(' ')

test('a list tells members without a vote from those who have left', () => {
  assert.equal(meanings('Name;May vote;Left\nAnna;yes;\nBo;no;\nCy;no;2020-01-01'), 'votes voteless left')
  assert.equal(meanings('Name;Active\nAnna;yes\nBo;no'), 'votes left')
  assert.equal(meanings('number,name,email,entitled,left\n"","Bo","","false",""'), 'left')
  const list = 'Name;Status\nAnna;Jugend\nBo;ausgetreten\nCy;non-voting\nDi;gestrichen'
  assert.equal(meanings(list), 'votes left voteless votes')
  const statuses = { jugend: false, ausgetreten: false, gestrichen: 'left' }
  assert.equal(meanings(list, { statuses }), 'voteless left voteless left')
})

test('a member without a vote who is missing from one list gets no vote from the next', () => {
  const plan = (one: Known, text: string) =>
    planImport([one], read(text).members, { answers: {}, keepsOthers: false, today })
  const bo = { id: 1, name: 'Bo', number: null, email: null, left: null, weight: '1', entitled: false }
  const child = plan(bo, 'Name;May vote\nBo;no').changed[0]!.after
  const gone = plan(child, 'Name\nAnna').gone[0]!.after
  const back = plan(gone, 'Name\nBo').changed[0]!.after
  assert.deepEqual([bo, child, gone, back].map(meaningOf), ['left', 'voteless', 'left', 'voteless'])
})
