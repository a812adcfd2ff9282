// runner: slow
import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import * as v from 'valibot'
import { column, read, today } from '../../../test/support/lists.ts'
import { Random, seed } from '../../../test/support/random.ts'
import { byteOrderMark, row } from '../../edge/files/csv.ts'
import { completeLanguages } from '../../texts/languages.ts'
import { line } from '../fields.ts'
import { guessLayout } from '../list/layout.ts'
import { particulars } from '../list/member-fields.ts'
import { roles } from '../list/types.ts'
import { roleOf } from '../list/words.ts'
import { isInvited, type Member, planImport } from './match.ts'
import { memberTable } from './table.ts'

const textsOf = (language: string): Record<string, string> =>
  JSON.parse(readFileSync(new URL(`../../texts/${language}/members.json`, import.meta.url), 'utf8'))

const people = [
  'Åsa Lindström',
  'Weiß, Jürgen',
  'Seán O’Brien',
  'Éloïse Dupré',
  'Muñoz; Ana',
  'Łukasz Wałęsa',
  '王 芳',
  'محمد علي',
  '=1+1',
  'Bo "B" Ek',
]

/** What a reader of other people's lists would take for something else. */
const traps = [
  'Total',
  'Former members',
  'name',
  '#REF!',
  '-',
  'n/a',
  '1E+5',
  '007',
  '="7"',
  "'1",
  "'=",
  ';@x',
  ', "',
  '"',
  ',',
  ';',
  '|',
  ':',
  ' ',
  'Bo <bo@example.org>',
  'e\u0301',
  '\u00ad',
  '\u200b',
  '+49 170 1234567',
  '1.12.2026',
  '😀',
  'sep=;',
]

function membersOf(random: Random, textOf: () => string): Member[] {
  const numbers = new Set<string | null>([''])
  const hasWeights = random.chance(0.7)
  const hasParticulars = random.chance(0.5)
  const part = (most: number) =>
    hasParticulars && random.chance(0.7) ? textOf().slice(0, most).toWellFormed().trim() : null
  return Array.from({ length: 1 + random.below(8) }, (_, id) => {
    const number = random.chance(0.5) ? null : textOf().slice(0, 60).toWellFormed().trim()
    const isTaken = numbers.has(number)
    numbers.add(number)
    return {
      id,
      number: isTaken ? null : number,
      joined: hasParticulars && id % 2 === 0 ? '2019-04-03' : null,
      groups: hasParticulars && id % 3 === 0 ? 'Board; Youth' : null,
      name: textOf(),
      email: random.pick([
        null,
        null,
        `m${id}@example.org`,
        '-a@bücher.example',
        "'1@example.org",
        'a..b@example.org',
      ]),
      ...random.pick([
        { entitled: true },
        { entitled: true },
        { entitled: false },
        { entitled: false, isVoteless: true },
      ]),
      left: random.pick([null, null, '2020-02-03', today, '2099-12-31', '1900-01-01']),
      weight: hasWeights
        ? random.pick(['0', '1', '1', '2', '4', '1.234', '0.333333', '1000', '999999999999.999999'])
        : '1',
      born: hasParticulars ? random.pick([null, '1900-01-01', '1980-02-03', today]) : null,
      street: part(200),
      postcode: part(20),
      town: part(100),
      country: part(100),
    }
  })
}

const hasVote = ({ entitled, left }: { entitled: boolean; left?: string | null | undefined }) =>
  entitled && !(left && left < today)

function assertUnchanged(members: Member[], table: string) {
  const list = read(table)
  const essence = (one: Member | (typeof list.members)[number]) => [
    one.number,
    one.name,
    one.email,
    one.left,
    one.weight ?? '1',
    hasVote(one),
    hasVote({ ...one, entitled: isInvited(one) }),
    ...particulars.map((field) => one[field] ?? null),
  ]
  assert.deepEqual(list.members.map(essence), members.map(essence), `seed ${seed}:\n${table}`)
  assert.deepEqual(
    list.columns.filter(({ question }) => question),
    [],
  )
  const { unchanged } = planImport(members, list.members, { answers: {}, keepsOthers: false, today })
  assert.equal(unchanged, members.length, `seed ${seed}:\n${table}`)
}

test('whatever members are stored, their table is imported unchanged', () => {
  const random = new Random(seed)
  const textOf = () =>
    v.parse(
      line(200),
      Array.from({ length: 1 + random.below(3) }, () => random.pick([...people, ...traps])).join(''),
    ) || 'x'
  for (let round = 0; round < 400; round++) {
    const members = membersOf(random, textOf)
    assertUnchanged(members, random.pick([byteOrderMark, '']) + memberTable(members, today))
  }
})

test('Plenum’s own names for its columns are recognised in every language', () => {
  for (const texts of completeLanguages.map(textsOf)) {
    // A list has the whole name, or its parts.
    for (const lacking of [['name'], ['first', 'middle', 'last']]) {
      const used = roles.filter((role) => !lacking.includes(role))
      const rows = [used.map((role) => texts[`role.${role}`]!)]
      assert.deepEqual(guessLayout({ name: '', rows, delimiter: ',' }).columns, used, rows.join())
    }
    assert.equal(roleOf(texts['meaning.votes']!)?.role, 'entitled', texts['meaning.votes'])
  }
  for (const heading of ['Last day', 'Letzter Tag', 'Dernier jour', 'Sista dag', 'Último día', 'Einddatum'])
    assert.deepEqual(column(`Name;${heading}\nBo;2020-12-31`, 'entitled'), [false], heading)
})

test('a list under Plenum’s own names comes back unchanged, in every language', () => {
  const random = new Random(seed)
  const words = {
    en: ['yes', 'no'],
    de: ['ja', 'nein'],
    fr: ['oui', 'non'],
    sv: ['ja', 'nej'],
    es: ['sí', 'no'],
  }
  for (const language of completeLanguages)
    for (let round = 0; round < 30; round++) {
      const texts = textsOf(language)
      const members = membersOf(random, () => random.pick(people)).map((one) => ({
        ...one,
        number: `0${one.id}`,
        email: one.email && `m${one.id}@example.org`,
        left: one.left === '1900-01-01' ? null : one.left,
        born: one.born === '1900-01-01' ? null : (one.born ?? null),
      }))
      const rows = members.map((one) =>
        row(
          one.number,
          one.name,
          one.email ?? '',
          words[language][hasVote(one) ? 0 : 1]!,
          one.left
            ? new Date(one.left).toLocaleDateString(language, { timeZone: 'UTC', dateStyle: 'long' })
            : '',
          Number(one.weight) > 1e9
            ? one.weight
            : Number(one.weight).toLocaleString(language, { minimumFractionDigits: 6 }),
          ...particulars.map((field) => one[field] ?? ''),
          words[language][isInvited(one) ? 1 : 0]!,
        ),
      )
      const headings = ['number', 'name', 'email', 'entitled', 'end', 'weight', ...particulars, 'former'].map(
        (role) => texts[`role.${role}`]!,
      )
      assertUnchanged(members, row(...headings) + rows.join(''))
    }
})
