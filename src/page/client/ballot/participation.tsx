// What the pages of members and of officers share of nominations and comments.

import type { ComponentChildren, JSX } from 'preact'
import { useId } from 'preact/hooks'
import {
  type Comment,
  lacksBackers,
  lacksProposer,
  type LongTerms,
  missingSeconders,
  type Nominee,
} from '../../../meeting/long/data.ts'
import { backingText } from '../../../meeting/long/participation/nomination-words.ts'
import english from '../../../texts/en/participation.json' with { type: 'json' }
import { lengthWords } from '../kit/limited.tsx'
import { catalogue } from '../kit/texts.ts'
import { linked } from '../kit/linked.tsx'

export const words = catalogue(english)

/** Who backs a nominee, and who is missing. */
export function Backers({ nominee, terms }: { nominee: Nominee; terms: LongTerms }): JSX.Element | null {
  const [n, backing] = [missingSeconders(terms, nominee), backingText(nominee, words)]
  return !lacksBackers(terms, nominee) && backing === '' ? null : (
    <p class="hint" dir="auto">
      {backing}{' '}
      {lacksBackers(terms, nominee) && (
        <b>{words(lacksProposer(terms, nominee) ? 'missing.proposer' : 'missing', { n })}</b>
      )}
    </p>
  )
}

type TextProps = {
  label: string
  text: string
  max: number
  isBusy?: boolean
  onType: (text: string) => void
}

/** A text that is too long is not cut off, as that could change its meaning. */
export function LimitedText({ label, text, max, isBusy = false, onType }: TextProps): JSX.Element {
  const [id, n] = [useId(), Array.from(text).length]
  return (
    <div class="limited">
      <label for={id}>{label}</label>
      <textarea
        id={id}
        rows={3}
        dir="auto"
        value={text}
        readOnly={isBusy}
        aria-invalid={n > max}
        aria-describedby={`${id}n`}
        onInput={({ currentTarget }) => onType(currentTarget.value)}
      />
      <p id={`${id}n`} class={n > max ? 'fault' : 'hint'}>
        {lengthWords(n > max ? 'tooLong' : 'length', { n, max })}
      </p>
    </div>
  )
}

type ThreadProps = {
  comments: readonly Comment[]
  time: (instant: string) => string
  below?: (comment: Comment) => ComponentChildren
}

export const Thread = ({ comments, time, below }: ThreadProps): JSX.Element => (
  <ol class="thread">
    {comments.map((one) => (
      <li key={one.id}>
        <p>
          <b dir="auto">{one.name}</b>{' '}
          {one.isOfficer && <span class="badge">{words('comment.officer')}</span>}{' '}
          <span class="hint">{time(one.at)}</span>
        </p>
        <p class={one.hidden ? 'hint' : ''} dir="auto">
          {one.hidden ? words('comment.hidden', one.hidden) : linked(one.text)}
        </p>
        {!one.hidden && below?.(one)}
      </li>
    ))}
  </ol>
)
