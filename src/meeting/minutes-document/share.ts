import type { Majority } from '../assembly/data.ts'
import type { Threshold } from '../assembly/rules.ts'
import type { MinutesTexts } from './wording.ts'

/** What a share is taken of. In an election with one ballot for all names, these are ballots. */
export type Base = Majority['base'] | 'marked' | 'papers' | 'members'

const spoken = { half: [1, 2], third: [1, 3], twoThirds: [2, 3], threeQuarters: [3, 4] } as const

/** A share as people say it: "at least two thirds of the yes and no votes". */
export function shareText(
  { need: [part, whole], atLeast, by }: Threshold & Pick<Majority, 'by'>,
  base: Base,
  t: MinutesTexts,
): string {
  const key = by === 'shares' ? 'ofShares' : 'share'
  if (part === whole) return t(`${key}All`, { base })
  const [name = 'other'] = Object.entries(spoken).find(([, [a, b]]) => part * b === whole * a) ?? []
  const fraction = whole === 100 || whole === 1000 ? t.percent(part / whole) : `${part}/${whole}`
  return t(key, { bound: atLeast ? 'atLeast' : 'moreThan', part: name, fraction, base })
}

/** What a majority needs, in sentences. */
export const needsText = (majority: Majority, base: Base, t: MinutesTexts): string[] => [
  t('needs', { share: shareText(majority, base, t) }),
  ...(majority.and ? [t('needsAlso', { share: shareText(majority.and, majority.and.base, t) })] : []),
  ...(majority.minimum ? [t('needsAlso', { share: shareText(majority.minimum, 'entitled', t) })] : []),
]
