import type { JSX } from 'preact'
import { chooseValue } from '../../../../association/list/choosing.ts'
import type { ColumnReading } from '../../../../association/list/columns.ts'
import { limits, shortened } from '../../../../association/list/remark.ts'
import { type ListSetup, type Meaning, meanings } from '../../../../association/list/types.ts'
import type { ListedValue } from '../../../../association/list/values.ts'
import { valueLine } from '../../../../association/members/words.ts'
import { groupLimits } from '../../../../secretariat/group-data.ts'
import { t } from './texts.ts'

export type ValuesProps = {
  column: ColumnReading
  setup: ListSetup
  /** The names of the association's groups. */
  groups: readonly string[]
  onChange: (setup: ListSetup) => void
}

/** A column's values with their counts. Those of a column that is settled as unused take one line. */
export function ColumnValues(props: ValuesProps): JSX.Element | null {
  const { role, values, doubt } = props.column
  if (!values?.all.length) return null
  if (role === null && doubt === null)
    return (
      <p class="hint" dir="auto">
        {values.all.map((one) => valueLine(one, t)).join(' · ')}
      </p>
    )
  const shown = values.all.filter(({ meaning }, at) => at < limits.values || meaning !== 'votes')
  return (
    <ul class="column-values">
      {shown.map((value) => (
        <ValueRow key={value.key} value={value} {...props} />
      ))}
      {shown.length < values.all.length && (
        <li>{t('andMore', { count: values.all.length - shown.length })}</li>
      )}
    </ul>
  )
}

function ValueRow({
  value,
  column,
  setup,
  groups,
  onChange,
}: ValuesProps & { value: ListedValue }): JSX.Element {
  // A long list takes a moment to be read again, and the choice must show meanwhile.
  const { key, meaning, group } =
    setup.choices.columns?.[column.at]?.values?.find((one) => one.key === value.key) ?? value
  const word = shortened(value.word) || t('emptyValue')
  const offered = new Set(
    [value.word, column.heading, ...groups, group ?? ''].filter(
      (name) => name !== '' && name.length <= groupLimits.name,
    ),
  )
  return (
    <li>
      <span>
        <bdi>{valueLine(value, t)}</bdi>{' '}
        {column.choice.remembered && !value.isKnown && <b class="asking">{t('newValue')}</b>}
      </span>
      <select
        aria-label={t('meaningOf', { word })}
        value={meaning}
        onChange={({ currentTarget }) =>
          onChange(chooseValue(setup, column, { key, group, meaning: currentTarget.value as Meaning }))
        }
      >
        {meanings.map((one) => (
          <option key={one} value={one}>
            {t(`means.${one}`)}
          </option>
        ))}
      </select>
      <select
        aria-label={t('groupOf', { word })}
        value={group ?? ''}
        onChange={({ currentTarget }) =>
          onChange(chooseValue(setup, column, { key, meaning, group: currentTarget.value || null }))
        }
      >
        <option value="">{t('withoutGroup')}</option>
        {Array.from(offered, (name) => (
          <option key={name} value={name}>
            {t('inGroup', { name })}
          </option>
        ))}
      </select>
    </li>
  )
}
