import { isByHand, partsIn } from '../../../meeting/voting/parts.ts'
import type { Result } from '../live/protocol.ts'
import type { Asked } from './terms.ts'
import { t } from './texts.ts'

/** How many of the votes for an answer came in advance, online and on paper; nothing unless a vote had several, and shows them. */
export function partsOf(result: Asked & Pick<Result, 'outcome' | 'manner'>, n: number): string[] {
  const { outcome, manner } = result
  // A part that is unanimous would tell the room how each in it has voted.
  if (result.mode === 'secret') return []
  if (!outcome || (outcome.tally[n] ?? null) === null) return []
  const { hall, advance, shares } = outcome
  return partsIn(outcome, manner).map(({ name, tally, against }) => {
    const [yes, no] = [tally[n] ?? 0, against[n] ?? 0]
    const said = shares?.parts
      ? t('shares.row', { n: yes, shares: t.number(shares.parts[name]?.[n] ?? 0) })
      : (hall ?? advance)?.against
        ? t('result.yesNo', { yes, no })
        : t.number(yes)
    return t(`parts.${name === 'paper' && isByHand(result) ? 'hands' : name}`, { votes: said })
  })
}
