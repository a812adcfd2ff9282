import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { fileOf } from '../../../test/support/lists.ts'
import { planImport } from '../members/match.ts'
import { changeColumn, chooseRole, chooseValue, withSharedAnswer } from './choosing.ts'
import { countQuestions } from './columns.ts'
import { withKnownRows } from './known-rows.ts'
import { readList } from './list.ts'
import { choicesToRemember, recallSetup } from './remembered.ts'
import { sheetOfText } from './sheets.ts'
import type { DateOrder, Listed, Meaning, RememberedColumn, Role } from './types.ts'

const today = '2026-12-29'

/** A list as the page holds it. */
function open(text: string, remembered: readonly RememberedColumn[] = []) {
  const sheet = sheetOfText(text)
  let setup = recallSetup(sheet, remembered)
  const read = () => readList(sheet, setup.layout, setup.choices, today)
  return {
    read,
    field: (name: keyof Listed) => read().members.map((one) => one[name]),
    standings: () =>
      read()
        .members.map((one) => (one.entitled ? 'votes' : one.isVoteless ? 'voteless' : 'left'))
        .join(' '),
    doubts: () =>
      read().columns.flatMap(({ heading, doubt, question }) =>
        doubt ? `${heading}: ${question?.role ?? doubt}` : [],
      ),
    setRole: (at: number, role: Role | null) => void (setup = chooseRole(setup, at, role)),
    setDates: (at: number, dates: DateOrder) => void (setup = changeColumn(setup, at, { dates })),
    setValue: (at: number, key: string, meaning: Meaning, group: string | null = null) =>
      void (setup = chooseValue(
        setup,
        read().columns.find((one) => one.at === at)!,
        { key, meaning, group },
      )),
    remember: () => choicesToRemember(sheet, setup, read().columns),
  }
}

const exported = (name: string) => open(fileOf(`exports/${name}.csv`).toString())

test('statuses in a column of groups decide who votes, and are asked about', () => {
  assert.equal(exported('type').standings(), 'votes voteless left left')
  assert.deepEqual(exported('type').doubts(), ['Membership type: values'])
})

for (const [name, field, ...right] of [
  ['renewal', 'joined', '2015-01-01'],
  ['year-first', 'joined', '2019-03-05', '2026-12-15', '2021-11-27'],
  ['year-first', 'left', '2024-06-30', '2027-03-15', null],
  ['future', 'joined', '2010-01-01', '2027-07-01'],
  ['google', 'groups', 'Board', 'Board; Youth', null],
  ['commas', 'groups', 'Family (2 adults, 2 children)', 'Patron $1,000'],
  ['numbered', 'groups', 'Tennis; Turnen', 'Turnen'],
  ['same-heading', 'groups', 'Board; Choir', 'Board'],
  ['household', 'name', 'Ada Berg', 'Bo Dahl'],
  ['source', 'name', 'ada@example.org', 'bo@example.org', 'cy@example.org'],
] as const)
  test(`${name}.csv gives the right value for ${field}`, () =>
    assert.deepEqual(exported(name).field(field), right))

for (const [name, at, ...right] of [
  ['inscription', 3, '2014-07-16', '2026-12-20'],
  ['start-date', 2, '2010-01-01', '2026-12-20'],
  ['began', 3, '2013-05-14', '2026-12-20'],
] as const)
  test(`${name}.csv is asked for its day of joining, and the answer gives it`, () => {
    const list = exported(name)
    assert.equal(list.doubts()[0], `${list.read().columns[at]!.heading}: joined`)
    list.setRole(at, 'joined')
    assert.deepEqual(list.field('joined'), right)
  })

test('a second day of joining is asked about, and can be chosen', () => {
  const list = exported('two-dates')
  assert.deepEqual(list.doubts(), ['Date de première adhésion: joined'])
  list.setRole(3, 'joined')
  assert.deepEqual(list.field('joined'), ['2004-09-15'])
})

