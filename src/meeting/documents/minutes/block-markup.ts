// Renders blocks as HTML.

import { type Markup, markup } from '../../../edge/html/markup.ts'
import { withPlainSigns } from '../../../hub/controls.ts'
import { type Block, type Decision, type Heading, type Piece, withFullStop } from './block.ts'
import { figureColumns, isFigure, isKeptWithNext, isSmall, tenthsToFit } from './layout.ts'
import type { MinutesTexts } from './wording.ts'

/** An item's heading is one level below that of its section, or of the document. */
export function blocksMarkup(blocks: readonly Block[], t: MinutesTexts): Markup[] {
  const item = blocks[0]?.type === 'section' ? 3 : 2
  const part = blocks.some(({ type }) => type === 'item') ? item + 1 : item
  return keptTogether(blocks.flatMap(breakable)).map((group) => {
    const parts = group.map((block) => blockMarkup(block, { item, part }, t))
    return group.length > 1 ? markup`<div class="kept">${parts}</div>\n` : markup`${parts}`
  })
}

/** Firefox and Safari cannot avoid a break between two elements, but only inside one. */
function keptTogether(blocks: readonly Block[]): Block[][] {
  const starts = blocks.flatMap((block, n) => {
    const before = blocks[n - 1]
    const isSigned = block.type === 'signatures'
    // The counts of a vote float beside its terms, and so stay with them.
    const isBeside = block.type === 'table' && block.look === 'counts'
    const isResult = block.type === 'lines' && block.look === 'result'
    const isKept = before && isKeptWithNext(blocks, n - 1) && isSmall(before) && isSmall(block)
    return before && (isSigned || isBeside || isResult || isKept) ? [] : n
  })
  return starts.map((start, n) => blocks.slice(start, starts[n + 1]))
}

const maxKeptLines = 8

/** Parts a long text, so that only its first lines stay with a heading, and only its last with the signatures. */
function breakable(block: Block): Block[] {
  const [piece, ...others] = block.type === 'text' && !block.aside ? block.pieces : []
  const lines = piece?.text.split(/(?<=\n)(?!\n)/) ?? []
  if (block.type !== 'text' || !piece || others.length > 0) return [block]
  if (lines.length <= maxKeptLines && isSmall(block)) return [block]
  return lines.map((text, n) => ({
    ...block,
    pieces: [{ ...piece, text }],
    ...(n > 0 && { label: '', isNextLine: true }),
  }))
}

function gridMarkup(grid: Extract<Block, { type: 'grid' }>): Markup {
  const areFigures = figureColumns(grid.rows)
  const cellMarkup = (cell: string, n: number): Markup => {
    const classes = [areFigures[n] && 'right', isFigure(cell) && 'figure'].filter(Boolean).join(' ')
    return markup`<td${classes === '' ? null : markup` class="${classes}"`} dir="auto">${cell}</td>`
  }
  const rows = grid.rows.map((row) => markup`<tr>${row.map(cellMarkup)}</tr>\n`)
  return markup`<div class="pasted tenths-${tenthsToFit(grid.rows)}${isSmall(grid) ? ' kept' : ''}" tabindex="0"><table lang="">${rows}</table></div>\n`
}

const labelOf = (label: string, t: MinutesTexts): string => t('labelled', { label, text: '' })

const pieceMarkup = ({ text, mark }: Piece): Markup =>
  mark === 'removed'
    ? markup`<del>${text}</del>`
    : mark === 'added'
      ? markup`<ins>${text}</ins>`
      : markup`${text}`

const headMarkup = (cells: readonly string[]): Markup =>
  markup`<thead><tr>${cells.map((cell) => markup`<th scope="col">${cell}</th>`)}</tr></thead>`

function decisionMarkup({ place, subject, wording, result }: Decision): Markup {
  const asked = markup`<p class="${wording === '' ? '' : 'terms'}" lang="" dir="auto">${subject}</p>`
  const adopted =
    wording === '' ? null : markup`<p class="written" lang="" dir="auto">${withPlainSigns(wording)}</p>`
  return markup`<tr><th scope="row">${place.map((one) => markup`<span>${one}</span> `)}</th><td>${asked}${adopted}</td><td dir="auto">${result}</td></tr>\n`
}

