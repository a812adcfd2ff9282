import type { Parts } from './archive.ts'
import { type Attributes, decoded, readXml } from './xml.ts'

/** How a cell is shown. `digits` is the width to which zeros fill a whole number. */
export type Style = Readonly<{
  kind: 'date' | 'percent' | 'number'
  digits: number
  isStruck: boolean
  isBold: boolean
}>

export const plainStyle: Style = { kind: 'number', digits: 0, isStruck: false, isBold: false }

/** Excel allows 65,490. */
const maxStyles = 100_000

/** `<strike/>` without a value is on. */
export const isSet = ({ val }: Attributes): boolean => val !== '0' && val !== 'false'

/** The formats that a workbook names by number alone (ECMA-376, 18.8.30). Those from 27 on are Asian dates. */
function builtIn(id: number): string {
  if (id === 9 || id === 10) return '0%'
  const dates = [
    [14, 17],
    [22, 22],
    [27, 31],
    [34, 36],
    [50, 58],
    [71, 74],
  ] as const
  return dates.some(([from, to]) => id >= from && id <= to) ? 'yyyy-mm-dd' : ''
}

function formatOf(code: string): Pick<Style, 'kind' | 'digits'> {
  // Without literal text, colours and locales. The first section is that of positive numbers.
  const [signs = ''] = code
    .slice(0, 255)
    .replace(/"[^"]*"|\[[^\]]*\]|[\\_*].|General|Standard/gi, '')
    .split(';')
  const kind = /[dy]|mmm/i.test(signs) ? 'date' : signs.includes('%') ? 'percent' : 'number'
  return { kind, digits: /^0+$/.test(signs) ? signs.length : 0 }
}

/** The styles that cells name by their place. */
export function readStyles(parts: Parts, path: string): Style[] {
  const codes = new Map<number, string>()
  const fonts = { strike: new Set<number>(), b: new Set<number>() }
  const styles: Style[] = []
  let [list, font] = ['', -1]
  readXml(parts, path, {
    open(name, attributes) {
      if (name === 'numFmts' || name === 'fonts' || name === 'cellXfs') list = name
      else if (list === 'numFmts' && codes.size < maxStyles)
        codes.set(Number(attributes()['numFmtId']), decoded(attributes()['formatCode'] ?? ''))
      else if (list === 'fonts' && name === 'font') font++
      else if (
        list === 'fonts' &&
        (name === 'strike' || name === 'b') &&
        font < maxStyles &&
        isSet(attributes())
      )
        fonts[name].add(font)
      else if (list === 'cellXfs' && name === 'xf' && styles.length < maxStyles) {
        const { numFmtId, fontId } = attributes()
        const code = codes.get(Number(numFmtId)) ?? builtIn(Number(numFmtId))
        styles.push({
          ...formatOf(code),
          isStruck: fonts.strike.has(Number(fontId)),
          isBold: fonts.b.has(Number(fontId)),
        })
      }
    },
    close(name) {
      if (name === list) list = ''
    },
  })
  return styles
}
