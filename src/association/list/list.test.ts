import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { suite, test } from 'node:test'
import { strToU8, unzipSync, zipSync } from 'fflate'
import { guessLayout, likeliestSheet } from './layout.ts'
import { readList } from './list.ts'
import { ListError } from './remark.ts'
import { readSheets } from './sheets.ts'
import type { Choices } from './types.ts'

const fileOf = (name: string) => readFileSync(new URL(`../../../test/files/members/${name}`, import.meta.url))

async function read(content: string | Uint8Array, choices: Choices = {}) {
  const sheets = await readSheets(typeof content === 'string' ? strToU8(content) : content)
  const sheet = sheets[likeliestSheet(sheets)]!
  return readList(sheet, guessLayout(sheet), choices, '2026-06-15')
}

const column = async (content: string, field: string, choices?: Choices) =>
  (await read(content, choices)).members.map((member) => (member as Record<string, unknown>)[field])

const remarks = async (content: string) =>
  (await read(content)).remarks.map(({ code, values }) =>
    `${code} ${values['rows'] ?? values['word'] ?? ''}`.trim(),
  )

const refused = (content: string | Uint8Array, code: string, values?: object) =>
  assert.rejects(read(content), (error) => {
    assert.ok(error instanceof ListError, String(error))
    assert.deepEqual(error.remark, { code, values: values ?? error.remark.values })
    return true
  })

suite('lists as programs export them', () => {
  const expected: Record<string, { note: string; members?: Record<string, unknown>[] }> = JSON.parse(
    fileOf('expected.json').toString(),
  )
  for (const [name, { note, members }] of Object.entries(expected))
    test(`${name}: ${note}`, async () => {
      if (!members) return await refused(fileOf(name), 'numberTwice', { first: 2, second: 3, number: '7' })
      const fields = Object.keys(members[0]!)
      const got = (await read(fileOf(name))).members.map((one) =>
        Object.fromEntries(fields.map((field) => [field, (one as Record<string, unknown>)[field] ?? null])),
      )
      assert.deepEqual(got, members)
    })
})

test('headings are understood beside their decoys', async () => {
  for (const content of [
    'User ID,First name,Last name,Member bundle ID or email,Email,Emails disabled,Archived,Membership enabled,Renewal due\n7,Åsa,Berg,x@example.org,asa@example.org,No,No,Yes,2019-01-01',
    'title,first_name,last_name,email,member_number,number,is_active,default_password\nDr,Åsa,Berg,asa@example.org,7,99,1,secret',
    'Nr.;Vorname;Name;Firma;Login E-Mail oder Benutzername\n7;Åsa;Berg;;asa@example.org',
    'N° de socio;Nombre;Apellidos;Correo electrónico\n7;Åsa;Berg;asa@example.org',
    'sep=|\nMember #|Full Name|Company|E-mail (private)\n="7"|Åsa  Berg |Boats Ltd|mailto:asa@example.org',
    '7\tÅsa\tBerg\tasa@example.org',
    'Numero;Nimi;Sähköposti\n7;Åsa Berg;asa@example.org',
  ]) {
    const [{ number, name, email, entitled } = {}, ...others] = (await read(content)).members
    assert.deepEqual(
      [number, name, email, entitled, others],
      ['7', 'Åsa Berg', 'asa@example.org', true, []],
      content,
    )
  }
})

test('names alone, or with addresses as a mail program copies them, are a list', async () => {
  assert.deepEqual(await column('Åsa Berg\nBo Ek\n', 'name'), ['Åsa Berg', 'Bo Ek'])
  assert.deepEqual(await column('Name\nBerg, Åsa\nEk, Bo\n', 'name'), ['Berg, Åsa', 'Ek, Bo'])
  assert.deepEqual(await column('Åsa Berg <asa@example.org>\nBo Ek <bo@example.org>', 'email'), [
    'asa@example.org',
    'bo@example.org',
  ])
  assert.deepEqual(await column('Nimi;Sähköposti\nÅsa Berg;asa@example.org\nBo Ek;', 'name'), [
    'Åsa Berg',
    'Bo Ek',
  ])
})

test('a title above a list without headings is no member', async () => {
  assert.deepEqual(await remarks('Rowing Club\n\nBo Ek\t\nÅsa Berg\tasa@example.org'), [
    'noHeader',
    'skipped 1',
  ])
})

