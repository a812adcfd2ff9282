import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { withoutGaps } from '../../../meeting/voting/ranks.ts'
import { t } from './texts.ts'
import type { MarksProps } from './paper-names.tsx'

/** A name that is tapped takes the next rank. The names stay in place, so that none moves from under a finger. */
export function Ranking({ name, answers, marks, onMark }: MarksProps): JSX.Element {
  const [tapped, tap] = useState<number | null>(null)
  const last = Math.max(...marks)
  return (
    <div class="picks">
      {answers.map((answer, index) => {
        const rank = marks[index] ?? 0
        return (
          <label key={index} class="pick">
            <input
              type="checkbox"
              name={name}
              checked={rank > 0}
              aria-label={rank > 0 ? t('paper.rank', { name: answer, rank }) : answer}
              onChange={() => {
                tap(index)
                onMark(withoutGaps(marks.with(index, rank > 0 ? 0 : last + 1)))
              }}
            />
            {rank > 0 && (
              <span class="place" aria-hidden="true">
                {rank}
              </span>
            )}
            <bdi translate={false}>{answer}</bdi>
          </label>
        )
      })}
      <p class="hidden" role="status">
        {tapped !== null &&
          t(marks[tapped] ? 'paper.rank' : 'paper.unranked', {
            name: answers[tapped] ?? '',
            rank: marks[tapped] ?? 0,
          })}
      </p>
    </div>
  )
}
