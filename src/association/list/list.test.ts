import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { strToU8, unzipSync, zipSync } from 'fflate'
import { column, fileOf, read, refused, remarks } from '../../../test/support/lists.ts'

suite('lists as programs export them', () => {
  const expected: Record<string, { note: string; encoding?: string; members?: Record<string, unknown>[] }> =
    JSON.parse(fileOf('expected.json').toString())
  for (const [name, { note, encoding, members }] of Object.entries(expected))
    test(`${name}: ${note}`, () => {
      if (!members) return refused(fileOf(name), 'numberTwice', { first: 2, second: 3, number: '7' })
      const fields = Object.keys(members[0]!)
      const got = read(fileOf(name), {}, encoding).members.map((one) =>
        Object.fromEntries(fields.map((field) => [field, (one as Record<string, unknown>)[field] ?? null])),
      )
      assert.deepEqual(got, members)
    })
})

test('headings are understood beside their decoys', () => {
  for (const content of [
    'User ID,First name,Last name,Member bundle ID or email,Email,Emails disabled,Archived,Membership enabled,Renewal due\n7,Åsa,Berg,x@example.org,asa@example.org,No,No,Yes,2019-01-01',
    'title,first_name,last_name,email,member_number,number,is_active,default_password\nDr,Åsa,Berg,asa@example.org,7,99,1,secret',
    'Nr.;Vorname;Name;Firma;Login E-Mail oder Benutzername\n7;Åsa;Berg;;asa@example.org',
    'N° de socio;Nombre;Apellidos;Correo electrónico\n7;Åsa;Berg;asa@example.org',
    'sep=|\nMember #|Full Name|Company|E-mail (private)\n="7"|Åsa  Berg |Boats Ltd|mailto:asa@example.org',
    '7\tÅsa\tBerg\tasa@example.org',
    'Numero;Nimi;Sähköposti\n7;Åsa Berg;asa@example.org',
  ]) {
    const [{ number, name, email, entitled } = {}, ...others] = read(content).members
    assert.deepEqual(
      [number, name, email, entitled, others],
      ['7', 'Åsa Berg', 'asa@example.org', true, []],
      content,
    )
  }
})

test('names alone, or with addresses as a mail program copies them, are a list', () => {
  assert.deepEqual(column('Åsa Berg\nBo Ek\n', 'name'), ['Åsa Berg', 'Bo Ek'])
  assert.deepEqual(column('Name\nBerg, Åsa\nEk, Bo\n', 'name'), ['Berg, Åsa', 'Ek, Bo'])
  assert.deepEqual(column('Åsa Berg <asa@example.org>\nBo Ek <bo@example.org>', 'email'), [
    'asa@example.org',
    'bo@example.org',
  ])
  assert.deepEqual(column('Nimi;Sähköposti\nÅsa Berg;asa@example.org\nBo Ek;', 'name'), ['Åsa Berg', 'Bo Ek'])
})

test('a title above a list without headings is no member', () => {
  assert.deepEqual(remarks('Rowing Club\n\nBo Ek\t\nÅsa Berg\tasa@example.org'), ['noHeader', 'skipped 1'])
})

test('whatever is left out, joined or odd is remarked with its rows', () => {
  const list =
    'no;name;email;status\n1;Åsa;anna berg@example.org;aktiv\nno;name;email;status\n2;Bo;;passiv\n2;Bo;;passiv\n3;Bo;;aktiv\n4;?ukasz;;aktiv\n;Total: 4;;'
  assert.deepEqual(column(list, 'name'), ['Åsa', 'Bo', 'Bo', '?ukasz'])
  assert.deepEqual(remarks(list), [
    'skipped 3, 8',
    'badAddress 2',
    'damagedLetters 7',
    'joined 5',
    'doubles 4, 6',
  ])
  assert.deepEqual(column(list, 'entitled', { statuses: { passiv: false } }), [true, false, true, true])
})

