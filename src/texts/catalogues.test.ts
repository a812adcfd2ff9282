import assert from 'node:assert/strict'
import { readdirSync, readFileSync } from 'node:fs'
import { test } from 'node:test'
import compile from 'icu-minify/compile'
import { completeLanguages, languages } from './languages.ts'
import type { Catalogue } from './texts.ts'

const folder = new URL('./', import.meta.url)
const filesOf = (language: string): string[] => readdirSync(new URL(language, folder)).sort()
const read = (language: string, file: string) =>
  JSON.parse(readFileSync(new URL(`${language}/${file}`, folder), 'utf8')) as Catalogue

/** The types of a compiled message's arguments. */
const types = [undefined, 'select', 'cardinal', 'ordinal', 'number', 'date', 'time'] as const
type Argument = { name: string; type: (typeof types)[number]; branches: string[] }

function argumentsOf(nodes: unknown): Argument[] {
  if (!Array.isArray(nodes)) return []
  return nodes.filter(Array.isArray).flatMap(([name, code, more]) => {
    const type = code === undefined ? undefined : types[code]
    if (code !== undefined && !type) throw new Error(`<${name}> is a tag`)
    const branches = type === 'select' || type === 'cardinal' || type === 'ordinal' ? more : {}
    return [{ name, type, branches: Object.keys(branches) }, ...Object.values(branches).flatMap(argumentsOf)]
  })
}

const isNumber = ({ type }: Argument): boolean => ['cardinal', 'ordinal', 'number'].includes(type ?? '')

/** The arguments' names, and each branch of a select. */
const namesOf = (all: Argument[]): string =>
  [
    ...new Set(
      all.flatMap(({ name, type, branches }) =>
        type === 'select' ? branches.map((branch) => `${name}=${branch}`).concat(name) : name,
      ),
    ),
  ]
    .sort()
    .join(' ')

/** French and Spanish have a form for whole millions, for which `other` may stand in. */
const counts = Array.from({ length: 121 }, (_, n) => n)

function missingForms(language: string, { type, branches }: Argument): string[] {
  if (type !== 'cardinal' && type !== 'ordinal') return []
  const rules = new Intl.PluralRules(language, { type })
  const forms = counts.filter((n) => !branches.includes(`=${n}`)).map((n) => rules.select(n))
  return [...new Set(forms)].filter((form) => !branches.includes(form))
}

function faultsOf(language: string, english: string | undefined, message: string | undefined): string[] {
  if (message === undefined) return completeLanguages.some((one) => one === language) ? ['is missing'] : []
  if (english === undefined) return ['is not in English']
  if (message.trim() === '' && english.trim() !== '') return ['is empty']
  try {
    const [source, own] = [argumentsOf(compile(english)), argumentsOf(compile(message))]
    const numbers = source.filter(isNumber).map(({ name }) => name)
    const faults = [
      ...(namesOf(own) === namesOf(source) ? [] : [`has {${namesOf(own)}} for {${namesOf(source)}}`]),
      // Formatting fails if a caller gives text for a number.
      ...own
        .filter((one) => isNumber(one) && !numbers.includes(one.name))
        .map(({ name }) => `counts {${name}}, which the English has to mark as a number`),
      ...own.flatMap((one) => missingForms(language, one).map((form) => `lacks "${form}" for {${one.name}}`)),
    ]
    return [...new Set(faults)]
  } catch (error) {
    return [`does not parse: ${(error as Error).message}`]
  }
}

test('each language has a folder, and no catalogue that English lacks', () => {
  const folders = readdirSync(folder, { withFileTypes: true }).filter((entry) => entry.isDirectory())
  assert.deepEqual(folders.map(({ name }) => name).sort(), languages.toSorted())
  const all = new Set(languages.flatMap(filesOf))
  assert.deepEqual([...all].sort(), filesOf('en'))
})

test('every language has the messages of the English, with their arguments and its own plural forms', async (t) => {
  for (const file of filesOf('en'))
    await t.test(file, () => {
      const english = read('en', file)
      const faults = languages.flatMap((language) => {
        const own = filesOf(language).includes(file) ? read(language, file) : {}
        return Object.keys({ ...english, ...own }).flatMap((key) =>
          faultsOf(language, english[key], own[key]).map((fault) => `${language}/${file}: ${key} ${fault}`),
        )
      })
      assert.deepEqual(faults, [])
    })
})

test('only a further language may leave messages out', () => {
  assert.deepEqual(faultsOf('sv', 'Yes', undefined), ['is missing'])
  assert.deepEqual(faultsOf('nl', 'Yes', undefined), [])
  assert.deepEqual(faultsOf('nl', 'Yes', ''), ['is empty'])
})

test('a translator’s mistakes are named', () => {
  const votes = '{n, plural, one {# vote for {name}} other {# votes for {name}}}'
  assert.deepEqual(faultsOf('de', votes, votes), [])
  assert.deepEqual(faultsOf('pl', votes, votes), ['lacks "many" for {n}', 'lacks "few" for {n}'])
  assert.deepEqual(faultsOf('fr', votes, "{n, number} voix d'{name}'"), ['has {n} for {n name}'])
  assert.deepEqual(faultsOf('de', '{n}', '{n, number}'), [
    'counts {n}, which the English has to mark as a number',
  ])
  assert.deepEqual(faultsOf('de', '{by, select, lot {a} other {b}}', '{by, select, los {a} other {b}}'), [
    'has {by by=los by=other} for {by by=lot by=other}',
  ])
  for (const broken of ['{n', '<b>{n}</b>'])
    assert.match(faultsOf('de', '{n}', broken).join(), /^does not parse/)
})
