import assert from 'node:assert/strict'
import { test } from 'node:test'
import { minutesOf } from '../../../test/support/minutes-sample.ts'
import { withFormat } from './format.ts'

test('a vote in advance that is left out raises the format only if its member still has a vote', () => {
  const { format: _, ...facts } = minutesOf().facts
  const leftOut = {
    at: '2026-03-14T19:11:00+01:00',
    members: [4],
    number: 1,
    question: 'Roof?',
    title: 'Roof',
  }
  const formatWith = (cause: 'noVote' | 'question'): string =>
    withFormat({ ...facts, advanceVoters: [], incidents: [{ type: 'advanceLeftOut', cause, ...leftOut }] })
      .format
  assert.equal(formatWith('noVote'), 'plenum-minutes-3')
  assert.equal(formatWith('question'), 'plenum-minutes-4')
})
