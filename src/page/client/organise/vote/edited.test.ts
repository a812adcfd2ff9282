import assert from 'node:assert/strict'
import { test } from 'node:test'
import { titleFrom } from './edited.ts'

const motion = (question: string) => ({ terms: { question } })
const election = (question: string) => ({ terms: { question, election: { method: 'single', seats: 1 } } })
const titleOf = (...questions: object[]): string => titleFrom({ questions, until: '2027-03-31T20:00' })

test('a vote without a title is named by its one motion or by its offices, and never by one of several motions', () => {
  assert.equal(titleOf(motion('Buy a boat?')), 'Buy a boat?')
  assert.equal(titleOf(election('Chair'), election('Treasurer')), 'Chair, Treasurer')
  assert.equal(titleOf(motion('Buy a boat?'), motion('Sell the shed?')), 'Vote in March 2027')
  assert.equal(titleOf(motion('Buy a boat?'), election('Chair')), 'Vote in March 2027')
  assert.equal(titleOf(motion(''), motion('')), '')
})
