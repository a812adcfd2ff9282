import type { JSX } from 'preact'
import { type Counts, type Group, groups } from '../../../../association/invitations/data.ts'
import { t } from './texts.ts'

type Props = { label: string; group: Group; counts: Counts; onChoose: (group: Group) => void }

export function GroupChoice({ label, group, counts, onChoose }: Props): JSX.Element {
  return (
    <select
      aria-label={label}
      value={group}
      onChange={(event) => onChoose(event.currentTarget.value as Group)}
    >
      {groups.map((one) => (
        <option key={one} value={one}>
          {t('group', { group: one, n: counts[one] })}
        </option>
      ))}
    </select>
  )
}
