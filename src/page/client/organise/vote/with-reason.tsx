import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Asking } from '../hooks.ts'
import { askDesk } from './desk.ts'
import { ReasonField } from './reason-field.tsx'
import { t } from './texts.ts'

/** `calloff` ends a vote that was sent, and `abandon` a count that waits for tellers. `count` overrides a hold. */
type Props = {
  meeting: number
  how: 'calloff' | 'abandon' | 'count' | 'hide'
  /** Further fields of the request. */
  about?: object
  reload: () => Promise<void>
  /** Replaces the usual words of its buttons. */
  label?: string
  children?: ComponentChildren
}

/** Ends a vote or hides a comment, after asking for the reason. */
export function WithReason({ meeting, how, about, reload, label = t(how), children }: Props): JSX.Element {
  const [reason, setReason] = useState('')
  return (
    <Asking
      label={label}
      title={t(`${how}.title`)}
      yes={label}
      isIncomplete={reason.trim() === ''}
      onYes={() => askDesk(meeting, how, { ...about, reason }).then(reload)}
    >
      <p>{t(`${how}.about`)}</p>
      {children}
      <ReasonField value={reason} onChange={setReason} />
    </Asking>
  )
}
