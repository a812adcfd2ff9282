// What the members of a list have in common, which tells them from its other rows.
import { bareAccount } from './accounts.ts'
import { cleaned } from './cells.ts'
import type { Entry } from './types.ts'

export type Usual = Readonly<{
  hasAddresses: boolean
  /** How many cells nearly all members fill, besides an address. */
  width: number
  /** Most rows are a single word, as in a list of logins. */
  hasBareWords: boolean
  /** Whether a name is written as the members' are. "Total général", "Seniors" and "Block 2" are not, among full names. */
  isPersonLike: (entry: Entry) => boolean
}>

const sampleRows = 500

/** One word; a digit or a colon; a last word in lower case. */
const oddities = [/^\S*$/, /[\d:]/, /^\p{Lu}.* \p{Ll}+$/u]

export const filledOf = ({ line }: Entry): number => line.filter(cleaned).length

export function usualOf(entries: readonly Entry[]): Usual {
  const addressed = entries.filter(({ hasAddress }) => hasAddress)
  const hasAddresses = addressed.length > 0
  const sample = (hasAddresses ? addressed : entries).slice(0, sampleRows)
  const widths = sample.map((one) => filledOf(one) - Number(one.hasAddress)).sort((a, b) => a - b)
  const rare = oddities.filter(
    (oddity) => sample.filter(({ name }) => oddity.test(name)).length < sample.length / 2,
  )
  return {
    hasAddresses,
    width: widths[Math.floor(widths.length / (hasAddresses ? 10 : 2))] ?? 1,
    hasBareWords:
      sample.filter((one) => filledOf(one) === 1 && /^[\w-]+$/.test(one.name)).length > sample.length / 2,
    isPersonLike: ({ name }) => !rare.some((oddity) => oddity.test(name)),
  }
}

export const hasAccount = ({ cells }: Entry): boolean =>
  cells('account').some((cell) => /^\w[\w.-]*$/.test(bareAccount(cell)) && /[a-z]/i.test(cell))

/** Only a member has an address, a first name beside a last name, or a number beside a name. */
export const isIdentified = ({ cells, name, hasAddress }: Entry): boolean =>
  hasAddress ||
  (cells('first').some(Boolean) && cells('last').some(Boolean)) ||
  (name !== '' && cells('number').some((number) => /\d/.test(number)))
