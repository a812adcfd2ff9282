import type { ComponentChildren, JSX } from 'preact'

type ListProps<Value extends string> = {
  id: string
  label: string
  chosen: Value
  options: readonly (readonly [value: Value, text: string])[]
  /** Whether the chosen text is shown in full, on several lines. A browser's list cuts it off. */
  isWrapped?: boolean
  onChoose: (value: Value) => void
}

export function List<Value extends string>(props: ListProps<Value>): JSX.Element {
  const { id, label, chosen, options, isWrapped = false, onChoose } = props
  return (
    <div class={isWrapped ? 'field wrapped' : 'field'}>
      <label for={id}>{label}</label>
      <select id={id} value={chosen} onChange={({ currentTarget }) => onChoose(currentTarget.value as Value)}>
        {options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
      {isWrapped && <span aria-hidden="true">{options.find(([value]) => value === chosen)?.[1]}</span>}
    </div>
  )
}

type TickProps = { isOn: boolean; onTick: (isOn: boolean) => void; children: ComponentChildren }

export const Tick = ({ isOn, onTick, children }: TickProps): JSX.Element => (
  <label class="choice">
    <input type="checkbox" checked={isOn} onChange={({ currentTarget }) => onTick(currentTarget.checked)} />
    {children}
  </label>
)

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
