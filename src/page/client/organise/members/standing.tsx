import type { JSX } from 'preact'
import { useId } from 'preact/hooks'
import { type Meaning, meanings } from '../../../../association/list/types.ts'
import { t } from './texts.ts'

type Props = { label: string; value: Meaning; onChange: (value: Meaning) => void }

/** The choice between a member with a vote, one without, and somebody who has left. */
export function Standing({ label, value, onChange }: Props): JSX.Element {
  const name = useId()
  return (
    <fieldset class="meanings">
      <legend dir="auto">{label}</legend>
      {meanings.map((one) => (
        <label key={one} class="tick">
          <input type="radio" name={name} checked={one === value} onChange={() => onChange(one)} />
          {t(`meaning.${one}`)}
        </label>
      ))}
    </fieldset>
  )
}
