import type { ComponentChildren, JSX } from 'preact'
import { useId } from 'preact/hooks'

type TickProps = { label: ComponentChildren; value: boolean; onChange: (value: boolean) => void }

export const Tick = ({ label, value, onChange }: TickProps): JSX.Element => (
  <label class="choice">
    <input
      type="checkbox"
      checked={value}
      onChange={({ currentTarget }) => onChange(currentTarget.checked)}
    />
    {label}
  </label>
)

type ListProps<Value> = {
  id?: string
  label: string
  value: Value
  options: readonly (readonly [value: Value, text: string])[]
  isLabelHidden?: boolean
  /** Whether the chosen text is shown in full, on several lines. A browser's list cuts it off. */
  isWrapped?: boolean
  onChange: (value: Value) => void
}

export function List<Value extends string>(props: ListProps<Value>): JSX.Element {
  const ownId = useId()
  const { id = ownId, label, value, options, isLabelHidden, isWrapped, onChange } = props
  return (
    <div class={isWrapped ? 'field wrapped' : 'field'}>
      <label for={id} class={isLabelHidden ? 'hidden' : ''}>
        {label}
      </label>
      <select id={id} value={value} onChange={({ currentTarget }) => onChange(currentTarget.value as Value)}>
        {options.map(([one, text]) => (
          <option key={one} value={one}>
            {text}
          </option>
        ))}
      </select>
      {isWrapped && <span aria-hidden="true">{options.find(([one]) => one === value)?.[1]}</span>}
    </div>
  )
}
