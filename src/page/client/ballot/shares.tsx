import type { JSX } from 'preact'
import { sum } from '../../../counting/decimal.ts'
import { inShares, millionths } from '../../../counting/shares.ts'
import { isQuorate, sharesCounted } from '../../../meeting/voting/needed.ts'
import type { Census, Outcome, Vote } from '../live/assembly/protocol.ts'
import { reasonTexts, t } from './texts.ts'
import { thresholdReason } from '../../../meeting/voting/reasons.ts'
import { reasonText } from '../../../meeting/voting/reason-words.ts'

type Threshold = NonNullable<Outcome['thresholds']>[number]

export const thresholdSentence = (one: Threshold): string => reasonText(thresholdReason(one), reasonTexts)

/** How a question has fared at each of its thresholds, if it has more than a count of heads. */
export const Thresholds = ({ outcome }: { outcome: Outcome | null | undefined }): JSX.Element | null =>
  outcome?.thresholds ? (
    <ul class="thresholds">
      {outcome.thresholds.map((one, n) => (
        <li key={n} class={one.met ? '' : 'missed'}>
          {thresholdSentence(one)}
        </li>
      ))}
    </ul>
  ) : null

/** Accounts for the shares that no answer has. */
export const sharesTurnout = ({ shares }: Pick<Outcome, 'shares'>): string[] =>
  shares
    ? [
        t('shares.turnout', {
          ...{ electors: t.number(shares.electors), entitled: t.number(shares.entitled) },
          silent: t.number(shares.notVoted),
        }),
        ...(shares.blank === '0' ? [] : [t('shares.blank', { shares: t.number(shares.blank) })]),
      ]
    : []

/** The shares that the user casts, with those of their proxies; '' if there are none to speak of. */
export function ownShares(votes: readonly Vote[], you: number | undefined): string {
  const cast = votes.filter(({ state, weight }) => state !== 'taken' && weight !== undefined)
  const totalOf = (some: readonly Vote[]): string =>
    t.number(inShares(sum(some.map(({ weight = '0' }) => millionths(weight)))))
  const held = cast.filter((vote) => vote.for !== you)
  if (cast.length === 0) return ''
  return t(held.length > 0 ? 'shares.held' : 'shares.own', { shares: totalOf(cast), held: totalOf(held) })
}

/** The shares that are here, and how many a quorum needs; '' if the rules count none. */
export function sharesHere(census: Census): string {
  const { shares } = census
  if (!shares) return ''
  const here = t('shares.here', {
    here: t.number(inShares(sharesCounted(census))),
    all: t.number(shares.entitled),
  })
  const { quorum } = shares
  return quorum
    ? `${here} ${t('shares.quorum', { reach: quorum.reach, limit: t.number(quorum.limit) })}`
    : here
}

/** Whether the quorum lasts from the opening, although too few are here now. */
export const hasEarlierQuorum = (census: Census): boolean => census.quorate && !isQuorate(census)

export const needsQuorum = ({ needed, shares }: Census): boolean => needed > 0 || shares?.quorum !== undefined
