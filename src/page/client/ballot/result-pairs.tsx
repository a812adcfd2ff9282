import type { JSX } from 'preact'
import { t } from './texts.ts'
import { type CountProps, votesText } from './result-stages.tsx'

/** A count by pairs: each name against all that come after it. A list fits a phone, where a table would not. */
export function Pairs({ answers, count: { pairs = [], order = [] } }: CountProps): JSX.Element {
  const names = [...new Set([...order, ...answers.keys()])]
  const votesOf = (name: number, other: number): string => votesText(pairs[name]?.[other] ?? '')
  return (
    <>
      <p class="hint">{t('ranked.pairsMore')}</p>
      <ol class="stage-list">
        {names.slice(0, -1).map((name, index) => (
          <li key={name}>
            <b dir="auto">
              {index + 1}. {answers[name]}
            </b>
            <ul class="duels">
              {names.slice(index + 1).map((other) => (
                <li key={other} class="spread">
                  <span dir="auto">{t('ranked.against', { name: answers[other] ?? '' })}</span>{' '}
                  <b>{t('ranked.score', { one: votesOf(name, other), other: votesOf(other, name) })}</b>
                </li>
              ))}
            </ul>
          </li>
        ))}
      </ol>
    </>
  )
}
