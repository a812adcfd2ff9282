import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import type { State } from '../../live/state.ts'
import { Chip } from './chip.tsx'
import { MemberPicker, type Named } from '../member-picker.tsx'

type Props = {
  state: State
  label: string
  chosen: Named | null
  but?: readonly (number | null)[]
  onChoose: (person: Named | null) => void
}

/** A field for one member. Once they are chosen, the focus goes on to the form's next field. */
export function ChosenMember({ state, label, chosen, but = [], onChoose }: Props): JSX.Element {
  const field = useRef<HTMLDivElement>(null)
  useEffect(() => {
    if (chosen) field.current?.closest('form')?.querySelector('input')?.focus()
  }, [chosen])
  return chosen ? (
    <div class="field" ref={field}>
      <span>{label}</span>
      <Chip name={chosen.name} onRemove={() => onChoose(null)} />
    </div>
  ) : (
    <MemberPicker {...{ state, label, but }} onPick={onChoose} />
  )
}
