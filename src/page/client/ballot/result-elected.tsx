import type { JSX } from 'preact'
import type { Outcome } from '../live/assembly/protocol.ts'
import type { Result } from '../live/protocol.ts'
import { partsOf } from './parts.ts'
import { thresholdSentence } from './shares.tsx'
import { t } from './texts.ts'
import { Tallies, type Tally } from './result-tallies.tsx'
import { answersOf } from './terms.ts'

/** Each candidate's votes, the elected first. The mark on a bar is what they needed. */
export function Elected({
  result,
  counted: { elected, counts, thresholds },
}: {
  result: Result
  counted: NonNullable<Outcome['election']>
}): JSX.Element {
  const answers = answersOf(result)
  const { election, outcome, census } = result
  const { shares } = outcome ?? {}
  /** The votes that decide, in heads or in shares. */
  const votesOf = (index: number): number =>
    Number(thresholds?.[index]?.[0]?.yes ?? shares?.tally[index] ?? counts[index]?.yes ?? 0)
  const others = [...answers.keys()]
    .filter((index) => !elected.includes(index))
    .sort((a, b) => votesOf(b) - votesOf(a))
  const hasBar = Boolean(outcome?.base) && !thresholds
  const needed = new Set(counts.flatMap((count) => (count && hasBar ? [count.needed] : [])))
  const rows = [...elected, ...others].map((index): Tally => {
    const [count, isElected] = [counts[index], elected.includes(index)]
    const row = { name: answers[index] ?? '', isElected, tone: isElected ? 'yes' : 'plain' } as const
    if (!count) return { ...row, said: t('result.withheld'), value: null, of: 0 }
    const { yes, no, of } = count
    const fared = thresholds?.[index] ?? []
    const [first] = fared
    const votes = shares
      ? t(census?.shares?.perPaper ? 'shares.papers' : 'shares.row', {
          n: yes,
          shares: t.number(shares.tally[index] ?? 0),
        })
      : election?.method === 'each'
        ? t('result.yesNo', { yes, no })
        : t.number(yes)
    const said = needed.size > 1 ? `${votes} · ${t('result.eachNeeded', { n: count.needed })}` : votes
    return {
      ...row,
      said,
      parts: [...partsOf(result, index), ...fared.map(thresholdSentence)],
      value: votesOf(index),
      of: Number(first?.of ?? shares?.electors ?? of),
      mark: first ? Number(first.limit) : hasBar ? count.needed : undefined,
    }
  })
  return (
    <>
      <Tallies rows={rows} />
      {needed.size === 1 && <p class="hint">{t('result.allNeeded', { n: Math.max(...needed) })}</p>}
    </>
  )
}