test('an end date takes the vote once it has passed, however it is written', () => {
  const list = (...dates: string[]) =>
    `name;Austritt\n${dates.map((date, at) => `M${'a'.repeat(at)};${date}`).join('\n')}`
  for (const date of [
    '2025-12-31',
    '31.12.25',
    '31/12/2025 18:22',
    '12/31/2025',
    '20251231',
    '2025',
    '46022',
    '31 déc. 2025',
    'Dec 31, 2025',
    '31. Dezember 2025',
  ])
    assert.deepEqual(column(list(date), 'left'), ['2025-12-31'], date)
  assert.deepEqual(column(list('14.6.2026', '15.6.2026', '', '0000-00-00', 'ja'), 'entitled'), [
    false,
    true,
    true,
    true,
    false,
  ])
  refused(list('02/09/2026'), 'whichDateOrder', { row: 2, value: '02/09/2026' })
  assert.deepEqual(column(list('02/09/2026'), 'entitled', { dates: 'mdy' }), [false])
  assert.deepEqual(column(list('02/09/2026', '13/01/2020'), 'entitled'), [true, false])
  refused(list('31.02.2020'), 'badDate', { row: 2, value: '31.02.2020' })
  assert.deepEqual(column('name,End date,Status\nBo,2026-06-01,Grace', 'entitled'), [true])
})

test('weights are exact, and an ambiguous one is asked about', () => {
  const list = (...weights: string[]) =>
    `name;Anteile\n${weights.map((one, at) => `M${'a'.repeat(at)};${one}`).join('\n')}`
  assert.deepEqual(column(list('1.087,50', '1.234', '0,000001', '12 %', "1'000"), 'weight'), [
    '1087.5',
    '1234',
    '0.000001',
    '12',
    '1000',
  ])
  assert.deepEqual(column(list('412/1000', '588/1000'), 'weight'), ['412', '588'])
  refused(list('1.234', '5'), 'whichDecimalMark', { row: 2, value: '1.234' })
  assert.deepEqual(column(list('1.234'), 'weight', { decimal: '.' }), ['1.234'])
  for (const wrong of ['-1', 'many', '', '0.0000001', '1e3', '1/3', '1 2'])
    refused(list('2', wrong), 'badWeight', { row: 3, value: wrong })
})

test('a list that cannot be read rightly is refused with its row', () => {
  refused('name,email\nBerg, Åsa,asa@example.org\nBo,bo@example.org', 'tooManyCells', {
    row: 2,
    delimiter: ',',
  })
  refused('name,email\nBo,bo@example.org\n"Åsa,asa@example.org\nCy,', 'openQuote', { row: 3 })
  refused('name,email,notes\nBo,,\n,,asa@example.org', 'noName', { row: 3 })
  refused('number;name\n1,23457E+11;Bo', 'numberRounded')
  refused('name,May vote\nBo,perhaps', 'notYesOrNo')
  refused('number;shares\n7;12', 'noNames')
  for (const empty of ['', '\n;;\n', 'name,email\n']) refused(empty, 'emptyList')
  for (const other of [
    '%PDF-1.7',
    '<table><tr><td>Bo',
    'BEGIN:VCARD',
    zipSync({ 'content.xml': strToU8('<a/>') }),
  ])
    refused(other, 'notAList')
  refused(fileOf('club.xlsx').subarray(0, 3000), 'brokenWorkbook')
})

test('a file past a limit is refused', () => {
  refused(new Uint8Array(10 * 2 ** 20 + 1), 'fileTooLarge')
  refused(`name\n${'Bo\n'.repeat(100_001)}`, 'tooMany')
  const files = unzipSync(fileOf('club.xlsx'))
  const sheet = Buffer.from(files['xl/worksheets/sheet1.xml']!).toString()
  const far = sheet.replace(
    '</sheetData>',
    '<row r="1048576"><c r="XFD1048576"><v>1</v></c></row></sheetData>',
  )
  refused(zipSync({ ...files, 'xl/worksheets/sheet1.xml': strToU8(far) }), 'sheetTooLarge')
})

test('a caption with a comma does not make commas part the cells', () => {
  const list = 'Members, active\nAsh, Ann;a@example.org\nBox, Ben;b@example.org\nCox, Cat;c@example.org'
  assert.deepEqual(column(list, 'email'), ['a@example.org', 'b@example.org', 'c@example.org'])
  const numbered = list.replaceAll(/\w@example.org/g, (address) => String(address.codePointAt(0)))
  assert.deepEqual(column(numbered, 'name'), column(list, 'name'))
})

