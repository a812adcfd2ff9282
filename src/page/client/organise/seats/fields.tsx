import type { JSX } from 'preact'
import { officesIn, type Seat, seatLimits } from '../../../../association/members/seat-data.ts'
import { LimitedInput } from '../../kit/limited.tsx'
import { useLoaded } from '../api.ts'
import { Field } from '../controls.tsx'
import { LostVoteBox } from '../lost-vote-box.tsx'
import { DischargeWarning } from '../members/discharge-warning.tsx'
import { t as memberText } from '../members/texts.ts'
import { t } from './texts.ts'

type Props<Value> = { value: Value; onChange: (value: Value) => void }

/** The offices that each `OfficeField` suggests. */
export const KnownOffices = ({ seats }: { seats: readonly Seat[] }): JSX.Element => (
  <datalist id="known-offices">
    {Array.from(new Set(seats.flatMap(({ office }) => officesIn(office))), (office) => (
      <option key={office}>{office}</option>
    ))}
  </datalist>
)

export const OfficeField = ({
  value,
  onChange,
  hint = '',
}: Props<string> & { hint?: string }): JSX.Element => (
  <Field label={t('office')} hint={hint}>
    <LimitedInput
      dir="auto"
      list="known-offices"
      limit={seatLimits.office}
      value={value}
      onInput={({ currentTarget }) => onChange(currentTarget.value)}
    />
  </Field>
)

export const YearField = ({ value, onChange }: Props<number | null>): JSX.Element => (
  <Field label={t('dueField')}>
    <input
      type="number"
      min={seatLimits.firstYear}
      max={seatLimits.lastYear}
      value={value ?? ''}
      onInput={({ currentTarget }) =>
        onChange(currentTarget.value === '' ? null : Number(currentTarget.value))
      }
    />
  </Field>
)

/** What follows if members join a group or leave it. */
export function MoveWarnings({ group, leaving }: { group: number; leaving: number }): JSX.Element {
  const { isBoard, usedBy = [], listedAs } = useLoaded('/groups').data?.find(({ id }) => id === group) ?? {}
  return (
    <>
      {listedAs && <p class="hint">{memberText('group.listed')}</p>}
      {usedBy.length > 0 && <p class="caution">{memberText('group.usedBy', { titles: t.list(usedBy) })}</p>}
      {isBoard && <DischargeWarning />}
      <LostVoteBox group={group} n={leaving} />
    </>
  )
}
