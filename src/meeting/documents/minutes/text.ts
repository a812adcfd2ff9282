import type { Block, Piece } from './block.ts'
import type { MinutesTexts } from './wording.ts'

const underline = (title: string, line: string): string =>
  `\n${title}\n${line.repeat(Array.from(title).length)}\n`
const indent = ' '.repeat(8)
const blank = '_'.repeat(40)

/** Renders minutes as plain text, headed by their `title` and the meeting's `name`. */
export const textOf = (
  name: string,
  blocks: readonly Block[],
  t: MinutesTexts,
  title = t('minutes'),
): string => `${title}\n${name}\n\n${blocks.map((block) => blockText(block, t)).join('')}`

function blockText(block: Block, t: MinutesTexts): string {
  const labelled = (label: string, text: string): string =>
    label === '' || text === '' ? label + text : t('labelled', { label, text })
  const pieceText = ({ text, mark }: Piece): string => (mark === 'same' ? text : t(mark, { text }))
  switch (block.type) {
    case 'facts':
      return block.rows.map(([term, value]) => `${labelled(term, value)}\n`).join('')
    case 'warning':
      return `${block.texts.map((text) => `!! ${text}\n`).join('')}\n`
    case 'section':
      return underline(block.title, '=')
    case 'item':
    case 'part':
      return underline(labelled(block.number, oneLine(block.title)), block.type === 'item' ? '-' : '.')
    case 'lines':
      return block.texts.map((text) => `${text}\n`).join('')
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