test('a space may follow each comma, although groups have semicolons', () => {
  const list = 'Name, Email, Groups\nAnn, a@example.org, Choir; Canoe\nBen, b@example.org, Canoe; Chess'
  assert.deepEqual(column(list, 'name'), ['Ann', 'Ben'])
  assert.deepEqual(column(list, 'groups'), ['Canoe; Choir', 'Canoe; Chess'])
})

test('a caption that names a column does not make commas part the cells', () => {
  const rows = 'Berg, Ada;ada@example.org\nLind, Bo;bo@example.org\nNash, Di;di@example.org'
  assert.deepEqual(column(`Mitglieder, Gruppe\n${rows}`, 'email'), column(rows, 'email'))
  const withContact = `Members, active\nKontakt: Olga, olga@example.org\nName;Email\n${rows}`
  assert.deepEqual(column(withContact, 'email'), column(rows, 'email'))
})

test('a terminal’s colours are no part of a name, and their semicolons part no cells', () => {
  const list =
    '\u001b[1mName\u001b[m;E-mail\n\u001b[1;31mAda Berg\u001b(B\u001b[0m\u001b[K;ada@example.org\nBen [2m] Lind;'
  assert.deepEqual(column(list, 'name'), ['Ada Berg', 'Ben [2m] Lind'])
  assert.equal(column(list, 'email')[0], 'ada@example.org')
})

test('a damaged address is named, and no piece of it is taken', () => {
  assert.deepEqual(column(fileOf('address-slips.csv'), 'email'), [null, null])
  assert.deepEqual(remarks(fileOf('address-slips.csv')), ['badAddress 2, 3'])
  const list = (cell: string) => `Name\tE-mail\nAnna Berg\t${cell}`
  for (const slip of [
    'anna;berg@example.org',
    'anna, berg@example.org',
    'anna<berg@example.org',
    'anna(berg@example.org',
    'anna@mail.example org',
    'anna@mail.example;org',
    'anna..berg@example.org',
    'anna@example,org; bo@example.org',
    'anna@mail.example,org, bo@example.org',
    'Anna <anna,berg@example.org>',
    'anna@berg@example.org',
    'anna(at)example.org',
  ])
    assert.deepEqual([column(list(slip), 'email'), remarks(list(slip))], [[null], ['badAddress 2']], slip)
  for (const sound of [
    'anna@example.org;',
    'anna@example.org, bo@example.org',
    'anna@example.org bo@example.org',
    'anna@example.org und bo@example.org',
    'anna@example.org / bo@example.org',
    'anna@example.org (privat)',
    'Berg, Anna <anna@example.org>; Lind, Bo <bo@example.org>',
    'Anna Berg (anna@example.org)',
    'anna@example.org<mailto:anna@example.org>',
  ])
    assert.deepEqual([column(list(sound), 'email'), remarks(list(sound))], [['anna@example.org'], []], sound)
  refused('Name,Email,Phone\nAnna Berg,anna@example.org,\nBo Lind,bo@mail.example,org,', 'tooManyCells')
  refused('Anna Berg,anna@example.org\nBo Lind,bo@mail.example,org', 'tooManyCells')
  assert.deepEqual(column('Name,Email,May vote\nBo Lind,bo@example.org,yes,', 'email'), ['bo@example.org'])
})

test('a member’s second address counts where the first is missing, and somebody else’s does not', () => {
  const list = 'Name,Work email,Home email,Spouse email\nAnna,w@x.org,h@x.org,\nBo,,b@x.org,\nCy,,,s@x.org'
  assert.deepEqual(column(list, 'email'), ['w@x.org', 'b@x.org', null])
  assert.deepEqual(column('Name;E-Mail 2;E-Mail\nAnna;two@x.org;one@x.org', 'email'), ['one@x.org'])
})

