import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { AskDialog } from '../kit/dialog.tsx'
import { LimitedInput } from '../kit/limited.tsx'
import { type Action, useAction } from './api.ts'
import { t } from './texts.ts'
import { useLeaveWarning } from '../kit/leave-warning.ts'
import { DraftNotice } from '../kit/drafts/notice.tsx'
import type { DraftHandle } from '../kit/drafts/use-draft.ts'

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

type AddressProps = Omit<FieldProps, 'children'> & { value: string; onInput: (value: string) => void }

/** The server checks the address: a browser would refuse letters outside ASCII. */
export const AddressField = ({ value, onInput, ...field }: AddressProps): JSX.Element => (
  <Field {...field}>
    <LimitedInput
      inputMode="email"
      limit={254}
      value={value}
      onInput={(event) => onInput(event.currentTarget.value.trim())}
    />
  </Field>
)

type SecretProps = Omit<AddressProps, 'onInput'> & { isLink?: true }

/** Shows a new link or token, selected for copying. A link can also be shared, where the device has a way. */
export function SecretField({ value, isLink, ...field }: SecretProps): JSX.Element {
  const input = useRef<HTMLInputElement>(null)
  const [copied, setCopied] = useState<'copied' | 'notCopied' | null>(null)
  useLayoutEffect(() => {
    setCopied(null)
    input.current?.focus()
    input.current?.scrollIntoView({ block: 'center' })
  }, [value])
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(value)
      setCopied('copied')
    } catch {
      input.current?.focus()
      setCopied('notCopied')
    }
  }
  // Closing the device's list of apps rejects too.
  const share = (): void => void navigator.share?.({ url: value }).catch(() => undefined)
  return (
    <>
      <Field {...field}>
        <input readOnly value={value} ref={input} onFocus={(event) => event.currentTarget.select()} />
      </Field>
      <div class="row">
        {isLink && 'share' in navigator && (
          <button type="button" onClick={share}>
            {t('secret.share')}
          </button>
        )}
        <button type="button" onClick={() => void copy()}>
          {t('secret.copy')}
        </button>
        <span role="status">{copied && t(`secret.${copied}`)}</span>
      </div>
    </>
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
  /** Whether it is not what the section is mainly for. */
  isPlain?: boolean
  /** Whether its buttons stay in the window. */
  isPinned?: boolean
  /** Further buttons. */
  beside?: ComponentChildren
  /** Stands above the button. */
  above?: ComponentChildren
  /** Without one, the form asks before typed words are left. */
  draft?: DraftHandle
  children: ComponentChildren
}

/** A form that ends in its button. A refusal is brought into sight there. */
export function Form({
  action,
  submit,
  onSubmit,
  isPlain,
  isPinned,
  beside,
  above,
  draft,
  children,
}: FormProps): JSX.Element {
  const { onInput, onSaved } = useLeaveWarning(!draft && !action.isBusy)
  const foot = useRef<HTMLDivElement>(null)
  useLayoutEffect(() => {
    if (action.fault !== null) foot.current?.scrollIntoView({ block: 'nearest' })
  }, [action.fault])
  return (
    <form
      class="stack"
      onInput={onInput}
      onSubmit={(event) => {
        event.preventDefault()
        action.run(() => onSubmit().then(onSaved))
      }}
    >
      {draft && <DraftNotice {...draft} />}
      {children}
      <div class={isPinned ? 'foot sticky' : 'foot'} ref={foot}>
        {above}
        <Fault>{action.fault}</Fault>
        <button
          type="submit"
          class={isPlain ? '' : 'main'}
          aria-disabled={action.isBusy}
          aria-busy={action.isBusy}
          // The next form's button may be in the same place by the second click of a double click.
          onClick={(event) => event.detail > 1 && event.preventDefault()}
        >
          {submit}
        </button>
        {beside}
      </div>
    </form>
  )
}

type AskingProps = {
  /** The words on the button that asks. */
  label: string
  title: string
  yes: string
  isHarmless?: boolean
  isIncomplete?: boolean
  isLink?: boolean
  draft?: DraftHandle
  onYes: () => Promise<unknown>
  children: ComponentChildren
}

/** A button for what cannot be undone. It asks first. */
export function Asking({
  label,
  title,
  yes,
  isHarmless = false,
  isIncomplete = false,
  isLink = false,
  draft,
  onYes,
  children,
}: AskingProps): JSX.Element {
  const [isAsking, setAsking] = useState(false)
  const action = useAction()
  return (
    <>
      <button
        type="button"
        class={isLink ? 'link' : undefined}
        aria-disabled={action.isBusy}
        aria-busy={action.isBusy}
        onClick={() => setAsking(!action.isBusy)}
      >
        {label}
      </button>
      <Fault>{action.fault}</Fault>
      {isAsking && (
        <AskDialog
          title={title}
          yes={yes}
          no={t('cancel')}
          isHarmless={isHarmless}
          isIncomplete={isIncomplete}
          onYes={() => action.run(onYes)}
          onNo={draft?.discard}
          onClose={() => setAsking(false)}
        >
          {draft && <DraftNotice {...draft} />}
          {children}
        </AskDialog>
      )}
    </>
  )
}

export type Place = Readonly<{ place: string; label: string; isDone?: boolean }>

type PlacesProps = {
  label: string
  look: 'steps' | 'sections' | 'tabs'
  places: readonly Place[]
  current: string
}

export function Places({ label, look, places, current }: PlacesProps): JSX.Element {
  return (
    <nav class={`places ${look}`} aria-label={label}>
      <ol>
        {places.map(({ place, label, isDone }) => (
          <li key={label} class={isDone ? 'done' : ''}>
            <a href={`#${place}`} aria-current={place === current && 'page'}>
              {label}
            </a>
          </li>
        ))}
      </ol>
    </nav>
  )
}
