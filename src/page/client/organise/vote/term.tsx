import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { common } from '../hooks.ts'

/** Marks the words that a `Term` prints in bold. No name or title can hold this character. */
export const bold = (words: string): string => `\0${words}\0`

type Props = {
  name: string
  says: readonly (string | false | null | undefined)[]
  /** Whether its fields are shown from the start. */
  isOpen?: boolean
  children: ComponentChildren
}

/** Some terms of a vote as sentences. "Change" unfolds their fields. */
export function Term({ name, says, isOpen = false, children }: Props): JSX.Element {
  const [open] = useState(isOpen)
  const pieces = says.filter(Boolean).join(' ').split('\0')
  return (
    <details class="card term" data-term={name} open={open} onInvalidCapture={unfold}>
      <summary>
        <span>{pieces.map((piece, n) => (n % 2 ? <b key={n}>{piece}</b> : piece))}</span>{' '}
        <u>{common('meeting.change')}</u>
      </summary>
      <div class="stack">{children}</div>
    </details>
  )
}

/** A browser cannot point at a faulty field that is folded away. */
export const unfold = ({ currentTarget }: { currentTarget: Element }): void =>
  currentTarget.setAttribute('open', '')