test('numbers of plots are not taken for shares', () => {
  const suggested = (heading: string) =>
    open(`Name,${heading}\nAda Berg,14\nBo Dahl,3\nCy Ek,27\n`).read().columns[1]?.question?.role
  assert.deepEqual(['Plot', 'Parzelle', 'Size'].map(suggested), [undefined, undefined, 'weight'])
})

test('ticks and categories are offered, and become groups', () => {
  const ticks = exported('ticks')
  assert.deepEqual(ticks.doubts(), ['Board: groups', 'Youth: groups'])
  for (const at of [2, 3, 4]) ticks.setRole(at, 'groups')
  assert.deepEqual(ticks.field('groups'), ['Board; Committee', 'Committee; Youth', 'Youth'])
  const french = exported('inscription')
  assert.equal(french.doubts()[1], 'Catégorie: status')
  french.setRole(4, 'groups')
  assert.deepEqual(french.field('groups'), ['Bureau', 'Membres actifs'])
})

test('an unknown group is asked about, also if everybody has it or there are many', () => {
  const many = Array.from({ length: 40 }, (_, n) => `Crew ${n}`)
  for (const groups of [
    ['Applicant', 'Applicant'],
    [...many, 'Applicant'],
  ]) {
    const list = open(['Name;Groups', ...groups.map((group) => `Ada Berg;${group}`)].join('\n'))
    assert.deepEqual(list.doubts(), ['Groups: values'])
  }
})

test('a soft line break parts two groups', () => {
  assert.deepEqual(open('Name;Groups\nAda Berg;Choir\vBoard').field('groups'), ['Board; Choir'])
})

test('several titles can mean one group', () => {
  const list = open('Name,Committee\nAda Berg,Chair\nBo Dahl,Treasurer\nCy Ek,')
  for (const title of ['chair', 'treasurer']) list.setValue(1, title, 'votes', 'Board')
  assert.deepEqual(list.field('groups'), ['Board', 'Board', null])
})

test('offices are one group, but committees are several', () => {
  const groupsOf = (heading: string, ...cells: string[]) => {
    const list = open([`Name,${heading}`, ...cells.map((cell, at) => `Ada Berg${at},${cell}`)].join('\n'))
    list.setRole(1, 'groups')
    return list
      .read()
      .members.map(({ groups }) => groups)
      .join()
  }
  assert.equal(
    groupsOf('Committee', 'Chair', 'Hon. Secretary', 'Member', ''),
    'Committee,Committee,Committee,',
  )
  assert.equal(
    groupsOf('Vorstand', '1. Vorsitzende', 'Kassenwart', 'Beisitzer', '', ''),
    'Vorstand,Vorstand,Vorstand,,',
  )
  assert.equal(groupsOf('Role', 'Chair', 'Member', 'Member', 'Treasurer'), 'Role,,,Role')
  assert.equal(groupsOf('Committee', 'Finance', 'Social', ''), 'Finance,Social,')
  assert.equal(groupsOf('Groups', 'Chair', 'Treasurer', 'Choir'), 'Chair,Treasurer,Choir')
})

test('a column of one value is asked about only when it gets another', () => {
  assert.deepEqual([exported('noise').doubts(), exported('noise').standings()], [[], 'votes votes left'])
  const list = 'Name,Category\nAda Berg,Full\nBo Dahl,Full'
  assert.deepEqual(open(list, open(list).remember()).doubts(), [])
  assert.deepEqual(open(`${list}\nCy Ek,Junior`, open(list).remember()).doubts(), ['Category: status'])
})

test('guesses that decide who votes or is invited are asked about, once', () => {
  for (const [text, ...doubts] of [
    [fileOf('exports/empty-status.csv').toString(), 'Membership status: values'],
    [fileOf('exports/contacts.csv').toString(), 'Membership enabled: values', 'Membership status: values'],
    [fileOf('exports/account-yes-no.csv').toString(), 'Account: groups'],
    ['Name,Membership enabled\nAda Berg,Yes\nBo Dahl,', 'Membership enabled: values'],
    ['Name\nAda Berg\nFormer members\nBo Dahl', ': values'],
  ]) {
    assert.deepEqual(open(text!).doubts(), doubts)
    assert.deepEqual(open(text!, open(text!).remember()).doubts(), [])
  }
})

