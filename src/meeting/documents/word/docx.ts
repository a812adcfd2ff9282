// Loaded with import(), so that the library does not run until somebody asks for such a file.

import { Buffer } from 'node:buffer'
import {
  Document,
  Footer,
  ImageRun,
  type IParagraphOptions,
  type IRunOptions,
  Packer,
  PageNumber,
  Paragraph,
  Tab,
  Table,
  TableCell,
  TableRow,
  TextRun,
} from 'docx'
import type { Brand } from '../../../edge/branding/brand.ts'
import { cleanText } from '../../../hub/text.ts'
import { type Block, type Piece, type Printed, withFullStop } from '../minutes/block.ts'
import { withPlainSigns } from '../../../hub/controls.ts'
import {
  figureColumns,
  isKeptWithNext,
  isSmall,
  leastWidths,
  lettersInLine,
  tenthsToFit,
} from '../minutes/layout.ts'
import { blank, fillRows } from './docx-rows.ts'
import type { MinutesTexts } from '../minutes/wording.ts'

// Lengths are in twentieths of a point, and sizes of type in half points.
const a4 = { width: 11_906, height: 16_838 }
const letter = { width: 12_240, height: 15_840 }
const margin = 1134
const textWidth = a4.width - 2 * margin
const grey = '555555'

const heading = (size: number, before: number, outlineLevel: number) => ({
  run: { size, bold: true, color: '000000' },
  paragraph: { spacing: { before, after: 60 }, keepNext: true, outlineLevel },
})

/** XML cannot hold control characters, nor the last two of these: a file with one would not open. The first is `blank`. */
const writable = (text: string): string =>
  withPlainSigns(cleanText(text)).replace(/[\ufdd0\ufffe\uffff]/g, '\ufffd')

