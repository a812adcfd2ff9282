// Writes small xlsx workbooks, whose XML a test can spell out where it matters.
import { strToU8, zipSync } from 'fflate'

const cellOf = (cell: string) =>
  cell.startsWith('<') ? cell : cell === '' ? '<c/>' : `<c t="inlineStr"><is><t>${cell}</t></is></c>`

/** A sheet's cells. One that begins with `<` is XML; the others are text. */
export const rowsOf = (...rows: string[][]) =>
  `<sheetData>${rows.map((cells) => `<row>${cells.map(cellOf).join('')}</row>`).join('')}</sheetData>`

/** Style 1 is a date, 2 a percentage, 3 five digits, 4 is struck out, and 5 bold. */
const styles = `<styleSheet>
  <numFmts><numFmt numFmtId="164" formatCode="[$-407]dd\\.mm\\.yyyy;;"/><numFmt numFmtId="165" formatCode="00000"/></numFmts>
  <fonts><font><strike val="0"/></font><font><strike/></font><font><b/></font></fonts>
  <cellStyleXfs><xf numFmtId="14"/></cellStyleXfs>
  <cellXfs><xf fontId="0"/><xf numFmtId="164"/><xf numFmtId="10"/><xf numFmtId="165"/><xf fontId="1"/><xf fontId="2"/></cellXfs>
</styleSheet>`

const links = (...all: string[][]) =>
  `<Relationships>${all
    .map(
      ([kind, target], at) =>
        `<Relationship Id="r${at}" Type="http://schemas.openxmlformats.org/officeDocument/2006/relationships/${kind}" Target="${target}"/>`,
    )
    .join('')}</Relationships>`

type More = { settings?: string; states?: string[]; strings?: string }

export function partsOf(sheets: string[], { settings = '', states = [], strings = '' }: More = {}) {
  const tabs = sheets.map(
    (_, at) => `<sheet name="S${at}" state="${states[at] ?? 'visible'}" r:id="r${at}"/>`,
  )
  const parts = {
    '_rels/.rels': links(['officeDocument', 'xl/workbook.xml']),
    'xl/workbook.xml': `<workbook>${settings}<sheets>${tabs.join('')}</sheets></workbook>`,
    'xl/_rels/workbook.xml.rels': links(
      ...sheets.map((_, at) => ['worksheet', `sheet${at}.xml`]),
      ['styles', 'styles.xml'],
      ['sharedStrings', 'sharedStrings.xml'],
    ),
    'xl/styles.xml': styles,
    'xl/sharedStrings.xml': `<sst>${strings}</sst>`,
    ...Object.fromEntries(sheets.map((xml, at) => [`xl/sheet${at}.xml`, `<worksheet>${xml}</worksheet>`])),
  }
  return Object.fromEntries(Object.entries(parts).map(([path, xml]) => [path, strToU8(xml)]))
}

export const workbookOf = (sheets: string[], more?: More) => zipSync(partsOf(sheets, more), { level: 1 })