test('whatever is left out, joined or odd is remarked with its rows', async () => {
  const list =
    'no;name;email;status\n1;Åsa;anna berg@example.org;aktiv\nno;name;email;status\n2;Bo;;passiv\n2;Bo;;passiv\n3;Bo;;aktiv\n4;?ukasz;;aktiv\n;Total: 4;;'
  assert.deepEqual(await column(list, 'name'), ['Åsa', 'Bo', 'Bo', '?ukasz'])
  assert.deepEqual(await remarks(list), [
    'skipped 3, 8',
    'badAddress 2',
    'damagedLetters 7',
    'joined 5',
    'doubles 4, 6',
    'unknownStatus passiv',
  ])
  assert.deepEqual(await column(list, 'entitled', { statuses: { passiv: false } }), [true, false, true, true])
})

test('an end date takes the vote once it has passed, however it is written', async () => {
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
    assert.deepEqual(await column(list(date), 'left'), ['2025-12-31'], date)
  assert.deepEqual(await column(list('14.6.2026', '15.6.2026', '', '0000-00-00', 'ja'), 'entitled'), [
    false,
    true,
    true,
    true,
    false,
  ])
  await refused(list('02/09/2026'), 'whichDateOrder', { row: 2, value: '02/09/2026' })
  assert.deepEqual(await column(list('02/09/2026'), 'entitled', { dates: 'mdy' }), [false])
  assert.deepEqual(await column(list('02/09/2026', '13/01/2020'), 'entitled'), [true, false])
  await refused(list('31.02.2020'), 'badDate', { row: 2, value: '31.02.2020' })
  assert.deepEqual(await column('name,End date,Status\nBo,2026-06-01,Grace', 'entitled'), [true])
})

test('weights are exact, and an ambiguous one is asked about', async () => {
  const list = (...weights: string[]) =>
    `name;Anteile\n${weights.map((one, at) => `M${'a'.repeat(at)};${one}`).join('\n')}`
  assert.deepEqual(await column(list('1.087,50', '1.234', '0,000001', '12 %', "1'000"), 'weight'), [
    '1087.5',
    '1234',
    '0.000001',
    '12',
    '1000',
  ])
  assert.deepEqual(await column(list('412/1000', '588/1000'), 'weight'), ['412', '588'])
  await refused(list('1.234', '5'), 'whichDecimalMark', { row: 2, value: '1.234' })
  assert.deepEqual(await column(list('1.234'), 'weight', { decimal: '.' }), ['1.234'])
  for (const wrong of ['-1', 'many', '', '0.0000001', '1e3', '1/3', '1 2'])
    await refused(list('2', wrong), 'badWeight', { row: 3, value: wrong })
})

test('a list that cannot be read rightly is refused with its row', async () => {
  await refused('name,email\nBerg, Åsa,asa@example.org\nBo,bo@example.org', 'tooManyCells', {
    row: 2,
    delimiter: ',',
  })
  await refused('name,email\nBo,bo@example.org\n"Åsa,asa@example.org\nCy,', 'openQuote', { row: 3 })
  await refused('name,email\nBo,\n,asa@example.org', 'noName', { row: 3 })
  await refused('number;name\n1,23457E+11;Bo', 'numberRounded')
  await refused('name,May vote\nBo,perhaps', 'notYesOrNo')
  await refused('email\nbo@example.org', 'noNames')
  for (const empty of ['', '\n;;\n', 'name,email\n']) await refused(empty, 'emptyList')
  for (const other of [
    '%PDF-1.7',
    '<table><tr><td>Bo',
    'BEGIN:VCARD',
    zipSync({ 'content.xml': strToU8('<a/>') }),
  ])
    await refused(other, 'notAList')
  await refused(fileOf('club.xlsx').subarray(0, 3000), 'brokenWorkbook')
})

test('a file past a limit is refused', async () => {
  await refused(new Uint8Array(10 * 2 ** 20 + 1), 'fileTooLarge')
  await refused(`name\n${'Bo\n'.repeat(100_001)}`, 'tooMany')
  const files = unzipSync(fileOf('club.xlsx'))
  const sheet = Buffer.from(files['xl/worksheets/sheet1.xml']!).toString()
  const far = sheet.replace(
    '</sheetData>',
    '<row r="1048576"><c r="XFD1048576"><v>1</v></c></row></sheetData>',
  )
  await refused(zipSync({ ...files, 'xl/worksheets/sheet1.xml': strToU8(far) }), 'sheetTooLarge')
})

test('a terminal’s colours are no part of a name, and their semicolons part no cells', async () => {
  const list =
    '\u001b[1mName\u001b[m;E-mail\n\u001b[1;31mAda Berg\u001b(B\u001b[0m\u001b[K;ada@example.org\nBen [2m] Lind;'
  assert.deepEqual(await column(list, 'name'), ['Ada Berg', 'Ben [2m] Lind'])
  assert.equal((await column(list, 'email'))[0], 'ada@example.org')
})
