import assert from 'node:assert/strict'
import { today } from '../../../test/support/lists.ts'
import { testRows } from '../../../test/support/rows.ts'
import { guessLayout } from './layout.ts'
import { readList } from './list.ts'
import { readSheets } from './sheets.ts'

/** Each member as "name|address", or the code of the refusal. */
function pasted(content: string | Uint8Array): string[] | string {
  const [sheet] = readSheets(content)
  try {
    const { members } = readList(sheet, guessLayout(sheet), {}, today)
    return members.map(({ name, email }) => `${name}|${email ?? ''}`)
  } catch (error) {
    return error.remark.code
  }
}

const both = ['Ada Young|ada@x.org', 'Jean-Luc O’Neil|jl-on@x.org']

testRows('a list from a message has its names and addresses', pasted, [
  ['Ada Young - ada@x.org\nJean-Luc O’Neil - jl-on@x.org', both],
  ['Ada Young: ada@x.org\r\nJean-Luc O’Neil:jl-on@x.org\r\n', both],
  ['Ada Young ada@x.org\n\nJean-Luc O’Neil\u00a0jl-on@x.org.', both],
  ['1. Ada Young – ada@x.org\n2) Jean-Luc O’Neil—jl-on@x.org', both],
  ['1 Ada Young ada@x.org\n10.Jean-Luc O’Neil -jl-on@x.org', both],
  ['• ada@x.org - Ada Young\n• jl-on@x.org Jean-Luc O’Neil', both],
  ['Ada Young - ada@x.org', both.slice(0, 1)],
  ['1. Ada Young - ada@x.org\n2. Bo Lind\n3. cy@x.org', [both[0], 'Bo Lind|', 'cy@x.org|cy@x.org']],
  ['1. Ada Young\n2. Bo Lind', ['Ada Young|', 'Bo Lind|']],
  ['Ada Young 0171 234 ada@x.org\nBo Lind - bo@x.org', 'noNames'],
  ['Ada and Bo - ada@x.org bo@x.org\nCy Ash - cy@x.org', 'severalPeople'],
])

const readAsFile = (text: string): void => {
  assert.notEqual(typeof pasted(text), 'string')
  assert.deepEqual(pasted(text), pasted(new TextEncoder().encode(text)))
}

testRows('a pasted list that can be read as a table is read like its file', readAsFile, [
  ['Name\nAda Young - ada@x.org', undefined],
  ['1. Ada Young <ada@x.org>\n2. Bo Lind <bo@x.org>', undefined],
  ['1. Ada Young, ada@x.org\n2. Bo Lind, bo@x.org', undefined],
  ['Ada Young - ada@x.org\nbo@x.org', undefined],
])
