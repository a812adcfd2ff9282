import { type ComponentChildren, createContext, type JSX } from 'preact'
import { useContext, useId, useLayoutEffect, useRef } from 'preact/hooks'
import type { State } from '../../live/state.ts'
import { t } from '../rules/texts.ts'
import { useLeaveWarning } from '../../kit/leave-warning.ts'
import { DraftNotice } from '../../kit/drafts/notice.tsx'
import type { DraftHandle } from '../../kit/drafts/use-draft.ts'

export type Main = { label: string; onPress: () => void; disabled?: boolean }
export type PanelProps = { state: State; onClose: () => void }

/** Hands a panel's main action to the desk's main button. Without it the panel has a button of its own. */
export const MainContext = createContext<((main: Main | null) => void) | null>(null)

type Props = {
  title: string
  children: ComponentChildren
  /** What stands beside the title. */
  tools?: ComponentChildren
  onClose: () => void
  /** Makes the panel a form, which is saved or cancelled as a whole. */
  save?: Main
  /** What the desk's main button does in place of closing a panel that is no form. */
  instead?: Main
  /** When this changes, the panel begins at its top again. */
  step?: string
  /** Without one, the form asks before typed words are left. */
  draft?: DraftHandle
}

/** The frame of everything that is prepared: a title, the content, and a way out. */
export function Panel({ title, children, tools, onClose, save, instead, step, draft }: Props): JSX.Element {
  const id = useId()
  const form = useRef<HTMLFormElement>(null)
  const frame = useRef<HTMLElement>(null)
  const { onInput } = useLeaveWarning(!draft)
  const setMain = useContext(MainContext)
  const { label = t('done'), disabled = false } = save ?? instead ?? {}
  const close = useRef(onClose)
  close.current = instead?.onPress ?? onClose
  const onPress = (): void => (form.current ? form.current.requestSubmit() : close.current())
  useLayoutEffect(() => {
    setMain?.({ label, disabled, onPress })
    return () => setMain?.(null)
  }, [label, disabled])
  useLayoutEffect(() => {
    scrollTo(0, 0)
    const first = frame.current?.querySelector<HTMLElement>(
      ':not([hidden]) > [data-first] :is(input, textarea)',
    )
    ;(first ?? frame.current?.querySelector('h2'))?.focus({ preventScroll: true })
  }, [step])
  function cancel(): void {
    draft?.discard()
    onClose()
  }
  return (
    <section class="prepare" aria-labelledby={id} ref={frame}>
      <div class="prepare-head">
        <h2 id={id} tabIndex={-1} dir="auto">
          {title}
        </h2>
        <div class="row">
          {tools}
          {(save || !setMain) && (
            <button type="button" onClick={cancel}>
              {save ? t('cancel') : t('close')}
            </button>
          )}
        </div>
      </div>
      {save ? (
        <form
          ref={form}
          onInput={onInput}
          class="prepare-body"
          // A browser cannot point at a faulty field that is folded away.
          onInvalidCapture={({ target }) => (target as Element).closest('details')?.setAttribute('open', '')}
          onSubmit={(event) => {
            event.preventDefault()
            if (!disabled) save.onPress()
          }}
        >
          {draft && <DraftNotice {...draft} />}
          {children}
          <div class="prepare-foot" hidden={setMain !== null}>
            <button class="main" aria-disabled={disabled}>
              {label}
            </button>
          </div>
        </form>
      ) : (
        <div class="prepare-body">{children}</div>
      )}
    </section>
  )
}
