import assert from 'node:assert/strict'
import { test } from 'node:test'
import { presets } from '../../../../meeting/assembly/presets.ts'
import type { Rules } from '../../live/assembly/protocol.ts'
import { fromPreset, presetOf, untimelyDays } from './rules.ts'

test('a reconvened meeting is untimely before the first day that the rules allow, and after the last', () => {
  const rules: Rules = { ...presets.pgeu, call: 2, firstCallDate: '2026-03-01' }
  const days = ['2026-03-07', '2026-03-08', '2026-03-31', '2026-04-01'].map((date) =>
    untimelyDays(rules, date),
  )
  assert.deepEqual(days, [6, null, null, 31])
  assert.equal(untimelyDays({ ...rules, call: 1 }, '2026-03-02'), null)
})

test("a preset's notice replaces a shorter one, and rules with a shorter one are not that preset", () => {
  for (const name of ['de-weg', 'fr-copro'] as const) {
    const chosen = [undefined, 11, 28].map((noticeDays) => fromPreset(name, { ...presets.de, noticeDays }))
    assert.deepEqual(
      chosen.map(({ noticeDays }) => noticeDays),
      [21, 21, 28],
    )
    assert.deepEqual([presetOf(chosen[2]), presetOf({ ...chosen[2], noticeDays: 11 })], [name, undefined])
  }
})

test('pages offer the British rules with crosses, and still know those that a program has set', () => {
  const chosen = fromPreset('uk', presets.uk)
  assert.deepEqual([chosen.elections.method, presets.uk.elections.method], ['limited', 'each'])
  assert.deepEqual([presetOf(chosen), presetOf(presets.uk)], ['uk', 'uk'])
})
