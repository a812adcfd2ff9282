import type { Result } from '../protocol.ts'
import { t } from './texts.ts'

/** How many of the votes for an answer came online, and how many on paper; nothing unless a vote had both, and shows them. */
export function partsOf({ outcome, manner }: Pick<Result, 'outcome' | 'manner'>, n: number): string[] {
  const all = outcome?.tally[n] ?? null
  if (!outcome?.hall || outcome.hall.isHidden || manner || all === null) return []
  const { hall, election, shares } = outcome
  const [yes, no] = [hall.tally[n] ?? 0, hall.against?.[n] ?? 0]
  const counts = { online: { yes: all - yes, no: (election?.counts[n]?.no ?? 0) - no }, paper: { yes, no } }
  return (['online', 'paper'] as const).map((part) => {
    const votes = counts[part]
    const said = shares?.parts
      ? t('shares.row', { n: votes.yes, shares: t.number(shares.parts[part][n] ?? 0) })
      : hall.against
        ? t('result.yesNo', votes)
        : t.number(votes.yes)
    return t(`parts.${part}`, { votes: said })
  })
}
