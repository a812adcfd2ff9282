import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules } from '../../../test/support/assembly.ts'
import { isRejection } from '../../hub/rejection.ts'
import { percent } from '../voting/lines.ts'
import { presets } from './presets.ts'
import { parseRules } from './rules.ts'
import { refusalOf } from '../../../test/support/view.ts'

test('each preset parses unchanged and cites its source', () => {
  assert.deepEqual(Object.keys(presets), ['pgeu', 'de', 'fr', 'sv', 'de-weg', 'fr-copro', 'uk', 'us'])
  for (const [name, rules] of Object.entries(presets)) {
    assert.deepEqual(parseRules(structuredClone(rules)), rules)
    assert.equal(rules.preset, name)
    assert.ok(rules.source.length > 50)
  }
})

test('an error in the rules is reported with its location', () => {
  const { majorities, quorum } = houseRules
  const ordinary = majorities['ordinary']
  for (const [changes, place] of [
    [{ version: 2 }, 'version'],
    [{ quorum: { ...quorum, need: [0, 2] } }, 'quorum.need.0'],
    [{ quorum: { ...quorum, need: [3, 2] } }, 'quorum.need'],
    [{ quorum: { ...quorum, need: [1, 1], atLeast: false } }, 'quorum'],
    [{ majorities: { ordinary: { ...ordinary, need: [1, 1] } } }, 'majorities.ordinary'],
    [{ majorities: { statutes: ordinary } }, 'majorities'],
    [{ majorities: { ordinary: { ...ordinary, base: 'votes cast' } } }, 'majorities.ordinary.base'],
    [{ weights: true }, 'weights'],
  ] as const) {
    const parsed = parseRules({ ...houseRules, ...changes })
    assert.ok(isRejection(parsed), place)
    assert.equal(parsed.text, `Invalid rules: ${place}`)
  }
  for (const none of [null, 'pgeu', []]) assert.ok(isRejection(parseRules(none)))
  assert.deepEqual(parseRules('pgeu'), refusalOf('Invalid rules: an object is expected'))
})

test('percentages are truncated, not rounded', () => {
  assert.equal(percent(2, 3), 66.6)
  assert.equal(percent(41, 250), 16.4)
  assert.equal(percent(1999, 2000), 99.9)
  assert.equal(percent(0, 0), 0)
})