test('the number of a phone or a house is no member number, and "true" is no firm', () => {
  assert.deepEqual(column(fileOf('phone-heading.csv'), 'number'), [undefined, undefined])
  for (const list of [
    'Name;Straße;Nr.\nAnna Berg;Am Hang;4\nBo Berg;Am Hang;4',
    'Naam;Laan;Nr\nAnna Berg;Dijk;4\nBo Berg;Dijk;4',
    'Numéro;Nom\n06 12 34 56 78;Anna Berg\n06 12 34 56 78;Bo Berg',
  ])
    assert.deepEqual(column(list, 'number'), [undefined, undefined], list)
  const firms = 'first_name,last_name,company,company_name\n,,true,Boats Ltd\nBo,Lind,false,'
  assert.deepEqual(column(firms, 'name'), ['Boats Ltd', 'Bo Lind'])
})

test('shares are found by their usual headings, and fractions get one denominator', () => {
  assert.deepEqual(column(fileOf('shares-heading.csv'), 'weight'), ['12.55', '87.45'])
  for (const heading of ['Cuota de participación', 'Tantièmes généraux', 'Percentage Interest', 'Breukdeel'])
    assert.deepEqual(column(`Name;${heading}\nAnna;40\nBo;60`, 'weight'), ['40', '60'], heading)
  assert.deepEqual(column(fileOf('fractions.csv'), 'weight'), ['1', '2', '1'])
  assert.deepEqual(remarks(fileOf('fractions.csv')), ['sharesScaled 4'])
  const list = (...shares: string[]) =>
    `name;email;share\n${shares.map((one, at) => `M${at};m@x.org;${one}`).join('\n')}`
  for (const [shares, weights, remark] of [
    [['⅓', '1/6', '12,5/25'], ['50', '25', '75'], ['sharesScaled 150']],
    [['412/1.000', '588 / 1000e'], ['412', '588'], []],
    [['0,333333333', '0,166666667', '0,5'], ['2', '1', '3'], ['sharesScaled 6']],
    [['0.30000000000000004', '0.7'], ['0.3', '0.7'], []],
    [['3.14159265358979', '2.71828182845905'], ['3.141593', '2.718282'], ['sharesRounded']],
  ] as const)
    assert.deepEqual([column(list(...shares), 'weight'), remarks(list(...shares))], [weights, remark])
  refused(list('1/0'), 'badWeight')
  refused(list('1/99991', '1/99989'), 'tooFine', { row: 3, value: '1/99989' })
})

test('a last day may be a word, a month, or a zero', () => {
  const list = (...days: string[]) => `name;Paid until\n${days.map((one, at) => `M${at};${one}`).join('\n')}`
  for (const none of [
    'Lifetime',
    'Never',
    '30.12.1899',
    '00.01.1900',
    '1/0/1900',
    '0001-01-01T00:00:00',
    '0',
  ])
    assert.deepEqual(
      [column(list(none), 'left'), column(list(none), 'entitled'), remarks(list(none))],
      [[null], [true], []],
      none,
    )
  assert.deepEqual(column(list('dożywotnio', 'verstorben'), 'entitled'), [true, false])
  assert.equal(read(list('dożywotnio')).columns.at(-1)?.doubt, 'values')
  const months = list('Dec-27', 'févr. 2028', '06/2027', '2027-04')
  assert.deepEqual(column(months, 'left'), ['2027-12-31', '2028-02-29', '2027-06-30', '2027-04-30'])
  assert.deepEqual(remarks(months), ['monthOnly 2, 3, 4, 5'])
  refused(list('#BEZUG!'), 'errorCell', { row: 2, column: 'Paid until', value: '#BEZUG!' })
})

test('a list that is not UTF-8 is refused, and letters that were lost before are remarked', () => {
  refused(fileOf('excel-german.csv'), 'unknownEncoding')
  refused(fileOf('mac-roman.csv'), 'unknownEncoding')
  const list = (name: string) => `Name;Email\n${name};a@example.org`
  for (const name of ['Dvo?ák', 'M\ufffdller', 'MÃ¼ller', 'BjŠrn'])
    assert.deepEqual(remarks(list(name)), ['damagedLetters 2'], name)
  for (const name of ['Jiří Dvořák', 'Šárka', 'Søren Bæk', 'O’Brien', 'Иван'])
    assert.deepEqual(remarks(list(name)), [], name)
})

test('a Markdown fence around a list is no member', () => {
  assert.deepEqual(
    read('```csv\nName,Group\nBo Ek,Youth\n```\n').members.map(({ name }) => name),
    ['Bo Ek'],
  )
})
