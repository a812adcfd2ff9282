import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useId, useLayoutEffect, useRef, useState } from 'preact/hooks'

export type Question = {
  title: string
  children: ComponentChildren
  yes: string
  no: string
  /** Whether the action is non-destructive, so that its button is not red. */
  isHarmless?: boolean
  /** Whether something has still to be filled in. */
  isIncomplete?: boolean
  onYes: () => void
  /** Called for the button alone. Escape and a phone's Back only close the dialog. */
  onNo?: (() => void) | undefined
  onClose: () => void
}

/** The second click of a double click that opened the dialog must not be its answer. */
const armMs = 500

export function useArmed(): boolean {
  const [isArmed, arm] = useState(false)
  useEffect(() => {
    const timer = setTimeout(() => arm(true), armMs)
    return () => clearTimeout(timer)
  }, [])
  return isArmed
}

/** Confirms an irreversible action. Cancel has the focus, and a double click cannot trigger the confirmation. */
export function AskDialog({
  title,
  children,
  yes,
  no,
  isHarmless,
  isIncomplete,
  onYes,
  onNo,
  onClose,
}: Question): JSX.Element {
  const dialog = useRef<HTMLDialogElement>(null)
  const back = useRef<HTMLButtonElement>(null)
  const isArmed = useArmed()
  const id = useId()
  useLayoutEffect(() => {
    dialog.current?.showModal()
    back.current?.focus()
  }, [])
  return (
    <dialog ref={dialog} aria-labelledby={`${id}t`} aria-describedby={`${id}d`} onClose={onClose}>
      <h2 id={`${id}t`}>{title}</h2>
      <div id={`${id}d`} class="ask">
        {children}
      </div>
      <div class="row end">
        <button
          type="button"
          ref={back}
          onClick={() => {
            onNo?.()
            dialog.current?.close()
          }}
        >
          {no}
        </button>
        <button
          type="button"
          class={isHarmless ? 'main' : 'danger'}
          aria-disabled={!isArmed || isIncomplete}
          onClick={() => {
            if (!isArmed || isIncomplete) return
            const faulty = dialog.current?.querySelector<HTMLElement>('[aria-invalid=true]')
            if (faulty) return faulty.focus()
            onYes()
            dialog.current?.close()
          }}
        >
          {yes}
        </button>
      </div>
    </dialog>
  )
}
