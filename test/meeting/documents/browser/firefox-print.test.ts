import assert from 'node:assert/strict'
import { readFile, writeFile } from 'node:fs/promises'
import { test } from 'node:test'
import { markup } from '../../../../src/edge/html/markup.ts'
import { blocksMarkup } from '../../../../src/meeting/documents/minutes/block-markup.ts'
import { minutesStyle } from '../../../../src/meeting/documents/minutes/style.ts'
import { minutesTexts } from '../../../../src/meeting/documents/minutes/wording.ts'
import { style } from '../../../../src/meeting/documents/record/style.ts'
import { typed } from '../../../../src/meeting/documents/short/items.ts'
import { FirefoxPage, noFirefox } from '../../../support/firefox.ts'
import { noPdfText, sheetsOf } from '../../../support/sheets.ts'

const papers = { a4: { width: 21, height: 29.7 }, letter: { width: 21.59, height: 27.94 } }
const amounts = [
  '112,400.50',
  '18 300.25',
  '12,000.00',
  '-14,250.75',
  '-19,800.00',
  '-1,500.00',
  '2,210.40',
  '109,360.40',
]
const notes = (length) => typed(Array(length).fill('A line of notes.').join('\n'))
const heading = (title) => ({ type: 'item', number: '', title })

/** Minutes whose first item pushes the rest down by so many lines. */
function minutesAfter(lines) {
  const blocks = [
    heading('Reports'),
    ...notes(lines),
    heading('Accounts'),
    {
      type: 'grid',
      rows: [
        ['Fund', ...amounts.map(() => 'Sum')],
        ['Reserve', ...amounts],
      ],
    },
    heading('Other business'),
    ...notes(9),
    { type: 'signatures', roles: ['Ada', 'Bo', 'Cleo', 'Dag'] },
  ]
  return markup`<main class="minutes short" style="break-before: page">${blocksMarkup(blocks, minutesTexts('en'))}</main>`
    .text
}

test(
  'wherever a sheet ends, Firefox parts no heading, small table or number, and nobody signs an empty sheet',
  { skip: noFirefox || noPdfText },
  async (t) => {
    const common = await Promise.all(
      ['tokens', 'controls'].map((name) => readFile(`src/page/client/kit/style/${name}.css`, 'utf8')),
    )
    const all = Array.from({ length: 30 }, (_, n) => minutesAfter(18 + n))
    const html = `<!doctype html><style>${common.join('')}${style}${minutesStyle}</style>${all.join('')}`
    const page = await FirefoxPage.open(`data:text/html;charset=utf-8,${encodeURIComponent(html)}`, '')
    t.after(() => page.close())
    for (const [name, paper] of Object.entries(papers)) {
      const pdf = await page.print(paper)
      if (process.env['PLENUM_PICTURES']) await writeFile(`test/screens/firefox-${name}.pdf`, pdf)
      const sheets = sheetsOf(pdf)
      const count = (pattern) => sheets.filter((sheet) => sheet.match(pattern)).length
      assert.ok(sheets.length > all.length)
      assert.deepEqual(
        [
          `Accounts Fund .* Reserve ${amounts.join(' ')}`,
          'Other business A line',
          'notes. Place and date .* Dag',
        ].map(count),
        [all.length, all.length, all.length],
      )
    }
  },
)
