import assert from 'node:assert/strict'
import { test } from 'node:test'
import { read } from '../../../test/support/lists.ts'
import { addressParts } from './types.ts'
import { readList } from './list.ts'

const found = (text: string, choices = {}) =>
  read(text, choices).members.map((one) =>
    (['born', ...addressParts] as const).map((field) => one[field] ?? '').join('|'),
  )
const codes = (text: string) => read(text).remarks.map(({ code }) => code)

test('birth dates and addresses are read as lists name and split them', () => {
  for (const [headings, cells, expected] of [
    [
      'Geb.-Datum;Straße;Nr.;PLZ;Ort',
      '3.2.55;Am Hang;4a;01067;Dresden',
      '1955-02-03|Am Hang 4a|01067|Dresden|',
    ],
    [
      'Geburtsort;Straße, Hausnr.;PLZ/Ort',
      'Ulm;Am Hang 4;60311 Frankfurt am Main',
      '|Am Hang 4|60311|Frankfurt am Main|',
    ],
    ['Anschrift', '"Am Hang 4\n1010 Wien\nÖsterreich"', '|Am Hang 4|1010|Wien|Österreich'],
    [
      'street;house_number;house_number_addition;postal_code;city',
      'Kerkstraat;10;A;5611 AA;Eindhoven',
      '|Kerkstraat 10 A|5611 AA|Eindhoven|',
    ],
    ['Wohnort', 'Ulm', '|||Ulm|'],
    [
      'Né(e) le;N°;Rue;CP;Ville;Pays',
      '23/02/1980;4;rue Haute;75011;Paris;France',
      '1980-02-23|4 rue Haute|75011|Paris|France',
    ],
    [
      'Adresse;Complément d’adresse;Code postal;Commune',
      '4 rue Haute;Bât. B;69001;Lyon',
      '|4 rue Haute, Bât. B|69001|Lyon|',
    ],
    ['Personnummer', '20140310-****', '2014-03-10||||'],
    ['Personnummer', '810311XXXX', '1981-03-11||||'],
    [
      'Personnummer;Adress;Postadress',
      '100203-1234;Storgatan 1;222 20 Lund',
      '2010-02-03|Storgatan 1|222 20|Lund|',
    ],
    [
      'Fecha de nacimiento;Domicilio;C.P.;Población',
      '1980-02-03;Calle Mayor, 5;28013;Madrid',
      '1980-02-03|Calle Mayor, 5|28013|Madrid|',
    ],
    [
      'Date of birth;Address',
      '2/23/80;12 High Street, Leeds LS1 4AB',
      '1980-02-23|12 High Street|LS1 4AB|Leeds|',
    ],
    ['Address', '1200 Main St, Salem, OR 97301', '|1200 Main St|97301|Salem, OR|'],
    ['Address', '1200 Main Street', '|1200 Main Street|||'],
    [
      'Address 1 - Street;Address 1 - City;Address 1 - Postal Code',
      '1 Elm Rd;York;YO1 7HH',
      '|1 Elm Rd|YO1 7HH|York|',
    ],
    ['Adresse', 'anna@example.org', '||||'],
  ])
    assert.deepEqual(found(`Name;${headings}\nAnna Berg;${cells}`), [expected], headings)
})

test('what cannot be read is named and left out, and stops no import', () => {
  for (const cell of ['31.2.1980', '1980', '1.1.2999', '#REF!', 'unbekannt']) {
    const text = `Name;Geburtstag\nAnna Berg;${cell}`
    assert.deepEqual([read(text).members[0]?.born, codes(text)], [undefined, ['badBirth']], cell)
  }
  const long = `Name;Street;Town\nAnna Berg;${'x'.repeat(201)};York`
  assert.deepEqual([found(long), codes(long)], [['||||'], ['longAddress']])
  assert.deepEqual(codes('Name;PLZ\nAnna Berg;1067\nBo Lind;60311'), ['shortPostcode'])
})

test('the order of day and month is not guessed', () => {
  const text = 'Name;Born\nAnna Berg;03/02/1980'
  assert.deepEqual([found(text), codes(text)], [['||||'], ['birthOrder']])
  assert.deepEqual(found(text, { dates: 'mdy' }), ['1980-03-02||||'])
  assert.equal(found(`${text}\nBo Lind;23/02/1980`)[0], '1980-02-03||||')
})

test('days of joining and groups are read as lists have them, and stop no import', () => {
  const both = (text: string) => read(text).members.map(({ joined, groups }) => [joined, groups])
  assert.deepEqual(
    both('Name;Eintrittsdatum;Abteilung;Mitgliedsart\nBo Ek;3.2.65;"Rudern\nKanu";Voll\nCy Dal;2015;-;'),
    [
      ['1965-02-03', 'Kanu; Rudern; Voll'],
      ['2015-12-31', null],
    ],
  )
  assert.deepEqual(both('Member no.,Name,Joined,Group\n1,Bo Ek,2001-01-01,A\n1,Bo Ek,2020-01-01,B'), [
    ['2001-01-01', 'A; B'],
  ])
  assert.deepEqual(codes('Name,Joined,Groups\nBo Ek,03/04/2020,#REF!\nCy Dal,soon,'), [
    'joiningOrder',
    'badGroups',
    'badJoining',
  ])
})

test('a column of ticks is the group in its heading', () => {
  const sheet = {
    name: '',
    delimiter: ',',
    rows: [
      ['Name', 'Committee'],
      ['Bo Ek', 'x'],
      ['Cy Dal', 'no'],
    ],
  }
  const { members } = readList(sheet, { header: 0, start: 1, columns: ['name', 'groups'] }, {}, '2026-01-01')
  assert.deepEqual(
    members.map(({ groups }) => groups),
    ['Committee', null],
  )
})
