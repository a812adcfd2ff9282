import { inShares, millionths } from '../../../counting/shares.ts'
import { isQuorate } from '../../voting/census.ts'
import type { Census } from '../../assembly/data.ts'
import type { MinutesTexts } from './wording.ts'

export function censusText(
  { present, represented, advance, entitled, shares }: Census,
  t: MinutesTexts,
): string {
  const census = advance
    ? t('census.advance', { present, represented, advance, entitled })
    : t('census', { present, represented, entitled })
  if (!shares) return census
  const here = inShares(
    millionths(shares.present) + millionths(shares.represented) + millionths(shares.advance ?? '0'),
  )
  return t('census.shares', { census, here: t.number(here), all: t.number(shares.entitled) })
}

export function quorumText(census: Census, t: MinutesTexts): string {
  const { needed, quorate, call, presentAlone } = census
  const byShares = census.shares?.quorum
  if (needed === 0 && !byShares) return t(call === 2 ? 'quorum.reconvened' : 'quorum.none')
  if (quorate && !isQuorate(census)) return t('quorum.holds')
  if (byShares)
    return t('quorum.shares', {
      ...{ met: String(quorate), needed, who: presentAlone ? 'inPerson' : 'all' },
      ...{ reach: byShares.reach, limit: t.number(byShares.limit) },
    })
  return t(quorate ? 'quorum.met' : 'quorum.missed', { needed, who: presentAlone ? 'inPerson' : 'all' })
}
