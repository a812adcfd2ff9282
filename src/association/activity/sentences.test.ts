import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { RulesFields } from '../../meeting/assembly/rules.ts'
import { decisionFields } from '../../meeting/assembly/terms.ts'
import { PlanFields } from '../../meeting/long/fields.ts'
import { activityTextsIn, pathWords } from '../../secretariat/activity/field-words.ts'
import english from '../../texts/en/activity.json' with { type: 'json' }
import { languages } from '../../texts/languages.ts'
import { activityTables } from './schema.ts'
import { sentencesOf } from './sentences.ts'
import { formAt, subjectTellings } from './telling.ts'
import { sentenceOf } from './words.ts'

const t = activityTextsIn('en')
const schema = readFileSync('docs/reference/tables.sql', 'utf8')

/** The columns that the log keeps, by table. */
const watched = new Map(
  Array.from(
    [
      ...schema.matchAll(/AFTER UPDATE ON plenum\.(\w+) .*note_changes\('\{(.*)\}', '\{(.*)\}'\)/g),
      // The reference has the site's tables without their triggers.
      ...activityTables.matchAll(/watch_table\('(membership\w+)', '\{(.*?)\}', '\{(.*?)\}'/g),
    ],
    ([, table, keys, leftOut]) => {
      const [, body] = new RegExp(`CREATE TABLE (?:\\w+\\.)?${table} \\(([^;]*)`).exec(schema)
      const columns = Array.from(body.matchAll(/^ {2}"?([a-z_\d]+)"? /gm), ([, name]) => name)
      return [table, columns.filter((name) => !`${keys},${leftOut}`.split(',').includes(name))]
    },
  ),
)

/** The paths to all values that a schema allows. */
function pathsIn(one, path: string[]): string[][] {
  if (one.entries)
    return Object.entries(one.entries).flatMap(([key, inner]) => pathsIn(inner, [...path, key]))
  if (one.type === 'record') return pathsIn(one.value, [...path, 'ordinary'])
  if (one.type === 'lazy') return pathsIn(one.getter({}), path)
  if (one.type === 'union') return one.options.flatMap((option) => pathsIn(option, path))
  return one.wrapped ? pathsIn(one.wrapped, path) : [path]
}

function hasWords(subject: string, whole: string[]): boolean {
  const { form, path } = formAt(subject, whole)
  return (
    form === 'derived' || t.has(`change.${subject}.${whole.join('.')}`) || pathWords(path, t).every(Boolean)
  )
}

test('each watched table has words for a new row, and for each column', () => {
  assert.deepEqual(new Set(watched.keys()), new Set(Object.keys(subjectTellings)))
  for (const [subject, columns] of watched) {
    const { first } = subjectTellings[subject]
    assert.ok(first ?? (t.has(`added.${subject}`) && t.has(`removed.${subject}`)), subject)
    for (const column of first ?? []) assert.ok(columns.includes(column), `${subject}.${column}`)
    assert.deepEqual(
      columns.filter((column) => !hasWords(subject, [column])),
      [],
      subject,
    )
  }
})

test('each rule, term and field of a question has words', () => {
  const terms = pathsIn(PlanFields, []).filter(([name]) => name === 'terms')
  assert.ok(terms.length > 20)
  const paths = {
    assembly: pathsIn(RulesFields, ['rules']),
    long_vote: terms,
    item: pathsIn({ entries: decisionFields }, ['draft']),
  }
  for (const [subject, all] of Object.entries(paths))
    assert.deepEqual(
      all.filter((path) => !hasWords(subject, path)),
      [],
    )
})

test('each act has its sentence in each language, with a name and without', () => {
  const acts = Object.keys(english).flatMap((key) => (key.startsWith('act.') ? key.slice(4) : []))
  for (const language of languages)
    for (const act of acts)
      for (const name of ['Jo', '', null])
        assert.doesNotMatch(
          sentenceOf({ act, name }, activityTextsIn(language)),
          /^act\.|[{}]|undefined|null/,
        )
})

const told = (subject: string, before: object | null, after: object | null, name = null): string[] =>
  sentencesOf([{ subject, key: '1', label: 'Chair', memberName: 'Bo', before, after }], {
    t,
    entry: { act: 'prepared', name },
    zone: { name: 'Europe/Berlin', changes: [{ since: 0, ahead: 7_200_000 }] },
    members: new Map([[7, 'Ada']]),
    groups: new Map(),
  })

test('an entry of the last release, which has no name, still says whether a candidate left or came back', () => {
  const withdrawn = (...names) => ({ withdrawals: { names, at: '2026-01-01T10:00:00+00:00' } })
  assert.deepEqual(told('item', {}, withdrawn(0)), ['In “Chair”, somebody has withdrawn.'])
  assert.deepEqual(told('item', withdrawn(0, 1), withdrawn(1)), ['In “Chair”, somebody stands again.'])
})

test('ids are told as names, times in the association’s zone, and a statement not at all', () => {
  assert.match(
    told('item', { draft: { barred: [] } }, { draft: { barred: [7, 8] } }).join(),
    /Ada and somebody/,
  )
  assert.match(told('long_vote', null, { until: '2026-07-01T10:00:00+00:00' }).join(), /1 July 2026.*12:00/)
  const nominee = (statement) => ({ candidates: [{ user: 7, name: 'Ada', stands: true, statement }] })
  assert.deepEqual(told('item', nominee('Hidden'), nominee('Still hidden')), [
    'In “Chair”, the nomination of Ada was changed.',
  ])
})

test('a majority is one phrase, and one that is gone is one sentence', () => {
  const half = { base: 'decided', need: [1, 2], atLeast: false, tie: 'fails' }
  const majorities = { ordinary: { ...half, need: [2, 3], atLeast: true } }
  const sentences = told(
    'assembly',
    { rules: { majorities: { ordinary: half, purpose: half } } },
    { rules: { majorities } },
  )
  assert.equal(sentences.length, 2)
  assert.match(sentences[0], /from “Over 1\/2 of yes and no votes” to “At least 2\/3 of yes and no votes”/)
  assert.match(sentences[1], /“Change of purpose” was removed/)
})

test('a column without words is not shown by its name', () => {
  assert.deepEqual(told('member', {}, { boat: 'Tern' }), ['Bo: Another detail was changed.'])
})
