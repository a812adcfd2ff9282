import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../../test/support/assembly.ts'
import type { Majority, Rules } from '../../assembly/data.ts'
import { presets } from '../../assembly/presets.ts'
import { minutesTexts } from './document.ts'
import { rulesInForce } from './rules-in-force.ts'
import { textOf } from './text.ts'

const stated = (rules: Rules, t = minutesTexts('en')) => textOf('', rulesInForce(rules, t), t)

test("the minutes state a majority's own quorum, as it holds at this call", () => {
  const { ordinary } = houseRules.majorities
  const strict = { ...ordinary, quorum: [1, 2], quorumAtSecondCall: { persons: 7 } } as Majority
  const at = (call: 1 | 2, dissolution: Majority) =>
    stated({ ...houseRules, call, majorities: { ...houseRules.majorities, dissolution } })
  assert.match(
    at(1, strict),
    /^Majority to dissolve: .* Its own quorum: at least half of all members on the/m,
  )
  assert.match(at(2, strict), /^Majority to dissolve: .* Its own quorum: at least 7 members\.$/m)
  assert.match(at(2, { ...strict, quorumAtSecondCall: undefined }), /^Majority to dissolve: .* a tie\.$/m)
})

test("a preset is stated with all its majorities in the reader's language, and named only while its rules apply", () => {
  const german = stated(presets.de, minutesTexts('de'))
  assert.match(german, /^Grundlage: Deutschland: §§ 32/m)
  assert.match(
    german,
    /^Mehrheit für die Satzung: Nötig: mindestens drei Viertel der Ja- und Nein-Stimmen\./m,
  )
  assert.match(german, /^Mehrheit für den Zweck: Nötig: alle Stimmberechtigten\./m)
  assert.doesNotMatch(stated({ ...presets.de, quorum: houseRules.quorum }), /Germany/)
})

test("owners' rules that were stored without a majority for elections keep their source", () => {
  const { toBeElected: _, ...majorities } = presets['fr-copro'].majorities
  assert.match(stated({ ...presets['fr-copro'], majorities }), /France, co-owners/)
  assert.match(stated(presets['fr-copro']), /^To be elected: .*more than half of/m)
})
