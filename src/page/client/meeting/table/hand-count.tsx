import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { t as ofDesk } from '../../forms/terms/texts.ts'
import { sumOf } from '../../live/results.ts'
import { t } from './texts.ts'

type CountProps = {
  answers: readonly string[]
  entered: readonly (number | null)[] | undefined
  votes: number
  isOff: boolean
  onCount: (tally: number[]) => void
  onBack: () => void
}

export function HandCount({ answers, entered = [], votes, isOff, onCount, onBack }: CountProps): JSX.Element {
  const [typed, type] = useState<Readonly<Record<number, string>>>(
    Object.fromEntries(entered.map((hands, n) => [n, String(hands ?? 0)])),
  )
  const form = useRef<HTMLFormElement>(null)
  useLayoutEffect(() => form.current?.querySelector('input')?.focus(), [])
  const tally = answers.map((_, n) => (/^\s*\d*\s*$/.test(typed[n] ?? '') ? Number(typed[n] ?? 0) : NaN))
  const sum = sumOf(tally)
  const isWrong = Number.isNaN(sum) || sum > votes
  const isReady = !isOff && !isWrong && sum > 0
  return (
    <form
      ref={form}
      class="table-hands"
      onSubmit={(event) => {
        event.preventDefault()
        if (isReady) onCount(tally)
      }}
    >
      <div class="hall-totals">
        {answers.map((answer, n) => (
          <label key={answer}>
            <bdi>{answer}</bdi>
            <input
              inputMode="numeric"
              autocomplete="off"
              placeholder="0"
              value={typed[n] ?? ''}
              onInput={({ currentTarget }) => type({ ...typed, [n]: currentTarget.value })}
            />
          </label>
        ))}
      </div>
      <div class="row">
        <button class="main" aria-disabled={!isReady}>
          {t('record')}
        </button>
        <button type="button" onClick={onBack}>
          {ofDesk('do.back')}
        </button>
        <span class={isWrong ? 'fault' : 'hint'} role="status">
          {isWrong ? t('wrongHands', { n: votes }) : t('hands', { sum, n: votes })}
        </span>
      </div>
    </form>
  )
}