for (const name of ['wild-apricot', 'clubexpress', 'civicrm-wide', 'clubdesk'])
  test(`${name}.csv has at most five questions, and one is about the status`, () => {
    const { columns } = exported(name).read()
    assert.ok(countQuestions(columns) <= 5, exported(name).doubts().join())
    assert.ok(columns.some(({ role, doubt }) => role === 'status' && doubt))
  })

test('putting one of several columns to use answers the question that they share', () => {
  const sheet = sheetOfText(
    'Name,Kind,Team,Region\nAda Berg,A,Red,North\nBo Dahl,B,Blue,South\nCy Ek,A,Red,North\nDi Falk,B,Blue,South',
  )
  const first = recallSetup(sheet, [])
  const columnsIn = ({ layout, choices }) => readList(sheet, layout, choices, today).columns
  const openAfter = (role: Role) =>
    columnsIn(withSharedAnswer(chooseRole(first, 1, role), columnsIn(first))).flatMap(({ heading, doubt }) =>
      doubt ? heading : [],
    )
  assert.equal(countQuestions(columnsIn(first)), 1)
  assert.deepEqual(openAfter('status'), ['Kind'], 'only its own values are still asked about')
  assert.deepEqual(openAfter('town'), ['Team', 'Region'])
})

test('a date is in doubt exactly if its column can be read in two ways', () => {
  const isInDoubt = (...cells: string[]) =>
    open(`Name;Joined\n${cells.map((cell) => `Ada Berg;${cell}`).join('\n')}`).doubts().length > 0
  for (const cell of ['21-11-27', '21.11.20', '03/04/2020']) assert.ok(isInDoubt(cell), cell)
  for (const cell of ['2021-11-27', '3.4.2020', '3.4.98', '04/04/2020']) assert.ok(!isInDoubt(cell), cell)
  assert.ok(!isInDoubt('03/04/2020', '13/04/2020'))
})

test('memberships join in any order, but not across a gap', () => {
  const rows = ['2026-01-01,', '2001-01-01,2010-12-31', '2015-01-01,2019-12-31', '2020-01-01,2025-12-31']
  assert.deepEqual(
    open(`ID,Name,Joined,Left\n${rows.map((row) => `1,Ada Berg,${row}`).join('\n')}`).field('joined'),
    ['2015-01-01'],
  )
})

test('somebody who joined this year has joined by today, and keeps an earlier day', () => {
  const { members } = open('Name;Joined\nAda Berg;2026').read()
  assert.equal(members[0]!.joined, today)
  const ada = {
    id: 1,
    name: 'Ada Berg',
    number: null,
    email: null,
    left: null,
    weight: '1',
    entitled: true,
    joined: '2026-03-01',
  }
  assert.equal(planImport([ada], members, { answers: {}, keepsOthers: false, today }).unchanged, 1)
})

test('the next list is asked only about new columns and new values', () => {
  const first = open(
    'Name;Category;Racing;From;Fleet\nAda Berg;Full;Y;03/04/2020;Tern\nBo Dahl;Junior;;05/06/2021;Puffin',
  )
  first.setValue(1, 'junior', 'voteless', 'Youth')
  first.setRole(2, 'groups')
  first.setRole(3, 'joined')
  first.setDates(3, 'mdy')
  const kept = first.remember()
  assert.doesNotMatch(JSON.stringify(kept), /tern|puffin|berg/i)

  const moved = open(
    'RACING;Name;From;Category;Fleet\nY;Bo Dahl;05/06/2021;junior;Tern\n;Cy Ek;;Full;Puffin',
    kept,
  )
  assert.deepEqual(moved.doubts(), [])
  assert.equal(moved.standings(), 'voteless votes')
  assert.deepEqual(moved.field('groups'), ['Racing; Youth', null])
  assert.deepEqual(moved.field('joined'), ['2021-05-06', null])

  const grown = open(
    'Name;Category;From;Fleet;Phone\nAda Berg;Cadet;25/06/2021;Tern;0123456\nBo Dahl;Full;;Gull;0654321',
    kept,
  )
  assert.deepEqual(grown.doubts(), ['Category: values', 'From: dates', 'Phone: new'])
  assert.equal(open('Name;Category\nDi Fry;Junior', grown.remember()).standings(), 'voteless')
})