function blockMarkup(
  block: Block,
  levels: Readonly<Record<Heading['type'], number>>,
  t: MinutesTexts,
): Markup {
  switch (block.type) {
    case 'facts':
      return markup`<dl>${block.rows.map(([term, value]) => markup`<div><dt>${term}</dt><dd dir="auto">${value}</dd></div>\n`)}</dl>\n`
    case 'runOn':
      return markup`<p dir="auto">${block.rows.map(([term, value]) => markup`<b>${labelOf(term, t)}</b>${withFullStop(value)} `)}</p>\n`
    case 'outcome': {
      const { outcome, words, details, isAdopted } = block
      const said =
        words === ''
          ? markup`<b>${outcome}</b>`
          : markup`<b>${labelOf(outcome, t)}</b><bdi lang="">${withPlainSigns(words)}</bdi>`
      return markup`<div class="outcome${isAdopted ? '' : ' lost'}"><p>${said}</p>${details.map((text) => markup`<p class="terms" dir="auto">${text}</p>`)}</div>\n`
    }
    case 'caution':
      return markup`<p class="caution" dir="auto"><b>${block.lead}</b> ${block.detail}</p>\n`
    case 'warning':
      return markup`<div class="provisional" role="alert">${block.texts.map((text, n) => (n === 0 ? markup`<p><strong>${text}</strong></p>` : markup`<p lang="en">${text}</p>`))}</div>\n`
    case 'section':
      return markup`<h2>${block.title}</h2>\n`
    case 'item':
    case 'part': {
      const tag = `h${levels[block.type]}`
      const number = block.number === '' ? null : markup`<span class="number">${block.number}</span> `
      const aside = block.aside ? markup` <span class="terms">${block.aside}</span>` : null
      const id = block.id ? markup` id="${block.id}"` : null
      return markup`<${tag} class="${block.type}"${id}>${number}<span lang="" dir="auto">${block.title}</span>${aside}</${tag}>\n`
    }
    case 'lines':
      return markup`${block.texts.map((text) => markup`<p dir="auto" class="${block.look ?? ''}">${text}</p>\n`)}`
    case 'text': {
      const label = block.label === '' ? null : markup`<b>${labelOf(block.label, t)}</b>`
      const aside = block.aside ? markup` <bdi class="terms">${block.aside}</bdi>` : null
      return markup`<p class="written${block.isNextLine ? ' next-line' : ''}">${label}<bdi lang="">${block.pieces.map(pieceMarkup)}</bdi>${aside}</p>\n`
    }
    case 'grid':
      return gridMarkup(block)
    case 'decisions':
      return markup`<table class="decisions">
${headMarkup(block.head)}
<tbody>
${block.rows.map(decisionMarkup)}</tbody>
</table>
`
    case 'table': {
      const table = markup`<table class="${block.look === 'wide' ? '' : (block.look ?? '')}">
${headMarkup(block.head)}
<tbody>
${block.rows.map(([first = '', ...cells]) => markup`<tr><th scope="row" lang="" dir="auto">${first}</th>${cells.map((cell) => markup`<td dir="auto">${cell}</td>`)}</tr>\n`)}</tbody>
</table>
`
      return block.look === 'wide' ? markup`<div class="wide" tabindex="0">${table}</div>\n` : table
    }
    case 'link':
      return block.command === undefined
        ? markup`<p class="beside"><a href="${block.path}">${block.label}</a></p>\n`
        : markup`<p class="beside"><a href="${block.path}" download>${block.label}</a> <code lang="en">${block.command}</code></p>\n`
    case 'signatures':
      return markup`<ul class="signatures">${[t('placeAndDate'), ...block.roles].map((role) => markup`<li>${role}</li>\n`)}</ul>\n`
  }
}
