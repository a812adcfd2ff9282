import type { ComponentChildren, JSX } from 'preact'
import type { Action } from './api.ts'

type FieldProps = { label: string; hint?: string; children: ComponentChildren }

export function Field({ label, hint, children }: FieldProps): JSX.Element {
  return (
    <div class="field">
      <label>
        <span>{label}</span>
        {children}
      </label>
      {hint && <p class="hint">{hint}</p>}
    </div>
  )
}

export function Fault({ children }: { children: string | null }): JSX.Element | null {
  return children === null ? null : (
    <p class="fault" role="alert">
      {children}
    </p>
  )
}

type FormProps = {
  action: Action
  /** The words on the main button. */
  submit: string
  onSubmit: () => Promise<unknown>
  /** Further buttons. */
  beside?: ComponentChildren
  children: ComponentChildren
}

/** A form whose button, and the reason for a refusal, stay in sight. */
export function Form({ action, submit, onSubmit, beside, children }: FormProps): JSX.Element {
  return (
    <form
      class="stack"
      onSubmit={(event) => {
        event.preventDefault()
        action.run(onSubmit)
      }}
    >
      {children}
      <div class="foot">
        <Fault>{action.fault}</Fault>
        <button type="submit" class="main" aria-disabled={action.isBusy}>
          {submit}
        </button>
        {beside}
      </div>
    </form>
  )
}
