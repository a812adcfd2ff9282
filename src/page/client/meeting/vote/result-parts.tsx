import type { JSX } from 'preact'
import type { Result } from '../protocol.ts'
import { answersOf } from './terms.ts'
import { t } from './texts.ts'

/** The votes online and on paper, with their sums; nothing unless a vote had both, and shows them. */
export function BothParts({ result }: { result: Result }): JSX.Element | null {
  const { outcome, manner } = result
  if (!outcome?.hall || outcome.hall.isHidden || manner) return null
  const { hall, tally, election, shares } = outcome
  const cell = (n: number, of: (all: number, paper: number) => number): string => {
    const [all = null, paper] = [tally[n], hall.tally[n]]
    if (all === null) return '–'
    const yes = of(all, paper ?? 0)
    const no = of(election?.counts[n]?.no ?? 0, hall.against?.[n] ?? 0)
    return hall.against ? t('result.yesNo', { yes, no }) : t.number(yes)
  }
  return (
    <table class="both-parts">
      <thead>
        <tr>
          <td>{election?.ranked && t('parts.firsts')}</td>
          {(['online', 'paper', 'sum'] as const).map((part) => (
            <th key={part}>{t(`parts.${part}`)}</th>
          ))}
        </tr>
      </thead>
      <tbody>
        {answersOf(result).map((name, n) => (
          <tr key={n}>
            <th scope="row">
              <bdi>{name}</bdi>
            </th>
            <td>{cell(n, (all, paper) => all - paper)}</td>
            <td>{cell(n, (_, paper) => paper)}</td>
            <td>{cell(n, (all) => all)}</td>
          </tr>
        ))}
        {answersOf(result).map(
          (answer, n) =>
            shares?.parts && (
              <tr key={`shares ${n}`}>
                <th scope="row" dir="auto">
                  {t('shares.of', { answer })}
                </th>
                {[shares.parts.online, shares.parts.paper, shares.tally].map((part, at) => (
                  <td key={at}>{t.number(part[n] ?? 0)}</td>
                ))}
              </tr>
            ),
        )}
      </tbody>
    </table>
  )
}
