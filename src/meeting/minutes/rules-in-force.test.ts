import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../test/support/assembly.ts'
import type { Majority } from '../assembly/data.ts'
import { rulesInForce } from './rules-in-force.ts'

test("the minutes state a majority's own quorum, as it holds at this call", () => {
  const { ordinary } = houseRules.majorities
  const strict = { ...ordinary, quorum: [1, 2], quorumAtSecondCall: { persons: 7 } } as Majority
  const stated = (call: 1 | 2, dissolution: Majority) =>
    rulesInForce(
      { ...houseRules, call, majorities: { ...houseRules.majorities, dissolution } },
      [dissolution],
      'en',
      ': ',
    ).find((line) => line.startsWith('Majority "dissolution"')) ?? ''
  assert.match(stated(1, strict), /, Quorum: at least 1\/2 of all entitled members$/)
  assert.match(stated(2, strict), /, Quorum: at least 7 members$/)
  assert.match(stated(2, { ...strict, quorumAtSecondCall: undefined }), /tie( fails)?$/)
})
