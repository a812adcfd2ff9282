import type { JSX } from 'preact'
import { linked } from '../linked.tsx'
import { t } from './texts.ts'

type WaitingProps = {
  text: string
  /** The reason for the delay, or null while the answer is on its way. */
  hint: string | null
  /** Whether it needs the user's attention. */
  isTroubled: boolean
  /** Each action is null while it is unavailable. */
  onSend: (() => void) | null
  onEdit: (() => void) | null
  onDiscard: (() => void) | null
}

/** Shows a message of the user's that is not stored yet, at the end of the log. */
export function WaitingView(props: WaitingProps): JSX.Element {
  const { text, hint, isTroubled, onSend, onEdit, onDiscard } = props
  const buttons = [
    [t('sendNow'), onSend],
    [t('editAgain'), onEdit],
    [t('discard'), onDiscard],
  ] as const
  return (
    <li class={`line is-said own${isTroubled ? ' asks' : ''}`}>
      <div class="body">
        <p class="text" dir="auto">
          {linked(text)}
        </p>
        {hint !== null && <p class="hint">{hint}</p>}
        {buttons.some(([, onClick]) => onClick) && (
          <div class="row">
            {buttons.map(
              ([name, onClick]) =>
                onClick && (
                  <button key={name} type="button" onClick={onClick}>
                    {name}
                  </button>
                ),
            )}
          </div>
        )}
      </div>
    </li>
  )
}

type RefusalProps = {
  /** A description of the refused command. */
  what: string
  why: string
  /** The user's text, if the refused command was a message. */
  text: string | null
  onEdit: (() => void) | null
  onDismiss: () => void
}

/** Shows a permanent refusal until the user edits or dismisses it. */
export function RefusalView({ what, why, text, onEdit, onDismiss }: RefusalProps): JSX.Element {
  return (
    <div class="refusal">
      <p>
        <strong>{what}:</strong> {why}
      </p>
      {text !== null && (
        <p class="refused-text" dir="auto">
          {text}
        </p>
      )}
      <div class="row">
        {onEdit && (
          <button type="button" onClick={onEdit}>
            {t('editAgain')}
          </button>
        )}
        <button type="button" onClick={onDismiss}>
          {t('dismiss')}
        </button>
      </div>
    </div>
  )
}