test('a remembered "Name" does not hide the first names of another list', () => {
  const kept = open('Name;Email\nAda Berg;ada@example.org').remember()
  assert.deepEqual(open('Name;Vorname;Email\nBerg;Ada;ada@example.org', kept).field('name'), ['Ada Berg'])
})

test('a list without headings leaves nothing to remember', () => {
  assert.deepEqual(open('Ada Berg;ada@example.org\nBo Dahl;bo@example.org').remember(), [])
})

test('both spellings of a domain are one address', () => {
  const { members } = open(
    'ID;Name;Email\n1;Uwe Ek;uwe@kühn.example\n1;Uwe Ek;uwe@xn--khn-hoa.example',
  ).read()
  const uwe = {
    id: 1,
    name: 'Uwe Ek',
    number: '1',
    email: 'uwe@kühn.example',
    left: null,
    weight: '1',
    entitled: true,
  }
  assert.equal(planImport([uwe], members, { answers: {}, keepsOthers: false, today }).unchanged, 1)
})

test('a column that had only placeholders is asked about when it gets a date', () => {
  for (const nothing of ['-', 'NULL', '0000-00-00', '30.12.1899']) {
    const listWith = (cell: string): string => `Name;Eronnut\nAda Berg;${nothing}\nBo Dahl;${cell}`
    const kept = open(listWith(nothing)).remember()
    assert.deepEqual(open(listWith(nothing), kept).doubts(), [], nothing)
    assert.deepEqual(open(listWith('2026-06-30'), kept).doubts(), ['Eronnut: end'], nothing)
  }
})

test('an unused column of days that are written as plain numbers is named, but not one of postcodes', () => {
  const doubtsOf = (one: string, other: string) =>
    open(`ID;Name;Sarake\n1;Ada Berg;${one}\n2;Bo Dahl;${other}`).doubts()
  assert.deepEqual(doubtsOf('', '240630'), ['Sarake: end'])
  assert.deepEqual(doubtsOf('', '45473'), ['Sarake: end'])
  assert.deepEqual(doubtsOf('190305', '211127'), ['Sarake: joined'])
  assert.deepEqual(doubtsOf('45473', '44100'), [])
})

const pasted = (name: string) => readFileSync(`test/files/pasted/${name}`, 'utf8')

test('a second column that fits a field is asked about, unless it says the same or is a later day', () => {
  for (const [text, doubts] of [
    ['Name,Joined,Admitted\nAda Berg,2020-01-15,2020-03-15', ['Admitted: joined']],
    ['Name,Member number,Membership no\nAda Berg,A17,B4', ['Membership no: number']],
    ['Name,Joined,Admitted\nAda Berg,2020-01-15,2020-01-15', []],
    ['Name,Joined,Last login\nAda Berg,2020-01-15,2026-03-15', []],
  ] as const)
    assert.deepEqual(open(text).doubts(), doubts, text)
})

test('nobody is named after their company unasked', () => {
  const list = open(pasted('company.csv'))
  assert.ok(list.doubts().includes('Company: names'))
  list.setRole(0, 'name')
  assert.deepEqual(list.field('name'), ['Ada Amsel', 'Ben Birk', 'Cleo Clay'])
  assert.deepEqual(list.doubts(), [])
  assert.deepEqual(open('Company,Email\nAcme Boats,a@example.org').doubts(), [])
})

