import assert from 'node:assert/strict'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { readRules } from './rules-file.ts'

const saved = (name: string) => `test/files/saved/rules-${name}.json`

test('rules keep their letters, however they were saved', () => {
  for (const name of ['bom', 'utf16', 'majority-name'])
    assert.equal(readRules(saved(name)).association, 'Bergverein Süd')
  assert.throws(() => readRules(saved('windows-1252')), /is not UTF-8 in line \d+: save it/)
})

test('a fault in rules is named with its line, its field and what that takes', (t) => {
  assert.throws(() => readRules(saved('trailing-comma')), /line \d+ .* a comma follows the last field/)
  assert.throws(
    () => readRules(saved('no-latecomers')),
    /"latecomersVote" is missing; it takes true or false$/,
  )
  assert.throws(() => readRules(saved('percent')), /line 6: "quorum.need" takes .* \[15, 100] for 15%$/)
  const folder = mkdtempSync(join(tmpdir(), 'plenum-rules-'))
  t.after(() => rmSync(folder, { recursive: true }))
  const good = readFileSync(saved('majority-name'), 'utf8')
  for (const [from, to, words] of [
    ['2026-03-01', '01.03.2026', /line 5: "firstCallDate" takes a date, such as "2026-03-01"$/],
    ['"source"', '"sorce"', /line 4: "sorce" is no rule; did you mean "source"\?$/],
    ['"chair"', '"Chair"', /line 10: "majorities.ordinary.tie" takes "chair" or "lot" or "fails"$/],
    ['"perHolder": 2', '"perHolder": "2"', /"mandates.perHolder" takes a number, without quotes or null$/],
    ['"perHolder": 2', '"perHolder": 0', /"mandates.perHolder" takes 1 at least$/],
    ['2019', '\\u0000', /in line 4: leave it out$/],
    ['"ordinary"', '"simple"', /"majorities" takes .* named "ordinary"$/],
  ] as const) {
    writeFileSync(join(folder, 'rules'), good.replace(from, to))
    assert.throws(() => readRules(join(folder, 'rules')), words)
  }
})
