import type { JSX } from 'preact'
import { linked } from './log-view.tsx'
import type { TalkTexts } from './texts.ts'

type WaitingProps = {
  texts: TalkTexts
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
  const { texts, text, hint, isTroubled, onSend, onEdit, onDiscard } = props
  const buttons = [
    [texts.sendNow, onSend],
    [texts.editAgain, onEdit],
    [texts.discard, onDiscard],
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
  texts: TalkTexts
  /** A description of the refused command. */
  what: string
  why: string
  /** The user's text, if the refused command was a message. */
  text: string | null
  onEdit: (() => void) | null
  onDismiss: () => void
}

/** Shows a permanent refusal until the user edits or dismisses it. */
export function RefusalView({ texts, what, why, text, onEdit, onDismiss }: RefusalProps): JSX.Element {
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
            {texts.editAgain}
          </button>
        )}
        <button type="button" onClick={onDismiss}>
          {texts.dismiss}
        </button>
      </div>
    </div>
  )
}
