import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { Footer } from '../../ballot/footer.tsx'
import { Alarm, MainButton, Title } from '../../ballot/step.tsx'
import { LimitedArea, LimitedInput } from '../../kit/limited.tsx'
import { refusalText } from '../../live/hooks.ts'
import type { Command } from '../../live/protocol.ts'
import { useSend } from '../../live/send.ts'
import type { State } from '../../live/state.ts'
import { isOfLongForm } from './sheets.ts'
import { t } from '../../proceedings/texts.ts'

export type FormProps = { state: State; onClose: () => void }

const textOf = (command: Command | null): unknown => command && 'text' in command && command.text

type FrameProps = FormProps & {
  over?: string
  title: string
  label: string
  /** Null until the form is complete. */
  command: Command | null
  onStored?: () => void
  children?: ComponentChildren
}

export function Frame({
  state,
  over,
  title,
  label,
  command,
  onStored,
  onClose,
  children,
}: FrameProps): JSX.Element {
  const { send, isBusy } = useSend(state, () => {
    onStored?.()
    onClose()
  })
  const refusal = state.refusals.findLast(
    (one) => isOfLongForm(one) && textOf(one.command) === textOf(command),
  )
  const section = useRef<HTMLElement>(null)
  useLayoutEffect(() => {
    const opener = document.activeElement
    section.current?.querySelector('h2')?.focus()
    return () =>
      void requestAnimationFrame(() => {
        if (opener instanceof HTMLElement && document.activeElement === document.body) opener.focus()
      })
  }, [])
  return (
    <section ref={section} class="step panel" aria-label={title}>
      {over !== undefined && (
        <p class="step-over" dir="auto">
          {over}
        </p>
      )}
      <Title>{title}</Title>
      {children}
      <Footer class="step-foot">
        {refusal && <Alarm text={refusalText(refusal)} />}
        <MainButton look="other" label={t('back')} onPress={onClose} />
        <MainButton label={label} onPress={isBusy ? null : command && (() => send(command))} />
      </Footer>
    </section>
  )
}

type FieldProps = {
  label: string
  value: string
  limit: number
  rows?: number
  onWrite: (value: string) => void
}

export function Field({ label, value, limit, rows, onWrite }: FieldProps): JSX.Element {
  const common = {
    id: `field-${rows ?? 0}`,
    value,
    limit,
    autocomplete: 'off' as const,
    dir: 'auto' as const,
  }
  return (
    <div class="field">
      <label for={common.id}>{label}</label>
      {rows ? (
        <LimitedArea {...common} rows={rows} onInput={({ currentTarget }) => onWrite(currentTarget.value)} />
      ) : (
        <LimitedInput {...common} onInput={({ currentTarget }) => onWrite(currentTarget.value)} />
      )}
    </div>
  )
}
