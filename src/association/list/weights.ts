type Mark = ',' | '.'

const bare = (cell: string): string => cell.replace(/(?<=\d)[ '’](?=\d{3}(?!\d))| ?[%‰]$|^\+/g, '')

/** The decimal mark that a number shows beyond doubt; `either` for one like 1.234; null if it has no mark. */
export function markOf(cell: string): Mark | 'either' | null {
  const text = bare(cell)
  const marks = text.match(/[.,]/g) as Mark[] | null
  const last = marks?.at(-1)
  if (!marks || !last) return null
  if (marks.length > 1) return marks[0] !== last ? last : last === ',' ? '.' : ','
  return /^[1-9]\d{0,2}[.,]\d{3}$/.test(text) ? 'either' : last
}

/** A number of votes with a point and no needless zeros. Null unless it is below 10¹², not negative, and has at most six decimals. */
export function readWeight(cell: string, mark: Mark): string | null {
  const [whole = '', decimals = '', ...more] = bare(cell).split(mark)
  const isWhole = /^\d*$/.test(whole) || /^[1-9]\d{0,2}(?:[.,]\d{3})+$/.test(whole)
  if (more.length > 0 || !isWhole || !/^\d{0,30}$/.test(decimals) || whole + decimals === '') return null
  const [units, fraction] = [whole.replace(/\D/g, '').replace(/^0+/, '') || '0', decimals.replace(/0+$/, '')]
  if (units.length > 12 || fraction.length > 6) return null
  return fraction === '' ? units : `${units}.${fraction}`
}
