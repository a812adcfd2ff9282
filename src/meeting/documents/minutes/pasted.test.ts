import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { test } from 'node:test'
import { trimAroundCells } from '../../../hub/controls.ts'
import { cleanText } from '../../../hub/text.ts'
import { minutesTexts } from './document.ts'
import { maxColumns, pastedBlocks } from './pasted.ts'
import { textOf } from './text.ts'

const printed = (text: string) =>
  pastedBlocks('', trimAroundCells(cleanText(text))).map((block) =>
    block.type === 'grid' ? block.rows : block.pieces[0].text,
  )

test('bullets, line breaks and empty cells survive, whatever ends the lines', () => {
  const lines = [
    '\uf0b7\tFees',
    '\uf0a7\tAudit',
    'Lot 4\u2028500 planks',
    '',
    'Item\tBudget\tSpent',
    'Oars\t\t300',
    'Noted.',
  ]
  for (const end of ['\n', '\r\n', '\r', '\u2029'])
    assert.deepEqual(printed(lines.join(end) + end), [
      '•\tFees\n•\tAudit\nLot 4\n500 planks',
      [
        ['Item', 'Budget', 'Spent'],
        ['Oars', '', '300'],
      ],
      'Noted.',
    ])
})

test('a table keeps its empty corners, also when it is stored again', () => {
  const stored = trimAroundCells('\n\t2026\t2027\nOars\t1\t2\nSails\t\t\n')
  assert.equal(trimAroundCells(stored), stored)
  assert.deepEqual(printed(stored)[1], [
    ['', '2026', '2027'],
    ['Oars', '1', '2'],
    ['Sails', '', ''],
  ])
})

test('lists, indented lines and what is too wide stay text', () => {
  const wide = `${'x\t'.repeat(maxColumns)}x`
  for (const text of ['1.\tOne\n2.\tTwo', 'So:\n\tOne\n\tTwo', 'One\ttab', `${wide}\n${wide}`])
    assert.deepEqual(printed(text), [text])
})

test('in plain text, no line after a table can pass for a result', () => {
  assert.doesNotMatch(
    textOf(
      { above: '', title: '', foot: '', codes: [], blocks: pastedBlocks('Notes', 'a\tb\nc\td\nCarried.') },
      minutesTexts('en'),
    ),
    /^Carried/m,
  )
})

const sample = (name: string) => readFileSync(`test/files/pasted/${name}.txt`, 'utf8').trimEnd()

test('a cell of several lines stays one cell', () => {
  assert.deepEqual(printed(sample('two-line-cell')).slice(1), [
    [
      ['Item', 'Budget', 'Spent'],
      ['Rent', '900', '850'],
      ['Insurance (two boats)', '400', '410'],
      ['Fuel', '', '75'],
    ],
  ])
  assert.deepEqual(
    printed('Item\tNote\tIn\t"Paid\nout"\nRent\t"paid\n\n""late"""\t\t400\nFees\t\t900\t').slice(1),
    [
      [
        ['Item', 'Note', 'In', 'Paid out'],
        ['Rent', 'paid "late"', '', '400'],
        ['Fees', '', '900', ''],
      ],
    ],
  )
})

test('ditto marks, quoted names and wide tables are printed as they were typed', () => {
  for (const text of ['Rent\tMay\t1\nFees\t"\t2\nOars\t"\t3', '"Swan"\t1\n"Gull" II\t2', sample('wide')])
    assert.deepEqual(
      printed(text)[1],
      text.split('\n').map((line) => line.split('\t')),
    )
})

test('rows whose columns are in doubt stay text', () => {
  for (const text of [
    sample('aligned'),
    'Item\t\tBudget\tSpent\nBoat maintenance\t300\t\t120',
    'Item\tBudget\tSpent\nFuel\t75',
    'Budget\tSpent\nFuel\t80\t75',
    'Item\tNote\tIn\tOut\nRent\t"paid\nlate\t\t400',
    '"We pay,\nand gladly"',
  ])
    assert.deepEqual(printed(text), [text])
})
