import assert from 'node:assert/strict'
import { test } from 'node:test'
import { strFromU8, strToU8, unzipSync, zipSync } from 'fflate'
import { column, fileOf, read, refused, remarks } from '../../../test/support/lists.ts'
import { partsOf, rowsOf, workbookOf } from '../../../test/support/workbook.ts'

const three = ['Anna Berg', 'Bo Lind', 'Cy Dahl']
const names = rowsOf(['Name'], ...three.map((name) => [name]))
const fields = (file: Uint8Array, ...wanted: string[]) => wanted.map((field) => column(file, field))

test('dates are those that are shown, in both systems and in any zone', () => {
  assert.deepEqual(fields(fileOf('dates-1904.xlsx'), 'left', 'entitled'), [
    ['2029-12-31', '2025-06-30'],
    [true, false],
  ])
  assert.deepEqual(fields(fileOf('zero-date.xlsx'), 'left', 'entitled'), [
    [null, '2025-06-30'],
    [true, false],
  ])
  const days = rowsOf(
    ['Name', 'Last day'],
    ['Anna', '<c t="d"><v>2027-03-01T00:30:00</v></c>'],
    ['Bo', '<c s="1"><f>VLOOKUP(A3,X:Y,2)</f><v>0</v></c>'],
    ['Cy', '<c s="1"><v>45000.99</v></c>'],
    ['Di', '<c t="str"><f>""</f><v></v></c>'],
    ['Ed', '<c><v>45000</v></c>'],
  )
  assert.deepEqual(column(workbookOf([days]), 'left'), ['2027-03-01', null, '2023-03-15', null, '2023-03-15'])
  const from1904 = workbookOf([days], { settings: '<workbookPr date1904="1"/>' })
  assert.deepEqual(column(from1904, 'left'), ['2027-03-01', null, '2027-03-16', null, '2027-03-16'])
})

test('the sheet is the one that the workbook opens with, unless that is no list', () => {
  assert.deepEqual(column(fileOf('hidden-sheet.xlsx'), 'name'), three)
  assert.deepEqual(column(fileOf('chart-sheet.xlsx'), 'name'), three)
  const [old, notes] = [
    rowsOf(['Name', 'Email'], ['Olle', 'olle@example.org']),
    rowsOf(['Ask the treasurer']),
  ]
  const settings = '<bookViews><workbookView activeTab="1"/></bookViews>'
  assert.deepEqual(column(workbookOf([old, names], { settings }), 'name'), three)
  assert.deepEqual(column(workbookOf([names, notes], { settings }), 'name'), three)
  assert.deepEqual(column(workbookOf([old, names], { states: ['veryHidden'] }), 'name'), three)
  assert.deepEqual(remarks(workbookOf([names, ''], { states: ['hidden'] })), ['hiddenSheet'])
})

test('what is hidden or struck out is named, and left out on request', () => {
  assert.deepEqual(remarks(fileOf('hidden-row.xlsx')), ['hiddenRow 3'])
  assert.deepEqual(column(fileOf('hidden-row.xlsx'), 'name', { skipsHidden: true }), ['Anna Berg', 'Cy Dahl'])
  const struck = workbookOf(
    [
      rowsOf(
        ['Name', 'Town'],
        ['<c t="s" s="4"><v>0</v></c>'],
        ['<c t="s"><v>1</v></c>'],
        ['Cy', '<c s="4"><v>1</v></c>'],
      ),
    ],
    {
      strings:
        '<si><t>Anna</t></si><si><r><rPr><strike/></rPr><t>B</t></r><r><t>o</t></r><rPh><t>ボ</t></rPh></si>',
    },
  )
  assert.deepEqual([column(struck, 'name'), remarks(struck)], [['Anna', 'Bo', 'Cy'], ['struckOut 2, 3']])
  const columns = workbookOf([
    `<cols><col min="2" max="3" hidden="true"/></cols>${rowsOf(['Name', 'Votes', 'Email', 'Email'], ['Anna', '2', 'old@x.org', 'new@x.org'])}`,
  ])
  assert.deepEqual([column(columns, 'email'), remarks(columns)], [['new@x.org'], ['hiddenColumn Votes']])
})

test('a merged cell holds for each of its rows, but votes are never doubled', () => {
  assert.deepEqual(fields(fileOf('merged.xlsx'), 'name', 'email'), [
    ['Anna Weber', 'Jonas Weber'],
    ['weber@example.org', 'weber@example.org'],
  ])
  const merged = (rows: string, ...ranges: string[]) =>
    workbookOf([
      `${rows}<mergeCells>${ranges.map((range) => `<mergeCell ref="${range}"/>`).join('')}</mergeCells>`,
    ])
  const twoLines = rowsOf(
    ['Name', '', 'Email', 'Home'],
    ['First', 'Last'],
    ['Anna', 'Berg', 'a@x.org', 'Hill 1'],
    ['', '', '', 'Ulm'],
  )
  assert.deepEqual(fields(merged(twoLines, 'A1:B1', 'C1:C2', 'A3:A4', 'B3:B4', 'C3:C4'), 'name', 'email'), [
    ['Anna Berg'],
    ['a@x.org'],
  ])
  refused(
    merged(rowsOf(['Name', 'Shares'], ['Anna Weber', '400'], ['Jonas Weber']), 'B2:B3'),
    'mergedWeight',
    { row: 3 },
  )
})

