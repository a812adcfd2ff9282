import assert from 'node:assert/strict'
import { test } from 'node:test'
import { amendment, item, motion, standing, stateOf } from '../../../../../test/support/page-state.ts'
import { termsToPut } from '../../forms/terms/terms.ts'
import { nextTerms, unstartedAfter, withUnstarted } from './chosen.ts'
import { jointTerms } from './joint.ts'
import { reviewed } from './review.ts'

const heading = item(1, { state: 'now' })
const subItems = [2, 3, 4].map((id) => item(id, { kind: 'motion', parent: 1, text: `Text ${id}.` }))
const secret = { secrecy: { mode: 'secret' }, barred: [7] }

/** The state after the chair has changed these terms in the review of the first item. */
function choosing(state, changes: object, review: object = {}, asked: object = {}) {
  const terms = { ...nextTerms(state, state.agenda[0], termsToPut(state.agenda[0], state)), ...asked }
  return {
    ...state,
    unstarted: unstartedAfter(state, { terms }, { terms: { ...terms, ...changes }, ...review }),
  }
}

test('a joint vote has the terms that its items have kept, and takes no item with others', () => {
  const all = stateOf([heading, ...subItems], { nextTerms: { 2: secret, 3: secret, 4: secret } })
  const { items, mode, barred } = jointTerms(all, heading, 'motion')
  assert.deepEqual([items, mode, barred], [[2, 3, 4], 'secret', [7]])
  assert.deepEqual(jointTerms({ ...all, nextTerms: { 3: secret } }, heading, 'motion').items, [2, 4])
  const ordinary = { majority: { majority: all.assembly.rules.majorities.ordinary, isMajorityChosen: true } }
  const joint = jointTerms({ ...all, nextTerms: { 2: ordinary } }, heading, 'motion')
  assert.deepEqual([joint.items, joint.isMajorityChosen], [[2, 3, 4], false])
})

test('choices that are not started stay, and only secrecy and bars pass to an amendment', () => {
  const changes = { mode: 'secret', barred: [7], question: 'Pay?' }
  const state = choosing(stateOf([motion(), amendment(2, 'Pay 110')]), changes, { majority: 'statutes' })
  const gist = ({ mode, barred, question, majority }) => [mode, barred, question === 'Pay?', majority]
  assert.deepEqual(gist(nextTerms(state, state.agenda[0])), ['secret', [7], true, 'statutes'])
  assert.deepEqual(gist(nextTerms(state, state.agenda[1])), ['secret', [7], false, null])
  const repeat = { ...termsToPut(motion(), state), repeats: 7 }
  assert.equal(withUnstarted(state, repeat).mode, 'secret')
  const edited = motion({ text: 'Pay 130', draft: { question: '', barred: [8] } })
  assert.deepEqual(gist(nextTerms({ ...state, agenda: [edited] }, edited)), [
    'secret',
    [8],
    false,
    'statutes',
  ])
})

test('the choices for a run-off or a side question are not the item’s', () => {
  const office = item(1, { kind: 'election', voted: true })
  assert.equal(choosing(stateOf([office]), { barred: [7] }, {}, { repeats: 7 }).unstarted[1], undefined)
  assert.deepEqual(choosing(stateOf([motion()]), { barred: [7] }, {}, { purpose: 'side' }).unstarted, {})
})

test('a run-off keeps its secrecy and its bars until it has a result', () => {
  const office = item(1, { kind: 'election', voted: true })
  const before = stateOf([office], { result: { id: 7 } })
  const state = choosing(before, { mode: 'secret', barred: [3] }, {}, { repeats: 7 })
  const runOff = { ...termsToPut(office, before), mode: 'named', repeats: 7 }
  const { mode, barred } = withUnstarted(state, runOff)
  assert.deepEqual([mode, barred], ['secret', [3]])
  assert.deepEqual(withUnstarted({ ...state, result: { id: 8 } }, runOff), runOff)
})

test('an election that needed more than half still does when an edit gives it a second seat', () => {
  const office = item(1, {
    kind: 'election',
    draft: { kind: 'election', question: '', election: { method: 'limited', seats: 2 } },
  })
  const kept = { method: { method: 'single' }, majority: { majority: null } }
  const { election, majority } = nextTerms(stateOf([office], { nextTerms: { 1: kept } }), office)
  assert.deepEqual([election, majority.need], [{ method: 'limited', seats: 2 }, [1, 2]])
})

test('an election with too few names tells the server what was chosen', () => {
  const office = item(1, { kind: 'election', candidates: standing('Ada', 'Bo') })
  const state = stateOf([office])
  const election = { method: 'limited', seats: 3 }
  const { terms } = reviewed(state, { terms: { ...termsToPut(office, state), election } })
  assert.deepEqual([terms.election.seats, terms.chosenElection.election], [2, election])
})
