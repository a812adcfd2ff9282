import type { JSX } from 'preact'
import { Cross } from '../../kit/icons.tsx'
import { nameIn, type Roster } from '../../live/assembly/names.ts'

type ChosenProps = {
  state: Roster
  members: readonly number[]
  /** Says what pressing a name does. */
  labelOf: (name: string) => string
  onChange: (members: number[]) => void
}

/** The members who were picked for something. Pressing one takes them off. */
export const Chosen = ({ state, members, labelOf, onChange }: ChosenProps): JSX.Element => (
  <ul class="terms-barred">
    {members.map((user) => {
      const name = nameIn(state, user)
      return (
        <li key={user}>
          <button
            type="button"
            aria-label={labelOf(name)}
            onClick={() => onChange(members.filter((one) => one !== user))}
          >
            <bdi>{name}</bdi> <Cross />
          </button>
        </li>
      )
    })}
  </ul>
)
