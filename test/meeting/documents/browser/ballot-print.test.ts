import assert from 'node:assert/strict'
import { test } from 'node:test'
import { sheet, sheetStyle } from '../../../../src/edge/html/print-page.ts'
import { ballotPaper, ballotStyle } from '../../../../src/meeting/documents/ballot-paper.ts'
import { formTextsIn } from '../../../../src/meeting/voting/form-texts.ts'
import { launchChromium, noChromium } from '../../../support/browser.ts'
import { noPdfText, sheetsOf } from '../../../support/sheets.ts'

const skip = noChromium || noPdfText

test('a long ballot paper has its first names on the sheet of its heading', { skip }, async (t) => {
  const browser = await launchChromium()
  t.after(() => browser.close())
  const page = await browser.newPage()
  for (const length of [20, 30]) {
    const answers = Array.from({ length }, (_, n) => `Candidate Number-${n + 1} Featherstone`)
    const questions = [{ heading: 'Council', answers, election: { method: 'each', seats: length } } as const]
    const paper = ballotPaper({ association: 'Club', questions, footer: 'Vote 1' }, formTextsIn('en'))
    for (const layout of ['ballots', 'ballots several']) {
      await page.setContent(
        `<!doctype html><style>${sheetStyle}${ballotStyle}</style>${sheet(layout, [paper]).text}`,
      )
      const [first] = sheetsOf(await page.pdf({ format: 'A4' }))
      assert.match(first, /Club.*Number-1 /, `${layout}, ${length}`)
    }
  }
})
