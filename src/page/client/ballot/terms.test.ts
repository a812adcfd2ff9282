import assert from 'node:assert/strict'
import { test } from 'node:test'
import { presets } from '../../../meeting/assembly/presets.ts'
import type { Majority } from '../live/assembly/protocol.ts'
import { answersOf, type Asked, needsSentence, spokenAnswers } from './terms.ts'
import { termsLine } from './terms-line.ts'

const motion: Asked = {
  question: '?',
  kind: 'motion',
  answers: ['Ja', 'Nein', 'Enthaltung'],
  roles: ['yes', 'no', 'abstain'],
}
const half: Majority = { base: 'decided', need: [1, 2], atLeast: false, tie: 'lot' }

test('the usual answers are translated, and no others', () => {
  assert.deepEqual(answersOf(motion), ['Yes', 'No', 'Abstain'])
  for (const other of [
    { ...motion, answers: ['Ja, ab Mai', 'Nein', 'Enthaltung'] },
    { question: '?', answers: ['Ja', 'Oui'] },
    { question: '?', answers: ['Ja', 'Non'], election: { method: 'single', seats: 1 } },
  ] satisfies Asked[])
    assert.deepEqual(answersOf(other), other.answers)
})

test('a usual word with another role says what it counts as', () => {
  assert.deepEqual(answersOf({ ...motion, roles: ['no', 'yes', 'abstain'] }), [
    'Ja (counts as no)',
    'Nein (counts as yes)',
    'Enthaltung',
  ])
})

test('a ballot names the share that is needed, and what it is counted of', () => {
  const needs = (majority: Partial<Majority>, terms: Partial<Asked> = {}): string =>
    needsSentence({ ...motion, ...terms, majority: { ...half, ...majority } })
  assert.match(needs({}), /simple majority.*by lot/)
  assert.match(needs({ base: 'cast' }), /more than half .* abstentions included/)
  assert.match(needs({ need: [2, 3], atLeast: true }), /^[^.]*at least two thirds of the yes and no votes\.$/)
  assert.match(needs({ base: 'entitled', need: [4, 5], atLeast: true }), /at least 4\/5 of the members/)
  assert.match(needs({ minimum: { need: [1, 3], atLeast: true } }), /also needs at least a third/)
  assert.match(needs({}, { kind: 'choice' }), /more than half of the votes\.$/)
  assert.match(needs({}, { kind: 'election', election: { method: 'single', seats: 1 } }), /non-blank ballots/)
})

test('the line of terms takes a named majority from the rules', () => {
  const rules = {
    ...presets.de,
    majorities: { statutes: { ...half, need: [3, 4], atLeast: true } satisfies Majority },
  }
  assert.equal(
    termsLine({ ...motion, mode: 'secret', majority: 'statutes' }, rules),
    'Secret ballot · at least three quarters',
  )
})

test('a ballot on one name is read out with its three answers', () => {
  const election = { method: 'each', seats: 1 } as const
  const spoken = (...answers: string[]) =>
    spokenAnswers({ question: '?', kind: 'election', answers, election })
  assert.match(spoken('Pia'), /^Yes, No,? and Abstain \(Pia\)$/)
  assert.equal(spoken('Pia', 'Quin'), 'Pia and Quin')
})
