import type { JSX } from 'preact'
import { type CountProps, votesText } from './result-stages.tsx'
import { detailTexts } from './detail-texts.ts'
import './ranked.css'

/** A count by pairs: each name against all that come after it. A list fits a phone, where a table would not. */
export function Pairs({ answers, count: { pairs = [], order = [] } }: CountProps): JSX.Element {
  const names = [...new Set([...order, ...answers.keys()])]
  const votesOf = (name: number, other: number): string => votesText(pairs[name]?.[other] ?? '')
  return (
    <>
      <p class="hint">{detailTexts('ranked.pairsMore')}</p>
      <ol class="stage-list">
        {names.slice(0, -1).map((name, index) => (
          <li key={name}>
            <b dir="auto">
              {index + 1}. {answers[name]}
            </b>
            <ul class="duels">
              {names.slice(index + 1).map((other) => (
                <li key={other} class="spread">
                  <span dir="auto">{detailTexts('ranked.against', { name: answers[other] ?? '' })}</span>{' '}
                  <b>
                    {detailTexts('ranked.score', { one: votesOf(name, other), other: votesOf(other, name) })}
                  </b>
                </li>
              ))}
            </ul>
          </li>
        ))}
      </ol>
    </>
  )
}