/** A run ends after each brace, because the library fills in some names that it finds between braces. */
const runs = (text: string, look: IRunOptions = {}): TextRun[] =>
  writable(text)
    .split(/([\n\t{])/)
    .filter((part) => part !== '')
    .map(
      (part) =>
        new TextRun({
          ...look,
          ...(part === '\n' ? { break: 1 } : part === '\t' ? { children: [new Tab()] } : { text: part }),
        }),
    )

const paragraph = (text: string, options: IParagraphOptions = {}, look: IRunOptions = {}): Paragraph =>
  new Paragraph({ ...options, children: runs(text, look) })

const marks: Readonly<Record<Piece['mark'], IRunOptions>> = {
  same: {},
  removed: { strike: true },
  added: { bold: true, underline: {} },
}

const none = { style: 'none' } as const
const rule = { style: 'single', size: 4, color: 'BBBBBB' } as const

const sumOf = (numbers: readonly number[]): number => numbers.reduce((sum, number) => sum + number, 0)

/** `shares` are the widths of the columns, in any unit. A first row of `head` is repeated on each page. */
function table(
  shares: readonly number[],
  head: readonly string[] | null,
  rows: readonly Paragraph[][][],
  width = textWidth,
): Table {
  const sum = sumOf(shares)
  const widths = shares.map((share) => Math.floor((width * share) / sum))
  const cells = (row: readonly Paragraph[][]): TableCell[] =>
    row.map((children, n) => new TableCell({ children, width: { size: widths[n] ?? 0, type: 'dxa' } }))
  const titles = head?.map((title) => [paragraph(title, { keepNext: true }, { color: grey, size: 18 })])
  return new Table({
    ...{ width: { size: width, type: 'dxa' }, columnWidths: widths, layout: 'fixed' },
    margins: { left: 0, right: 140 },
    borders: {
      top: none,
      bottom: none,
      left: none,
      right: none,
      insideVertical: none,
      insideHorizontal: head ? rule : none,
    },
    rows: [
      ...(titles ? [new TableRow({ children: cells(titles), tableHeader: true })] : []),
      ...rows.map((row) => new TableRow({ children: cells(row), cantSplit: head === null })),
    ],
  })
}

/** Each column gets room for its longest cell, within bounds. */
const sharesOf = (rows: readonly (readonly string[])[]): number[] =>
  (rows[0] ?? []).map((_, n) =>
    rows.reduce((most, row) => Math.max(most, Math.min(50, (row[n] ?? '').length + 4)), 0),
  )

/** Each column gets room for its longest number or word, and a share of what is left. */
function gridTable(grid: Extract<Block, { type: 'grid' }>): Table {
  const tenths = tenthsToFit(grid.rows)
  const room = (lettersInLine * 10) / tenths
  const least = leastWidths(grid.rows)
  const wanted = sharesOf(grid.rows).map((share, n) => share - (least[n] ?? 0))
  const granted = Math.min(1, Math.max(0, room - sumOf(least)) / sumOf(wanted))
  const shares = least.map((width, n) => width + granted * (wanted[n] ?? 0))
  const model = figureColumns(grid.rows).map((hasFigures) => [
    new Paragraph({
      keepNext: isSmall(grid),
      ...(hasFigures && { alignment: 'right' }),
      children: [new TextRun({ text: blank, size: 2 * tenths })],
    }),
  ])
  return table(shares, null, [model], Math.floor(textWidth * Math.min(1, sumOf(shares) / room)))
}

const signaturesInRow = 3

function signatureTable(roles: readonly string[]): Table {
  const rowCount = Math.ceil(roles.length / signaturesInRow)
  const cellOf = (role: string | undefined, row: number): Paragraph[] =>
    role === undefined
      ? [new Paragraph({})]
      : [
          paragraph('_'.repeat(26), { spacing: { before: 600, after: 0 }, keepNext: true }),
          paragraph(role, { keepNext: row < rowCount - 1 }, { size: 18 }),
        ]
  const columns = Array.from({ length: signaturesInRow }, () => 1)
  const rows = Array.from({ length: rowCount }, (_, row) =>
    columns.map((_share, n) => cellOf(roles[row * signaturesInRow + n], row)),
  )
  return table(columns, null, rows)
}

const setOff = { spacing: { before: 100, after: 100 }, indent: { left: 140 }, keepLines: true } as const

/** `isKept`: the block stays on one page with the next, so that nobody signs a page that says nothing. */
function contentOf(block: Block, isKept: boolean, t: MinutesTexts): (Paragraph | Table)[] {
  switch (block.type) {
    case 'facts': {
      const rows = block.rows.map(([term, value]) => [
        [paragraph(term, {}, { color: grey })],
        [paragraph(value)],
      ])
      return [table([1, 2], null, rows)]
    }
    case 'runOn': {
      const children = block.rows.flatMap(([term, value]) => [
        ...runs(t('labelled', { label: term, text: '' }), { bold: true }),
        ...runs(`${withFullStop(value)} `),
      ])
      return [new Paragraph({ children })]
    }
    case 'outcome': {
      const { outcome, words, details, isAdopted } = block
      const label = words === '' ? outcome : t('labelled', { label: outcome, text: '' })
      const children = [
        ...runs(label, { bold: true }),
        ...runs(words),
        ...details.flatMap((text) => runs(`\n${text}`, { color: grey })),
      ]
      const left = { style: 'single', size: 18, space: 6, color: isAdopted ? '000000' : '999999' } as const
      return [new Paragraph({ ...setOff, keepNext: isKept, border: { left }, children })]
    }
    case 'caution': {
      const side = { style: 'single', size: 6, space: 4, color: '000000' } as const
      const border = { top: side, left: side, bottom: side, right: side }
      const children = [...runs(block.lead, { bold: true }), ...runs(` ${block.detail}`)]
      return [new Paragraph({ ...setOff, keepNext: isKept, border, children })]
    }
    case 'warning':
      return block.texts.map((text) => paragraph(text, {}, { bold: true }))
    case 'section':
      return [paragraph(block.title, { heading: 'Heading1', pageBreakBefore: block.id === 'annex-1' })]
    case 'item':
    case 'part':
      return [
        new Paragraph({
          heading: block.type === 'item' ? 'Heading2' : 'Heading3',
          children: [
            ...runs(`${block.number}  ${block.title}`.trim()),
            ...runs(block.aside ? ` ${block.aside}` : '', { bold: false, color: grey }),
          ],
        }),
      ]
    case 'lines': {
      if (block.look === 'closing')
        return block.texts.map((text) =>
          paragraph(text, { keepNext: isKept, spacing: { before: 280 } }, { color: grey }),
        )
      const look = block.look === 'terms' ? { color: grey, size: 18 } : { bold: block.look === 'result' }
      return block.texts.map((text) => paragraph(text, { keepNext: isKept }, look))
    }
    case 'text': {
      const label = block.label === '' ? '' : t('labelled', { label: block.label, text: '' })
      const pieces = block.pieces.flatMap(({ text, mark }, n) => [
        // A struck number and its replacement would read as one.
        ...runs(mark === 'added' && block.pieces[n - 1]?.mark === 'removed' ? ' ' : ''),
        ...runs(text, marks[mark]),
      ])
      const aside = runs(block.aside ? ` ${block.aside}` : '', { color: grey })
      return [
        new Paragraph({
          keepNext: isKept,
          children: [...runs(label, { bold: true, color: grey }), ...pieces, ...aside],
        }),
      ]
    }
    case 'decisions': {
      const rows = block.rows.map(({ place, subject, wording, result }) => [
        [paragraph(place.join('\n'))],
        wording === ''
          ? [paragraph(subject)]
          : [paragraph(subject, {}, { color: grey, size: 18 }), paragraph(wording)],
        [paragraph(result, {}, { bold: true })],
      ])
      return [table([19, 51, 30], block.head, rows)]
    }
    case 'table': {
      const keepNext = block.look === 'counts'
      const model = block.head.map(() => [new Paragraph({ keepNext, children: [new TextRun(blank)] })])
      return [table(sharesOf([block.head, ...block.rows]), block.head, [model])]
    }
    case 'grid':
      return [gridTable(block)]
    case 'link':
      return []
    case 'signatures':
      return [signatureTable([t('placeAndDate'), ...block.roles])]
  }
}

/** Word joins two tables that touch. */
const keptApart = (part: Paragraph | Table, n: number, all: readonly unknown[]): (Paragraph | Table)[] =>
  part instanceof Table && all[n - 1] instanceof Table ? [new Paragraph({ keepNext: true }), part] : [part]

const logoHeight = 36

/** Word needs a picture's size, which a PNG has in its header. An SVG would need a PNG beside it. */
function logoRuns(brand: Brand | null): (ImageRun | TextRun)[] {
  if (brand?.logo?.type !== 'image/png') return []
  const data = Buffer.from(brand.logo.url.slice(brand.logo.url.indexOf(',') + 1), 'base64')
  const width = (logoHeight * data.readUInt32BE(16)) / data.readUInt32BE(20)
  return [
    new ImageRun({ type: 'png', data, transformation: { width, height: logoHeight } }),
    new TextRun('  '),
  ]
}

function footerOf({ foot, codes }: Printed): Footer {
  const small = { size: 15, color: grey }
  const pages = new TextRun({
    ...small,
    children: [' · ', PageNumber.CURRENT, ' / ', PageNumber.TOTAL_PAGES],
  })
  const children = [...runs(foot, small), pages, ...codes.flatMap((code) => runs(`\n${code}`, small))]
  return new Footer({ children: [new Paragraph({ children })] })
}

/** Renders minutes for a word processor. */
export async function docxOf(
  printed: Printed,
  t: MinutesTexts,
  brand: Brand | null = null,
): Promise<Uint8Array> {
  const { title, blocks } = printed
  const above = printed.above || (brand?.name ?? '')
  const document = new Document({
    ...{
      title: writable([title, above].filter(Boolean).join(' – ')),
      creator: 'Plenum',
      lastModifiedBy: 'Plenum',
    },
    styles: {
      default: {
        document: {
          run: { font: 'Arial', size: 20, language: { value: t.language } },
          paragraph: { spacing: { before: 40, after: 40 } },
        },
        title: { run: { size: 32, bold: true }, paragraph: { spacing: { after: 160 } } },
        heading1: heading(27, 280, 0),
        heading2: heading(22, 200, 1),
        heading3: heading(20, 120, 2),
      },
    },
    sections: [
      {
        properties: {
          page: {
            size: printed.isOnLetter ? letter : a4,
            margin: { top: margin, bottom: margin, left: margin, right: margin },
          },
        },
        footers: { default: footerOf(printed) },
        children: [
          new Paragraph({
            border: { bottom: { ...rule, space: 4 } },
            spacing: { after: 200 },
            children: [...logoRuns(brand), ...runs(above, { size: 22, bold: true, color: grey })],
          }),
          paragraph(title, { heading: 'Title' }),
          ...blocks.flatMap((block, n) => contentOf(block, isKeptWithNext(blocks, n), t)).flatMap(keptApart),
        ],
      },
    ],
  })
  const tables = blocks.flatMap((block) =>
    block.type === 'table' || block.type === 'grid' ? [block.rows.map((row) => row.map(writable))] : [],
  )
  return fillRows(new Uint8Array(await Packer.toArrayBuffer(document)), tables)
}
