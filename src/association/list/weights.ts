export type Mark = ',' | '.'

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

/** Takes 412/1000 or ½ apart. `below` is null without a stroke, and NaN unless a whole number follows it. */
export function fractionOf(cell: string): { above: string; below: number | null } {
  const [above = '', ...more] = (/^[¼-¾⅐-⅞]$/.test(cell) ? cell.normalize('NFKD') : cell).split(/ ?[/⁄] ?/)
  if (more.length === 0) return { above, below: null }
  // Denominators are also written as ordinals, as in 412/1000e.
  const digits = more.join('/').replace(/[ .,'’](?=\d{3}(?!\d))|(?<=\d) ?(?:\p{L}+|°)\.?$/gu, '')
  return { above, below: /^\d{1,9}$/.test(digits) ? Number(digits) : Number.NaN }
}

/** `rounding` is how far the written number may be from the true one. */
export type Amount = Readonly<{ amount: number; rounding: number }>

/** Roughly what a cell amounts to. A currency does not matter. */
export function amountOf(cell: string, mark: Mark): Amount | null {
  const { above, below } = fractionOf(cell.slice(0, 60))
  const [whole = '', decimals = '', ...more] = bare(
    above.replace(/ ?(?:\p{Sc}|kr|EUR|CHF|SEK|m²) ?/gu, ''),
  ).split(mark)
  const digits = `${whole.replace(/[.,](?=\d{3}(?!\d))/g, '')}.${decimals}`
  const amount = more.length === 0 && /^\d*\.\d*$/.test(digits) ? Number(digits) / (below ?? 1) : Number.NaN
  const rounding = decimals === '' ? 0 : 10 ** -decimals.length / 2 / (below ?? 1)
  return Number.isFinite(amount) ? { amount, rounding } : null
}
