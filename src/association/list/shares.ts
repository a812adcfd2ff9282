import { cleaned, isNothing } from './cells.ts'
import { knownRowsOf, pickAgreeing } from './known-rows.ts'
import { ListError, type Remark, shortened } from './remark.ts'
import type { Entry, ListSource } from './types.ts'
import { amountOf, fractionOf, type Mark, markOf, readWeight } from './weights.ts'

/** The votes of each member who has any written, and what there is to say about how they were read. */
export type Shares = Readonly<{ weights: (string | undefined)[]; remarks: Remark[] }>

/** `weight` is null where `amount` has more than six decimals. */
type Share = Readonly<{
  entry: Entry
  weight: string | null
  amount: number
  rounding: number
  below: number | null
}>

/** The largest denominator that is tried for numbers such as 0.333333333. */
const maxDenominator = 10_000

const cellOf = ({ cells }: Entry): string => cells('weight')[0] ?? ''

const badWeight = (entry: Entry): ListError =>
  new ListError('badWeight', { row: entry.row, value: shortened(cellOf(entry)) })

/** The question about the first number that the list's own decimal mark would read otherwise. */
function askAboutMark(entries: readonly Entry[]): Remark[] {
  const entry = entries.find((one) => markOf(fractionOf(cellOf(one)).above) === 'either')
  return entry
    ? [{ code: 'whichDecimalMark', values: { row: entry.row, value: shortened(cellOf(entry)) } }]
    : []
}

/** Finds the remark that the stored shares have overruled the list's decimal mark. */
export const findMarkDoubt = (remarks: readonly Remark[]): Remark | undefined =>
  remarks.find(({ code }) => code === 'whichDecimalMark')

function shareOf(entry: Entry, usual: Mark | undefined): Share {
  const { above, below } = fractionOf(cellOf(entry))
  const own = markOf(above)
  const mark = own === 'either' ? usual : (own ?? '.')
  if (mark === undefined)
    throw new ListError('whichDecimalMark', { row: entry.row, value: shortened(cellOf(entry)) })
  const weight = readWeight(above, mark)
  const { amount = 0, rounding = 0 } =
    weight === null ? (amountOf(above, mark) ?? {}) : { amount: Number(weight) }
  const isComputed = /^[\d.,]+[.,]\d{7,} ?%?$/.test(above) && amount >= 1e-6 && amount < 1e9
  if ((weight === null && !isComputed) || (below !== null && !(below > 0))) throw badWeight(entry)
  return { entry, weight, amount, rounding, below }
}

const commonDivisor = (a: number, b: number): number => (b === 0 ? a : commonDivisor(b, a % b))

/** The least denominator that all fractions have. Fractions and plain numbers cannot be compared. */
function commonDenominator(shares: readonly Share[]): number {
  const counted = shares.filter(({ amount }) => amount > 0)
  let common = 1
  for (const { entry, below } of counted) {
    if ((below === null) !== (counted[0]?.below === null)) throw badWeight(entry)
    common *= (below ?? 1) / commonDivisor(common, below ?? 1)
    if (common > 1e9) throw new ListError('tooFine', { row: entry.row, value: shortened(cellOf(entry)) })
  }
  return common
}

/** What makes whole numbers of computed thirds and their like, since rounding would tip a majority of exactly half. */
function wholeFactor(shares: readonly Share[]): number | null {
  const distinct = [...new Map(shares.map((share) => [share.amount, share])).values()]
  for (let factor = 1; factor <= maxDenominator; factor++) {
    const fits = ({ amount, rounding }: Share): boolean =>
      Math.abs(amount * factor - Math.round(amount * factor)) <= factor * (rounding + amount * 1e-13)
    if (distinct.every(fits)) return factor
  }
  return null
}

/**
 * Reads the column of votes or shares. One decimal mark holds for all of it. Only who has no vote may have nothing there.
 *
 * @throws ListError
 */
export function sharesOf(
  { entries, choices, sheet, layout }: ListSource,
  isEntitled: (at: number) => boolean,
): Shares {
  const marks = new Set(entries.map((entry) => markOf(fractionOf(cellOf(entry)).above)))
  const shown = marks.has(',') === marks.has('.') ? undefined : marks.has(',') ? ',' : '.'
  const agreeing = pickAgreeing<Mark | undefined>(
    knownRowsOf(sheet),
    [shown, ',', '.'],
    (mark, { line, member }) => {
      const { above } = fractionOf(cleaned(line[layout.columns.indexOf('weight')]))
      // A weight of 1 is also that of a member who has had none.
      return (
        mark !== undefined &&
        markOf(above) === 'either' &&
        member.weight !== '1' &&
        readWeight(above, mark) === member.weight
      )
    },
  )
  const isOverruled = !choices.decimal && shown !== undefined && agreeing !== shown
  const all = entries.map((entry, at) =>
    isNothing(cellOf(entry)) && !isEntitled(at) ? null : shareOf(entry, choices.decimal ?? agreeing),
  )
  const shares = all.filter((share) => share !== null)
  const result = (weightOf: (share: Share) => string | null, ...remarks: Remark[]): Shares => ({
    weights: all.map((share) => {
      const weight = share ? weightOf(share) : undefined
      if (share && weight === null) throw badWeight(share.entry)
      return weight ?? undefined
    }),
    remarks: isOverruled ? [...askAboutMark(entries), ...remarks] : remarks,
  })
  const rounded = (amount: number): string | null => readWeight(amount.toFixed(6), '.')
  const common = commonDenominator(shares)
  if (shares.some(({ amount, below }) => amount > 0 && (below ?? 1) !== common))
    return result(({ amount, below }) => rounded(amount * (common / (below ?? 1))), {
      code: 'sharesScaled',
      values: { factor: common },
    })
  const asWritten = ({ weight, amount }: Share): string | null => weight ?? rounded(amount)
  const isExact = ({ weight, amount }: Share): boolean =>
    weight !== null || Math.abs(Number(rounded(amount)) - amount) < amount * 1e-13
  if (shares.every(isExact)) return result(asWritten)
  const factor = wholeFactor(shares)
  return factor === null || factor === 1
    ? result(asWritten, { code: 'sharesRounded', values: {} })
    : result(({ amount }) => rounded(Math.round(amount * factor)), {
        code: 'sharesScaled',
        values: { factor },
      })
}
