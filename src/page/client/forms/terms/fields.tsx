import type { JSX } from 'preact'

type TextProps = {
  id: string
  label: string
  value: string
  /** With `rows` it takes several lines. */
  rows?: number
  fault?: string | null
  onWrite: (value: string) => void
}

/** Long text is never cut off at a limit, because that would change its meaning: `fault` says what is wrong. */
export function Text({ id, label, value, rows, fault = null, onWrite }: TextProps): JSX.Element {
  const field = {
    ...{ id, value, dir: 'auto' as const, autocomplete: 'off' },
    ...(fault !== null && { 'aria-invalid': true, 'aria-describedby': `${id}-fault` }),
    onInput: (event: { currentTarget: { value: string } }) => onWrite(event.currentTarget.value),
  }
  return (
    <div class="field">
      <label for={id}>{label}</label>
      {rows ? <textarea rows={rows} {...field} /> : <input {...field} />}
      <p id={`${id}-fault`} class="fault" role="status">
        {fault}
      </p>
    </div>
  )
}

/** The height of a field that shows all of a text, unless that is very long. */
export const rowsFor = (text: string): number =>
  Math.min(12, 2 + text.split('\n').length + Math.floor(text.length / 70))
