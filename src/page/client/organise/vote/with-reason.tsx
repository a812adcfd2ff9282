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
  children?: ComponentChildren
}

/** Ends a vote or hides a comment, after asking for the reason. */
export function WithReason({ meeting, how, about, reload, children }: Props): JSX.Element {
  const [reason, setReason] = useState('')
  return (
    <Asking
      label={t(how)}
      title={t(`${how}.title`)}
      yes={t(how)}
      isIncomplete={reason.trim() === ''}
      onYes={() => askDesk(meeting, how, { ...about, reason }).then(reload)}
    >
      <p>{t(`${how}.about`)}</p>
      {children}
      <ReasonField value={reason} onChange={setReason} />
    </Asking>
  )
}