test('a whole name beside a surname has it once; one that is stored with it twice stays, with a question', () => {
  const text = pasted('surname-twice.csv')
  assert.equal(open(text).field('name')[0], 'Amsel, A. (Ada)')
  const stored = { name: 'Amsel, A. (Ada) Amsel', email: 'ada@example.org', entitled: true }
  const sheet = withKnownRows(sheetOfText(text), { members: [stored], leftOut: [] })
  const { members, columns } = readList(sheet, recallSetup(sheet, []).layout, {}, today)
  assert.deepEqual([members[0]?.name, columns[0]?.doubt], [stored.name, 'names'])
})

test('a remark after a linked account is no part of it, also for a member who was stored with it', () => {
  const text = pasted('remark.md')
  const name = 'https://github.com/ben-example - [on the council until May]'
  const ben = { id: 1, name, number: null, email: null, entitled: true, left: null, weight: '1' }
  const { changed } = planImport([ben], open(text).read().members, { answers: {}, keepsOthers: false, today })
  assert.deepEqual(
    changed.map(({ after }) => [after.name, after.account]),
    [['ben-example', 'ben-example']],
  )
  assert.deepEqual(open(text.replace('on the council until May', 'emeritus')).doubts(), [': values'])
})

test('half a name is asked about, until the other half is chosen', () => {
  const couple = (headings: string) => open(`${headings},Email\nA,Ek,ek@example.org\nB,Ek,ek@example.org`)
  const vague = couple('Known as,Name')
  assert.ok(vague.doubts().includes('Name: halfNames'))
  vague.setRole(0, 'first')
  assert.deepEqual(vague.doubts(), ['Name: halfNames'])
  const list = couple('Initials,Surname')
  assert.ok(list.doubts().includes('Surname: halfNames'))
  assert.deepEqual(list.field('name'), ['Ek'])
  list.setRole(0, 'first')
  assert.deepEqual([list.field('name'), list.doubts()], [['A Ek', 'B Ek'], []])
  for (const whole of [
    'Name,Boat\nAda Ek,Tern\nBo Ek,Gull',
    'Name,Paid\nAda,yes\nBo,no',
    'Name,Boat\n王芳,Tern\n李伟,Gull',
  ])
    assert.ok(!open(whole).doubts().includes('Name: halfNames'), whole)
})

test("addresses that may be somebody else's are asked about once", () => {
  const listOf = (headings: string) => `Name,${headings}\nAda Ek,a@x.org,ada@x.org\nBo Ek,b@x.org,bo@x.org`
  for (const own of ['Parent email,Email', 'Work email,Email (home)', 'Primary email,Other'])
    assert.deepEqual(open(listOf(own)).doubts(), [])
  assert.deepEqual(open(listOf('Email (guardian),Other')).doubts(), ['Email (guardian): addresses'])
  const text = listOf('Parent email,Player email')
  const list = open(text)
  assert.deepEqual(
    [list.doubts(), list.field('email')],
    [['Parent email: addresses'], ['a@x.org', 'b@x.org']],
  )
  list.setRole(1, null)
  assert.deepEqual(list.doubts(), ['Player email: email'])
  list.setRole(2, 'email')
  const next = open(text, list.remember())
  assert.deepEqual([next.doubts(), next.field('email')], [[], ['ada@x.org', 'bo@x.org']])
})

test('a sign within the cells is not taken for the delimiter', () => {
  for (const [text, delimiter] of [
    ['Name,Groups\nAda Ek,"Choir; Board"\nBo Ek,"Choir; Youth"', ','],
    ['Ada Ek,ada@x.org,"Choir; Board"\nBo Ek,bo@x.org,"Choir; Youth"', ','],
    ['Rowing club\n\nName,Email,Groups\nAda Ek,ada@x.org,Choir; Board\nBo Ek,bo@x.org,Choir; Youth', ','],
    ['Name,Boats\nAda Ek,Tern|Gull\nBo Ek,Gull|Swan', ','],
    ['Name, Vorname;E-Mail\nEk, Ada;ada@x.org\nEk, Bo', ';'],
    ['Status, March\nName;Email\nEk, Ada;ada@x.org\nEk, Bo', ';'],
    ['Ek, Ada\nEk, Bo;bo@x.org', ';'],
  ])
    assert.equal(sheetOfText(text).delimiter, delimiter, text)
})
