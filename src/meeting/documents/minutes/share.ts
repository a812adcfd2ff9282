import type { Election, Majority } from '../../assembly/data.ts'
import type { Threshold } from '../../assembly/rules.ts'
import type { MinutesTexts } from './wording.ts'

/** What a share is taken of. In an election with one ballot for all names, these are ballots. */
export type Base = Majority['base'] | 'marked' | 'papers' | 'members'

export function baseOf({ base }: Pick<Majority, 'base'>, election: Election | undefined): Base {
  if (!election || election.method === 'each') return base
  return base === 'decided' ? 'marked' : base === 'cast' ? 'papers' : base
}

const spoken = { half: [1, 2], third: [1, 3], twoThirds: [2, 3], threeQuarters: [3, 4] } as const

export const spokenPart = ([part, whole]: Threshold['need']): string =>
  Object.entries(spoken).find(([, [a, b]]) => part * b === whole * a)?.[0] ?? 'other'

/** A share as people say it: "at least two thirds of the yes and no votes". */
export function shareText(
  { need: [part, whole], atLeast, by }: Threshold & Pick<Majority, 'by'>,
  of: Base,
  t: MinutesTexts,
): string {
  const base = by === 'shares' && of === 'papers' ? 'cast' : of
  const key = by === 'shares' ? 'ofShares' : 'share'
  if (part === whole) return t(`${key}All`, { base })
  const name = spokenPart([part, whole])
  const fraction = whole === 100 || whole === 1000 ? t.percent(part / whole) : `${part}/${whole}`
  return t(key, { bound: atLeast ? 'atLeast' : 'moreThan', part: name, fraction, base })
}

/** What a majority needs, in sentences. An election has other words for the bases of its thresholds. */
export const needsText = (majority: Majority, base: Base, t: MinutesTexts, second?: Base): string[] => [
  t('needs', { share: shareText(majority, base, t) }),
  ...(majority.and
    ? [t('needsAlso', { share: shareText(majority.and, second ?? majority.and.base, t) })]
    : []),
  ...(majority.minimum ? [t('needsAlso', { share: shareText(majority.minimum, 'entitled', t) })] : []),
  ...(majority.leastCast ? [t('leastCast', { members: membersText(majority.leastCast, t) })] : []),
]

/** A number of members, or a part of them. */
export const membersText = (
  amount: NonNullable<Majority['quorum']>,
  t: MinutesTexts,
  base: Base = 'entitled',
): string =>
  'persons' in amount
    ? t('atLeastMembers', { count: amount.persons })
    : shareText({ need: amount, atLeast: true }, base, t)
