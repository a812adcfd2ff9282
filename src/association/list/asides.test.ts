import assert from 'node:assert/strict'
import { test } from 'node:test'
import { column, fileOf, read, remarks } from '../../../test/support/lists.ts'

const owners = 'Anna Berg;anna@example.org;400\nBo Lind;bo@example.org;600'
const two = ['Anna Berg', 'Bo Lind']

test('a row without an address that adds up the others is a sum, in any language', () => {
  assert.deepEqual(column(fileOf('total.csv'), 'weight'), ['400', '600'])
  assert.deepEqual(remarks(fileOf('total.csv')), ['skipped 4'])
  for (const label of [
    'Totals',
    'Total des tantièmes',
    'Ergebnis',
    'TOTALES',
    'Yhteensä',
    'Genel Toplam',
    '合計',
  ])
    for (const sum of ['1000', '1.000', '1 000,00']) {
      const list = `Name;Email;Shares\n${owners}\n${label};;${sum}`
      assert.deepEqual([column(list, 'name'), remarks(list)], [two, ['skipped 4']], list)
    }
})

test('sums are known above their rows, of parts, rounded, of fees, and in a list without addresses', () => {
  for (const [list, left] of [
    [`Name;Email;Shares\nCelkem;;1000\n${owners}`, '2'],
    [
      `Name;Email;Shares\n${owners}\nKlatka A;;1000\nCy Dahl;c@x.org;5\nDi Ek;d@x.org;6\nKlatka B;;11\nRazem;;1011`,
      '4, 7, 8',
    ],
    [`Name;Email;Shares\n${owners}\nSous-total Bât. A;;1000\nCy Dahl;c@x.org;5\nTotal général;;999`, '4, 6'],
    ['Name;Share\nAnna Berg;33,33\nBo Lind;33,33\nCy Dahl;33,33\nÖsszesen;100,00', '5'],
    [`Name;Email;Shares\n${owners}\nTotal Shares;;990`, '4'],
    ['Name;Share\nAnna Berg;1/4\nBo Lind;3/4\nI alt;1', '4'],
    ['Name;Email;Fee\nAnna Berg;a@x.org;12,50 €\nBo Lind;b@x.org;30,00 €\nKokku;;42,50 €', '4'],
    [`Name;Email\nAnna Berg;a@x.org\nBo Lind;b@x.org\nLiczba Osób;2`, '4'],
  ] as const)
    assert.deepEqual(remarks(list), [`skipped ${left}`], list)
})

test('a member who has as much as those above stays one', () => {
  for (const [list, remark] of [
    [`Name;Email;Shares\n${owners}\nCy Dahl;cy@example.org;1000`, []],
    ['No;Name;Shares\n1;Anna Berg;1\n2;Bo Lind;1\n3;Cy Dahl;2', []],
    ['Last name;First name;Shares\nBerg;Anna;1\nLind;Bo;1\nSumma;Cy;2', []],
    [`Name;Email;Shares\n${owners}\nTotal Energies;;7`, ['perhapsNoMember 4']],
    [`Name;Email;Shares\n${owners}\nRazem;;990`, ['perhapsNoMember 4']],
    ['Name;Shares\nAnna Berg;1\nBo Lind;1\nCy Dahl;2', ['perhapsNoMember 4']],
    [`Name;Email;Shares\n${owners}\nCy Dahl;;1000\nDi Ek;di@example.org;5`, ['perhapsNoMember 4']],
  ] as const)
    assert.deepEqual(
      [column(list, 'name').length, remarks(list)],
      [list.split('\n').length - 1, remark],
      list,
    )
})

test('a sum after such a member shows that they are one', () => {
  for (const member of ['Cy Dahl', 'ACME'])
    for (const sum of ['Total', 'Razem']) {
      const list = `Name;Email;Shares\n${owners}\n${member};;1000\n${sum};;2000`
      assert.deepEqual(remarks(list), ['perhapsNoMember 4', 'skipped 5'], list)
    }
  assert.equal(column('Name;Votes\nFlat 1;1\nFlat 2;1\nFlat 3;2\nFlat 4;1', 'name').length, 4)
})

test('captions are no members, and who stands under "Former members" has no vote', () => {
  assert.deepEqual(column(fileOf('sections.csv'), 'name'), [...two, 'Cy Dahl'])
  assert.deepEqual(remarks(fileOf('sections.csv')), ['skipped 2, 6', 'withoutVote 7'])
  for (const [first, second] of [
    ['Varsinaiset jäsenet', 'Eronneet'],
    ['Erste Mannschaft', 'Alte Herren'],
  ]) {
    const list = `Name;Email\n${first};\nAnna Berg;a@x.org\nBo Lind;\n;\n${second};\nCy Dahl;c@x.org`
    assert.deepEqual(remarks(list), ['skipped 2, 6'])
    assert.equal(read(list).columns.at(-1)?.doubt, 'values')
    const statuses = { [second!.toLowerCase()]: false }
    assert.deepEqual(column(list, 'entitled', { statuses }), [true, true, false])
  }
  assert.deepEqual(column('Name;Email\nVorstand;\nAnna Berg;a@x.org\nBo Lind;\n0;0', 'name'), two)
  const numbered =
    'Nr;Name;Email\n1;Anna Berg;a@x.org\nEhemalige Mitglieder;;\n2;Bo Lind;b@x.org\n;Jugend;\n3;Cy Dahl;'
  assert.deepEqual(column(numbered, 'entitled'), [true, false, true])
})

test('a member of whom only the name is known is no caption', () => {
  assert.deepEqual(
    remarks('Name,Email\nZoë van der Leden,\nAnna Berg,a@x.org\nBo Lind,\nCy Dahl,c@x.org'),
    [],
  )
  assert.deepEqual(
    remarks('Name,Email\n\nBo Lind,\n\nAnna Berg,a@x.org\n\nCy Dahl,\n\nDi Ek,d@x.org\n\nEd Alm,'),
    [],
  )
  assert.deepEqual(remarks('Name,Email\nAnna Berg,a@x.org\nSukarno,\nCy Dahl,c@x.org'), ['perhapsNoMember 3'])
})

test('whoever knows better says which rows are members', () => {
  assert.deepEqual(column(fileOf('total.csv'), 'name', { rows: { 2: false, 4: true } }), [
    'Bo Lind',
    'Total général',
  ])
})
