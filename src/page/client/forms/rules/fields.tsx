import type { JSX } from 'preact'
import { useId, useState } from 'preact/hooks'
import { LimitedArea, LimitedInput } from '../../kit/limited.tsx'

type Field<Value> = { label: string; value: Value; onChange: (value: Value) => void }
export type Options<Value> = readonly (readonly [value: Value, text: string])[]

type TextProps = Field<string> & {
  limit?: number
  /** Makes it a field of several lines. */
  rows?: number
  type?: 'url' | 'date'
  pattern?: string
  placeholder?: string
  isRequired?: boolean
  /** Whether the panel begins with the focus here. */
  isFirst?: boolean
  suggestions?: readonly string[]
  onPaste?: (event: ClipboardEvent) => void
}

export function TextField(props: TextProps): JSX.Element {
  const { label, value, onChange, limit = 200, rows, placeholder, isRequired, isFirst, suggestions } = props
  const id = useId()
  const common = {
    ...{ id, value, placeholder, limit, required: isRequired, dir: 'auto' as const },
    onInput: ({ currentTarget }: { currentTarget: { value: string } }) => onChange(currentTarget.value),
  }
  return (
    <div class="field" data-first={isFirst || undefined}>
      <label for={id}>{label}</label>
      {rows ? (
        <LimitedArea {...common} rows={rows} onPaste={props.onPaste} />
      ) : (
        <LimitedInput
          {...common}
          type={props.type as 'url'}
          pattern={props.pattern}
          autocomplete="off"
          list={suggestions && `${id}s`}
        />
      )}
      {suggestions && (
        <datalist id={`${id}s`}>
          {suggestions.map((one) => (
            <option key={one}>{one}</option>
          ))}
        </datalist>
      )}
    </div>
  )
}

type NumberProps = Field<number | null> & {
  min?: number
  max: number
  step?: number | 'any'
  /** What an empty field means. Without this a number is required. */
  empty?: string
}

/** A number beside its label. The browser refuses one that is out of range when the form is sent. */
export function NumberField({ label, value, onChange, min = 1, max, step, empty }: NumberProps): JSX.Element {
  // What is half typed is no number yet, and must not be overwritten by the last one.
  const [typed, type] = useState<{ text: string; value: number | null } | null>(null)
  return (
    <label class="prepare-number">
      {label}
      <input
        type="number"
        {...{ min, max, step }}
        placeholder={empty}
        required={empty === undefined}
        value={typed && (typed.value === value || typed.value === null) ? typed.text : (value ?? '')}
        onFocus={({ currentTarget }) => currentTarget.select()}
        onBlur={() => type(null)}
        onInput={({ currentTarget: { value: text, valueAsNumber } }) => {
          const number = Number.isNaN(valueAsNumber) ? null : valueAsNumber
          type({ text, value: number })
          onChange(number)
        }}
      />
    </label>
  )
}

type ChoiceProps<Value> = Field<Value> & { options: Options<Value>; isLabelHidden?: boolean }

/** A choice that shows all its options, so that it takes one click. */
export function Pills<Value extends string>(props: ChoiceProps<Value>): JSX.Element {
  const { label, value, onChange, options, isLabelHidden } = props
  const name = useId()
  return (
    <fieldset class="prepare-pills">
      <legend class={isLabelHidden ? 'hidden' : ''}>{label}</legend>
      {options.map(([one, text]) => (
        <label key={one}>
          <input type="radio" name={name} checked={one === value} onChange={() => onChange(one)} />
          {text}
        </label>
      ))}
    </fieldset>
  )
}
