import type { JSX } from 'preact'

type NumberFieldProps = {
  id: string
  label: string
  more: string
  value: number
  /** The browser refuses a lower value when the form is sent. */
  min?: number
  max: number
  onChange: (value: number) => void
}

/** A field for a non-negative integer. */
export function NumberField({
  id,
  label,
  more,
  value,
  min = 0,
  max,
  onChange,
}: NumberFieldProps): JSX.Element {
  return (
    <div class="field">
      <label for={id}>
        {label} <span class="hint">({more})</span>
      </label>
      <input
        id={id}
        class="short"
        type="number"
        min={min}
        max={max}
        value={value}
        onInput={({ currentTarget }) =>
          onChange(Math.min(max, Math.max(0, Math.round(currentTarget.valueAsNumber || 0))))
        }
      />
    </div>
  )
}
