// Loaded with import(), so that the library does not run until somebody asks for such a file.

import {
  Document,
  Footer,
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
import { cleanText } from '../../../hub/text.ts'
import type { Block, Piece } from '../minutes/block.ts'
import { withPlainSigns } from '../../../hub/controls.ts'
import { blank, fillRows } from './docx-rows.ts'
import type { MinutesTexts } from '../minutes/wording.ts'

// Lengths are in twentieths of a point, and sizes of type in half points.
const sheet = { width: 11_906, height: 16_838 }
const margin = 1134
const textWidth = sheet.width - 2 * margin
const grey = '555555'

const heading = (size: number, before: number, outlineLevel: number) => ({
  run: { size, bold: true, color: '000000' },
  paragraph: { spacing: { before, after: 60 }, keepNext: true, outlineLevel },
})

/** XML cannot hold control characters, nor these two. A file with one would not open. */
const writable = (text: string): string =>
  withPlainSigns(cleanText(text)).replace(/[\ufffe\uffff]/g, '\ufffd')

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

/** `shares` are the widths of the columns, in any unit. A first row of `head` is repeated on each page. */
function table(
  shares: readonly number[],
  head: readonly string[] | null,
  rows: readonly Paragraph[][][],
): Table {
  const sum = shares.reduce((all, share) => all + share, 0)
  const widths = shares.map((share) => Math.floor((textWidth * share) / sum))
  const cells = (row: readonly Paragraph[][]): TableCell[] =>
    row.map((children, n) => new TableCell({ children, width: { size: widths[n] ?? 0, type: 'dxa' } }))
  const titles = head?.map((title) => [paragraph(title, { keepNext: true }, { color: grey, size: 18 })])
  return new Table({
    ...{ width: { size: textWidth, type: 'dxa' }, columnWidths: widths, layout: 'fixed' },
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
      ...rows.map((row) => new TableRow({ children: cells(row) })),
    ],
  })
}

/** Each column gets room for its longest cell, within bounds. */
const sharesOf = (rows: readonly (readonly string[])[]): number[] =>
  (rows[0] ?? []).map((_, n) =>
    rows.reduce((most, row) => Math.max(most, Math.min(50, (row[n] ?? '').length + 4)), 0),
  )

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
    case 'warning':
      return block.texts.map((text) => paragraph(text, {}, { bold: true }))
    case 'section':
      return [paragraph(block.title, { heading: 'Heading1', pageBreakBefore: block.id === 'annex-1' })]
    case 'item':
    case 'part':
      return [
        paragraph(`${block.number}  ${block.title}`, {
          heading: block.type === 'item' ? 'Heading2' : 'Heading3',
        }),
      ]
    case 'lines': {
      const look = block.look === 'terms' ? { color: grey, size: 18 } : { bold: block.look === 'result' }
      return block.texts.map((text) => paragraph(text, { keepNext: isKept }, look))
    }
    case 'text': {
      const label = block.label === '' ? '' : t('labelled', { label: block.label, text: '' })
      const pieces = block.pieces.flatMap(({ text, mark }) => runs(text, marks[mark]))
      const aside = runs(block.aside ? ` ${block.aside}` : '', { color: grey })
      return [new Paragraph({ children: [...runs(label, { bold: true, color: grey }), ...pieces, ...aside] })]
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
    case 'grid': {
      const shares = sharesOf(block.rows)
      return [table(shares, null, [shares.map(() => [new Paragraph({ children: [new TextRun(blank)] })])])]
    }
    case 'link':
      return []
    case 'signatures':
      return block.roles.flatMap((role, n) => [
        paragraph('_'.repeat(45), { spacing: { before: 520, after: 0 }, keepNext: true }),
        paragraph(role, { keepNext: n < block.roles.length - 1 }, { color: grey, size: 18 }),
      ])
  }
}

/** Word joins two tables that touch. */
const keptApart = (part: Paragraph | Table, n: number, all: readonly unknown[]): (Paragraph | Table)[] =>
  part instanceof Table && all[n - 1] instanceof Table ? [new Paragraph({ keepNext: true }), part] : [part]

/** Renders minutes for a word processor, headed by their `title` and the meeting's `name`. */
export async function docxOf(
  name: string,
  blocks: readonly Block[],
  t: MinutesTexts,
  title = t('minutes'),
): Promise<Uint8Array> {
  const pages = new TextRun({ children: [PageNumber.CURRENT, ' / ', PageNumber.TOTAL_PAGES], size: 18 })
  const document = new Document({
    ...{ title: writable(`${name} – ${title}`), creator: 'Plenum', lastModifiedBy: 'Plenum' },
    styles: {
      default: {
        document: {
          run: { font: 'Arial', size: 20, language: { value: t.language } },
          paragraph: { spacing: { before: 20, after: 30 } },
        },
        title: { run: { size: 36, bold: true }, paragraph: { spacing: { after: 160 } } },
        heading1: heading(27, 280, 0),
        heading2: heading(22, 200, 1),
        heading3: heading(20, 120, 2),
      },
    },
    sections: [
      {
        properties: {
          page: { size: sheet, margin: { top: margin, bottom: margin, left: margin, right: margin } },
        },
        footers: {
          default: new Footer({ children: [new Paragraph({ alignment: 'center', children: [pages] })] }),
        },
        children: [
          paragraph(title, {}, { size: 24, color: grey }),
          paragraph(name, { heading: 'Title' }),
          ...blocks
            .flatMap((block, n) => contentOf(block, blocks[n + 1]?.type === 'signatures', t))
            .flatMap(keptApart),
        ],
      },
    ],
  })
  const tables = blocks.flatMap((block) =>
    block.type === 'table' || block.type === 'grid' ? [block.rows.map((row) => row.map(writable))] : [],
  )
  return await fillRows(new Uint8Array(await Packer.toArrayBuffer(document)), tables)
}