test('a caption is known by being bold, or merged across the list', () => {
  const bold = '<c s="5" t="str"><v>Alte Herren</v></c>'
  const rows = rowsOf(
    ['Name', 'Email'],
    ['Erste Mannschaft'],
    ['Anna Berg', 'a@x.org'],
    ['Bo Lind'],
    [bold],
    ['Cy Dahl', 'c@x.org'],
  )
  assert.deepEqual(column(workbookOf([`${rows}<mergeCell ref="A2:B2"/>`]), 'name'), three)
})

test('an error, or a formula without a result, is named with its row and column', () => {
  const list = (cell: string, heading = 'Last day') => workbookOf([rowsOf(['Name', heading], ['Anna', cell])])
  const [error, missing] = ['<c t="e"><f>#REF!</f><v>#REF!</v></c>', '<c t="e"><v>#N/A</v></c>']
  refused(list(error), 'errorCell', { row: 2, column: 'Last day', value: '#REF!' })
  refused(list('<c s="1"><f>X1+365</f><v/></c>'), 'unsavedFormula')
  assert.deepEqual(remarks(list(missing)), ['notAvailable 2'])
  assert.deepEqual(remarks(list(error, 'Email')), ['badAddress 2'])
  assert.deepEqual(remarks(list(error, 'Town')), [])
})

test('numbers keep their zeros, percentages are those shown, and computed thirds stay exact', () => {
  const list = (...shares: string[]) =>
    workbookOf([
      rowsOf(
        ['No', 'Name', 'Share'],
        ...shares.map((share, at) => [`<c s="3"><v>${at}</v></c>`, `M${at}`, share]),
      ),
    ])
  assert.deepEqual(
    fields(list('<c s="2"><v>0.1255</v></c>', '<c s="2"><v>0.07</v></c>'), 'number', 'weight'),
    [
      ['00000', '00001'],
      ['12.55', '7'],
    ],
  )
  assert.deepEqual(column(list(`<c><f>1/3</f><v>${1 / 3}</v></c>`, `<c><v>${2 / 3}</v></c>`), 'weight'), [
    '1',
    '2',
  ])
})

test('the workbooks of other programs are read', () => {
  assert.deepEqual(column(fileOf('no-cell-references.xlsx'), 'name'), three)
  const parts = Object.entries(unzipSync(fileOf('club.xlsx'))).map(
    ([path, xml]) => [path, strFromU8(xml)] as const,
  )
  const utf16 = (xml: string) => Buffer.from(`\ufeff${xml.replace(/utf-8/i, 'UTF-16')}`, 'utf16le')
  const forms: Record<string, (path: string, xml: string) => [string, Uint8Array]> = {
    backslashes: (path, xml) => [path.replaceAll('/', '\\'), strToU8(xml)],
    capitals: (path, xml) => [path.toUpperCase(), strToU8(xml)],
    'outside xl': (path, xml) => [
      path.replace('xl/', '').replace('workbook', 'b'),
      strToU8(xml.replaceAll('xl/', '').replace('workbook.xml', 'b.xml')),
    ],
    'UTF-16': (path, xml) => [path, utf16(xml)],
    'UTF-16, big end first': (path, xml) => [path, utf16(xml).swap16()],
    prefixes: (path, xml) => [
      path,
      strToU8(xml.replace(/<(\/?)(?=\w+[ />])/g, '<$1x:').replace('xmlns=', 'xmlns:x=')),
    ],
    indented: (path, xml) => [path, strToU8(xml.replaceAll('><', '>\n  <'))],
  }
  for (const [form, change] of Object.entries(forms)) {
    const file = zipSync(Object.fromEntries(parts.map(([path, xml]) => change(path, xml))))
    assert.deepEqual(read(file), read(fileOf('club.xlsx')), form)
  }
  const escaped = workbookOf([
    rowsOf(['Name'], ['&#134071;田 &amp;_x000D_&#xC5;sa'], ['<c t="str"><v><![CDATA[<Bo>]]></v></c>']),
  ])
  assert.deepEqual(column(escaped, 'name'), ['𠮷田 & Åsa', '<Bo>'])
})

test('a workbook by XlsxWriter, which opens with a chart, has all of these at once', () => {
  const file = fileOf('xlsxwriter.xlsx')
  assert.deepEqual(fields(file, 'number', 'name', 'email', 'left', 'weight'), [
    ['0007', '0008', '0009', '0010'],
    ['Anke de Vries', 'Joost de Vries', 'Mila Bakker', 'Sem Visser'],
    ['vries@example.org', 'vries@example.org', 'mila@example.org', null],
    [null, '2029-12-31', '2020-06-30', null],
    ['2', '2', '1', '1'],
  ])
  assert.deepEqual(remarks(file), [
    'hiddenRow 6',
    'struckOut 7',
    'skipped 8',
    'withoutVote 6',
    'sharesScaled 6',
  ])
})

test('a workbook with a part missing or cut off is damaged, and another archive is no list', () => {
  const { 'xl/sheet0.xml': sheet, ...others } = partsOf([names])
  refused(zipSync(others), 'brokenWorkbook')
  refused(
    zipSync({ ...others, 'xl/sheet0.xml': sheet!.subarray(0, Buffer.from(sheet!).lastIndexOf('<row')) }),
    'brokenWorkbook',
  )
  refused(workbookOf([rowsOf(['Name'], ['<c t="s"><v>7</v></c>'])]), 'brokenWorkbook')
  refused(zipSync({ ...others, 'xl/workbook.xml': strToU8('<document/>') }), 'notAList')
})
