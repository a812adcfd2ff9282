import { isRanked } from '../../../meeting/voting/ranks.ts'
import type { Rules } from '../live/assembly/protocol.ts'
import { detailTexts } from './detail-texts.ts'
import { type Asked, baseOf, isHalf, majorityOf, shareOf } from './terms.ts'
import { t } from './texts.ts'

/** The terms in a few words, such as "Secret ballot · at least two thirds". */
export function termsLine(terms: Asked, rules?: Rules): string {
  const { kind = 'plain', mode = 'named', election } = terms
  if (kind === 'plain') return t('mode.plain')
  if (terms.manner === 'declared') return t('mode.declared')
  if (terms.bloc && terms.manner === 'assent') return detailTexts('short.acclamation')
  const majority = majorityOf(terms, rules)
  const needs = isRanked(election?.method)
    ? detailTexts('short.ranked')
    : !majority
      ? detailTexts('short.most')
      : baseOf(terms, majority) === 'decided' && isHalf(majority)
        ? detailTexts('short.simple')
        : shareOf(majority.need, majority.atLeast)
  const counted = majority?.and
    ? [detailTexts('short.double')]
    : (majority ?? election)?.by === 'shares'
      ? [detailTexts('short.shares')]
      : []
  return [
    t(`mode.${terms.manner ?? mode}`),
    ...(election ? [detailTexts('short.seats', { n: election.seats })] : []),
    ...(terms.bloc ? [detailTexts('short.bloc')] : []),
    needs,
    ...counted,
  ].join(' · ')
}
