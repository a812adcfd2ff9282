import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { incidentKinds } from '../incidents/kinds.ts'
import { touchesContest } from './standing-officers.ts'

const holding = (fields): string[] =>
  Object.keys(incidentKinds).filter((type) => touchesContest({ type, ...fields }, { name: 'Ada' }))

/** The kinds for which an officer gives a reason. Only their types say so, and those exist only in the source. */
const reasoned = Array.from(
  readFileSync(new URL('../incidents/kinds.ts', import.meta.url), 'utf8').matchAll(/(\w+): kind<([^(]*)\(/g),
).flatMap(([, type, fields]) => (/reason/i.test(fields) ? [type] : []))

/** A comment is no vote, and only meetings have the next three. The others end the vote, so that no count is left to hold. */
const harmless = [
  'commentHidden',
  'proxyException',
  'rightChanged',
  'electionAnnulled',
  'countedAnyway',
  'abandoned',
  'calledOff',
]

test('each act of a candidate that needs a reason holds the count, unless it is named as harmless', () => {
  assert.ok(reasoned.includes('paperTakenBack'))
  assert.deepEqual(
    holding({ name: 'Bo', reason: 'Late' }),
    reasoned.filter((type) => !harmless.includes(type)),
  )
})

test('a candidate may withdraw, and enter a nomination that came in time', () => {
  for (const type of ['withdrew', 'leftOff', 'nominationEntered'])
    assert.ok(!holding({ name: 'Ada' }).includes(type), type)
})
