import assert from 'node:assert/strict'
import { test } from 'node:test'
import { strFromU8, unzipSync } from 'fflate'
import { minutesOf } from '../../../../test/support/minutes-sample.ts'
import { table } from '../minutes/block.ts'
import { minutesTexts } from '../minutes/document.ts'
import { printedMinutes } from '../short/document.ts'
import { docxOf } from './docx.ts'

const printed = (title, blocks) => ({ above: 'Minutes', title, blocks, foot: title, codes: [] })

test('each table gets all its own rows, in order, and their cells stay text', async () => {
  const many = Array.from({ length: 450 }, (_, n) => [`Member ${n}`, 'yes'])
  const blocks = [...table(['Name', 'There'], many), ...table(['Note'], [['<w:tr> & $& \ufffe\nnext']])]
  const files = unzipSync(await docxOf(printed('Club \ufffe \ufdd0', blocks), minutesTexts('en')))
  const rows = strFromU8(files['word/document.xml']).match(/<w:tr>.*?<\/w:tr>/g)
  const textsIn = (row) => Array.from(row.matchAll(/<w:t [^>]*>(.*?)<\/w:t>/g), ([, text]) => text)
  assert.deepEqual(rows.map(textsIn), [
    ['Name', 'There'],
    ...many,
    ['Note'],
    ['&#60;w:tr&#62; &#38; $&#38; \ufffd', 'next'],
  ])
})

test('a paragraph stands between two tables', async () => {
  const table = { type: 'table' as const, head: ['Name'], rows: [['Ada']] }
  const files = unzipSync(await docxOf(printed('Meeting', [table, table]), minutesTexts('en')))
  assert.match(strFromU8(files['word/document.xml']), /Ada.*<\/w:tbl><w:p>.*<w:tbl>.*Ada/)
})

test('a pasted table’s columns of numbers are aligned right', async () => {
  const rows = [
    ['Item', 'Note', 'Sum', 'Belopp', 'Share'],
    ['Rent', '2 sheds', '-£1,200.50', '1 200:-', '12 %'],
    ['Fees', 'Plot 14', '(300)', '900 kr', '–'],
  ]
  const files = unzipSync(await docxOf(printed('Meeting', [{ type: 'grid', rows }]), minutesTexts('en')))
  const cells = strFromU8(files['word/document.xml'])
    .match(/<w:tc>.*?<\/w:tc>/g)
    .slice(-5)
  assert.deepEqual(
    cells.map((cell) => cell.includes('<w:jc w:val="right"/>')),
    [false, false, true, true, true],
  )
})

test('the paper is Letter under the American rules, and otherwise A4', async () => {
  const { facts, ...minutes } = minutesOf()
  const t = minutesTexts('en')
  for (const [preset, width] of Object.entries({ us: 12_240, uk: 11_906 })) {
    const ruled = { ...minutes, facts: { ...facts, rules: { ...facts.rules, preset } } }
    const files = unzipSync(await docxOf(printedMinutes(ruled, t, { isShort: true }), t))
    assert.ok(strFromU8(files['word/document.xml']).includes(`<w:pgSz w:w="${width}"`))
  }
})
