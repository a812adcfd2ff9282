import { type Block, type Heading, type Piece, type Printed, withFullStop } from './block.ts'
import type { MinutesTexts } from './wording.ts'

const underline = (title: string, line: string): string =>
  `\n${title}\n${line.repeat(Array.from(title).length)}\n`
const indent = ' '.repeat(8)
const blank = '_'.repeat(40)

/** Renders minutes as plain text. */
export const textOf = ({ above, title, blocks, codes }: Printed, t: MinutesTexts): string =>
  [
    ...[above, title].filter(Boolean).map((line) => `${line}\n`),
    '\n',
    ...blocks.map((block) => blockText(block, t)),
    ...codes.map((code, n) => `${n === 0 ? '\n' : ''}${code}\n`),
  ].join('')

function blockText(block: Block, t: MinutesTexts): string {
  const labelled = (label: string, text: string): string =>
    label === '' || text === '' ? label + text : t('labelled', { label, text })
  const pieceText = ({ text, mark }: Piece): string => (mark === 'same' ? text : t(mark, { text }))
  switch (block.type) {
    case 'facts':
      return block.rows.map(([term, value]) => `${labelled(term, value)}\n`).join('')
    case 'runOn':
      return block.rows.map(([term, value]) => `${labelled(term, withFullStop(value))}\n`).join('')
    case 'outcome':
      return [indentRest(labelled(block.outcome, block.words)), ...block.details.map((one) => `  ${one}`)]
        .map((line) => `${line}\n`)
        .join('')
    case 'caution':
      return `!! ${oneLine(`${block.lead} ${block.detail}`).trim()}\n`
    case 'warning':
      return `${block.texts.map((text) => `!! ${text}\n`).join('')}\n`
    case 'section':
      return underline(block.title, '=')
    case 'item':
    case 'part':
      return underline(labelled(block.number, oneLine(titleOf(block))), block.type === 'item' ? '-' : '.')
    case 'lines':
      return block.texts.map((text) => `${block.look === 'closing' ? '\n' : ''}${text}\n`).join('')
    case 'text': {
      const text = labelled(block.label, indentRest(block.pieces.map(pieceText).join('')))
      return `${block.isContinued ? indent : ''}${text}${block.aside ? ` ${block.aside}` : ''}\n`
    }
    case 'grid':
      return tableText(block.rows, indent)
    case 'decisions':
      return block.rows
        .map(({ place, subject, wording, result }) => {
          const said = [...(wording === '' ? [] : wording.split('\n')), result]
          return `${labelled(place.join(', '), oneLine(subject))}\n${said.map((line) => `  ${line}\n`).join('')}`
        })
        .join('')
    case 'table':
      return tableText([block.head, ...block.rows])
    case 'link':
      return ''
    case 'signatures':
      return block.roles.map((role) => `\n\n${blank}\n${role}\n`).join('')
  }
}

const titleOf = ({ title, aside }: Heading): string => (aside ? `${title} ${aside}` : title)

/** No line that people have written can then pass for a heading or a result. */
const indentRest = (text: string): string => text.replaceAll(/[\n\u2028\u2029](?=.)/g, `\n${indent}`)

const oneLine = (text: string): string => text.replaceAll(/\s+/gu, ' ')

/** Pads all columns but the last to the width of their contents. */
function tableText(rows: readonly (readonly string[])[], margin = '  '): string {
  const cells = rows.map((row) => row.map(oneLine))
  const widths = (cells[0] ?? []).map((_, n) =>
    Math.max(...cells.map((row) => Array.from(row[n] ?? '').length)),
  )
  const pad = (cell: string, n: number): string =>
    cell + ' '.repeat((widths[n] ?? 0) - Array.from(cell).length)
  return cells.map((row) => `${margin}${row.map(pad).join('  ').trimEnd()}\n`).join('')
}
