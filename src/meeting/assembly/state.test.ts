import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../test/support/assembly.ts'
import { Random } from '../../../test/support/random.ts'
import { attendeeOf, meetingOf } from '../../../test/support/view.ts'
import type { AssemblyFact } from '../model/facts.ts'
import { applyToAssembly, buildAssembly, countAssembly } from './state.ts'

test('recounting the affected members gives the same result as a full count, even if holders have too many mandates', () => {
  const random = new Random(1)
  const roll = Array.from({ length: 10 }, (_, id): [number, string, boolean] => [id, '', false])
  const rules = { ...houseRules, mandates: { ...houseRules.mandates, perHolder: 1 } }
  const assembly = buildAssembly(
    { rules, isFixed: true, recorded: null, roll, mandates: [], questions: [] },
    0,
    0,
  )
  const meeting = meetingOf({ attendees: [attendeeOf(0), attendeeOf(1)], assembly })
  countAssembly(meeting, 0)
  for (let step = 0; step < 1000; step++) {
    const member = random.below(10)
    const mandate = {
      principal: member,
      principalName: '',
      holder: random.below(3),
      holderName: '',
      source: 'self',
    } as const
    const fact = random.pick<AssemblyFact>([
      { type: 'rollChanged', member, name: '', entitled: random.chance(0.7) },
      { type: 'mandated', given: [mandate], ended: [] },
      { type: 'mandated', given: [], ended: [assembly.mandates.get(member) ?? mandate] },
    ])
    applyToAssembly(meeting, fact, 0)
    const counted = structuredClone([assembly.valid, assembly.standings, assembly.counting])
    countAssembly(meeting, 0)
    assert.deepEqual(counted, [assembly.valid, assembly.standings, assembly.counting], `step ${step}`)
  }
})
