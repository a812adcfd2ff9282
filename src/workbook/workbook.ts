// Reads an xlsx workbook (ECMA-376) as a spreadsheet program shows it. docs/decisions/libraries.md says why no library does.
import { type Parts, pathOf, unpack } from './archive.ts'
import { readSheet } from './sheet.ts'
import { readStrings } from './strings.ts'
import { readStyles } from './styles.ts'
import { WorkbookError, type Worksheet } from './types.ts'
import { decoded, isOn, readXml } from './xml.ts'

/** For all sheets together. It bounds the memory, which the size of the file does not. */
export const maxCells = 12_000_000

/** What a sheet, and a link from one part to another, take of the memory, counted in cells. */
const [sheetCost, linkCost] = [1000, 100]

type Spend = (cells: number) => void
type Link = Readonly<{ id: string; kind: string; path: string }>
type Tab = Readonly<{ name: string; id: string; isHidden: boolean }>

/** The parts that the part `from` refers to. Only these links say where the parts are. */
function linksOf(parts: Parts, from: string, spend: Spend): Link[] {
  const links: Link[] = []
  const path = from.replace(/[^/]*$/, '_rels/$&.rels')
  if (parts.has(path))
    readXml(parts, path, {
      open(name, attributes) {
        const { Id: id = '', Type: type = '', Target: target = '', TargetMode: mode } = attributes()
        if (name !== 'Relationship' || mode === 'External') return
        spend(linkCost)
        links.push({ id, kind: type.slice(type.lastIndexOf('/') + 1), path: pathOf(decoded(target), from) })
      },
    })
  return links
}

function readTabs(
  parts: Parts,
  path: string,
  spend: Spend,
): { tabs: Tab[]; active: number; is1904: boolean } {
  const tabs: Tab[] = []
  let active: number | undefined
  let is1904 = false
  readXml(parts, path, {
    open(name, attributes) {
      const given = attributes()
      if (name === 'workbookPr') is1904 ||= isOn(given['date1904'])
      if (name === 'workbookView') active ??= Number(given['activeTab'] ?? 0)
      if (name !== 'sheet') return
      spend(sheetCost)
      const [, id = ''] = Object.entries(given).find(([key]) => key.endsWith(':id')) ?? []
      tabs.push({ name: decoded(given['name'] ?? ''), id, isHidden: /hidden/i.test(given['state'] ?? '') })
    },
  })
  return { tabs, active: active ?? 0, is1904 }
}

function sheetsOf(parts: Parts): Worksheet[] {
  let cells = 0
  const spend: Spend = (more) => {
    if ((cells += more) > maxCells) throw new WorkbookError('sheetTooLarge')
  }
  const main =
    linksOf(parts, '/', spend).find(({ kind }) => kind === 'officeDocument')?.path ?? '/xl/workbook.xml'
  const { tabs = [], active, is1904 = false } = parts.has(main) ? readTabs(parts, main, spend) : {}
  if (tabs.length === 0) throw new WorkbookError('noWorkbook')
  const links = linksOf(parts, main, spend)
  const pathTo = (wanted: string): string | undefined =>
    [links.find(({ kind }) => kind === wanted)?.path, pathOf(`${wanted}.xml`, main)].find(
      (path) => path && parts.has(path),
    )
  const stylesPath = pathTo('styles')
  const styles = stylesPath === undefined ? [] : readStyles(parts, stylesPath)
  const book = { parts, strings: readStrings(parts, pathTo('sharedStrings'), spend), styles, is1904, spend }
  const byId = new Map(links.map((link) => [link.id, link]))
  return tabs.flatMap(({ name, id, isHidden }, at) => {
    const link = byId.get(id)
    if (!link && id !== '') throw new WorkbookError('brokenWorkbook')
    // Charts, dialogs and macros have tabs too.
    if (link?.kind !== 'worksheet') return []
    const { rows, marks } = readSheet(book, link.path)
    return { name, rows, look: { ...marks, is1904, isHidden, isActive: at === active } }
  })
}

/** @throws WorkbookError */
export function readWorkbook(bytes: Uint8Array): Worksheet[] {
  try {
    const sheets = sheetsOf(unpack(bytes))
    if (sheets.length === 0) throw new WorkbookError('noCells')
    return sheets
  } catch (error) {
    throw error instanceof WorkbookError ? error : new WorkbookError('brokenWorkbook')
  }
}
