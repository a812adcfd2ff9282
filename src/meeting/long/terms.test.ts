import assert from 'node:assert/strict'
import { test } from 'node:test'
import * as v from 'valibot'
import { invalid } from '../model/rejections.ts'
import { conflictsIn, kindOfTerm, termNames, withoutConflicts } from '../voting/term-kinds.ts'
import { type LongTerms, usualTerms } from './data.ts'
import { PlanFields } from './fields.ts'
import { longPresets } from './presets.ts'

const read = (terms: Partial<LongTerms>) => v.safeParse(PlanFields.entries.terms, { ...usualTerms, ...terms })

test('a term that conflicts or is out of its limits is refused by name', () => {
  const refused: [Partial<LongTerms>, Parameters<typeof invalid>[0]][] = [
    [{ leastBallots: 3 }, 'leastBallots'],
    [{ endsWhenDecided: true }, 'endsWhenDecided'],
    [{ endsWhenDecided: true, isFinal: true, holdDays: 1 }, 'holdDays'],
    [{ names: 'secret', paperDays: 1 }, 'paperDays'],
    [{ paperDays: 31 }, 'paperDays'],
    [{ holdDays: 0 }, 'holdDays'],
    [{ seconders: 51 }, 'seconders'],
  ]
  for (const [terms, field] of refused) assert.equal(read(terms).issues?.[0].message, invalid(field))
  assert.ok(read({ paperDays: 30, holdDays: 60, seconders: 0, sharesMayTell: true }).success)
  assert.deepEqual(read({ names: 'totals', showsTotals: true }).output, { ...usualTerms, names: 'totals' })
})

test('whatever is ticked in the form, the terms that it keeps are taken unchanged', () => {
  let all: LongTerms[] = (['shown', 'totals', 'secret'] as const).map((names) => ({ ...usualTerms, names }))
  for (const name of termNames) {
    const { tick, limits, topic } = kindOfTerm(name)
    if ((tick ?? limits) && topic !== 'nominations')
      all = all.flatMap((terms) => [terms, { ...terms, [name]: limits?.max ?? true }])
  }
  for (const terms of all.map((one) => withoutConflicts(one))) {
    const { success, output } = read(terms)
    assert.deepEqual([success, output, conflictsIn(terms)], [true, terms, []])
  }
})

test('no preset has a conflict', () => {
  for (const { terms } of Object.values(longPresets)) assert.deepEqual(conflictsIn(terms), [])
})

test('the minutes say each term that they keep, in the order that signed ones have', () => {
  const unsaid = termNames.filter((name) => {
    const { isUnsealed, minutes, topic } = kindOfTerm(name)
    return !isUnsealed && !minutes && topic !== 'nominations'
  })
  assert.deepEqual(unsaid, ['majority'])
  const signed = [
    'preset',
    'memberDays',
    'standingDays',
    'standingGroup',
    'isFinal',
    'endsWhenDecided',
    'paperDays',
    'turnout',
    'leastBallots',
    'names',
    'showsTotals',
    'holdDays',
  ] as const
  const rows = signed.map((name) => kindOfTerm(name).minutes?.row ?? 0)
  assert.deepEqual(
    rows,
    [...new Set(rows)].sort((one, other) => one - other),
  )
})
