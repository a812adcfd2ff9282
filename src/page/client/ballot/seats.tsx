import type { ComponentChildren, JSX } from 'preact'
import type { WrittenResult } from '../../../meeting/long/data.ts'
import { reasonText } from '../../../secretariat/reason-words.ts'
import { holdersOf, passingReasons } from '../../../secretariat/seats.ts'
import { reasonTexts, t } from './texts.ts'

type Props = { answers: readonly string[]; result: WrittenResult; children: ComponentChildren }

/** If winners were passed over, this shows who holds the seats now, and folds the count (`children`). */
export function Seats({ answers, result: { outcome, passings }, children }: Props): JSX.Element {
  if (!passings) return <>{children}</>
  const names = holdersOf(answers, outcome, passings)
  return (
    <div class="decided">
      <p class="huge long" dir="auto">
        {names.length > 0 ? t('verdict.elected', { names: t.list(names) }) : t('verdict.nobody')}
      </p>
      <p dir="auto">
        {passings
          .flatMap(passingReasons)
          .map((one) => reasonText(one, reasonTexts))
          .join(' ')}
      </p>
      <details>
        <summary>{t('seats.count')}</summary>
        {children}
      </details>
    </div>
  )
}
