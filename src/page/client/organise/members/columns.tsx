import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { cleaned } from '../../../../association/list/cells.ts'
import { changeColumn, chooseRole, confirmColumns } from '../../../../association/list/choosing.ts'
import { askedTogether, type ColumnReading } from '../../../../association/list/columns.ts'
import { readDay } from '../../../../association/list/read-day.ts'
import { shortened } from '../../../../association/list/remark.ts'
import {
  captionColumn,
  type DateOrder,
  dateOrders,
  type Layout,
  roles,
  type Sheet,
} from '../../../../association/list/types.ts'
import { columnName } from '../../../../association/members/words.ts'
import { Field } from '../controls.tsx'
import { ColumnValues, type ValuesProps } from './column-values.tsx'
import { t } from './texts.ts'

type ColumnProps = ValuesProps & { sheet: Sheet; today: string }

type ColumnsProps = Omit<ColumnProps, 'column'> & { columns: readonly ColumnReading[] }

/** More unused columns than this are folded away. */
const fewUnused = 5

/** The used columns and those with a question of their own, and then the others. */
export function Columns({ columns, ...props }: ColumnsProps): JSX.Element {
  const together = askedTogether(columns)
  const shown = columns.filter(({ heading, samples, role }) => heading !== '' || samples.length > 0 || role)
  const isAside = (column: ColumnReading): boolean =>
    !column.role && (!column.doubt || together.includes(column))
  // A column keeps its place when it is answered, or it would move from under the hand.
  const [asidePlaces] = useState(
    () => new Set(shown.every(isAside) ? [] : shown.filter(isAside).map(({ at }) => at)),
  )
  const others = shown.filter(({ at }) => asidePlaces.has(at))
  const isBrief = others.length > fewUnused
  const isUnfolded = !isBrief || others.some((column) => !isAside(column))
  const listOf = (some: readonly ColumnReading[]): JSX.Element => (
    <ul class="card rows list-columns">
      {some.map((column) => (
        <Column
          key={column.at}
          column={isBrief && together.includes(column) ? { ...column, doubt: null } : column}
          {...props}
        />
      ))}
    </ul>
  )
  return (
    <>
      {listOf(shown.filter(({ at }) => !asidePlaces.has(at)))}
      {together.length > 0 && <UnusedQuestion columns={columns} {...props} />}
      {others.length > 0 && (
        <details
          class="group"
          ref={(details) => {
            if (isUnfolded) details?.setAttribute('open', '')
          }}
        >
          <summary>{t('otherColumns', { count: others.length })}</summary>
          {listOf(others)}
        </details>
      )}
    </>
  )
}

function UnusedQuestion({ columns, setup, onChange }: ColumnsProps): JSX.Element {
  const unused = columns.filter(({ role, doubt }) => !role && doubt && doubt !== 'rival')
  return (
    <ul class="card rows list-columns">
      <li data-open>
        <p class="asking">{t('check.others')}</p>
        <p dir="auto">{unused.map((column) => columnName(column, t)).join(' · ')}</p>
        <div class="row">
          <button type="button" onClick={() => onChange(confirmColumns(setup, unused))}>
            {t('leaveColumns')}
          </button>
        </div>
      </li>
    </ul>
  )
}

function Column(props: ColumnProps): JSX.Element {
  const { column, setup, onChange } = props
  const { at, samples, values, dates, doubt } = column
  const name = columnName(column, t)
  return (
    <li aria-label={name} data-open={doubt !== null || undefined}>
      <div class="column-head">
        <div>
          <b dir="auto">{name}</b>
          {(!values || dates) && (
            <p class="hint" dir="auto">
              {shortened(samples.join(' · ')) || t('emptyValue')}
            </p>
          )}
        </div>
        {at !== captionColumn && (
          <select
            aria-label={name}
            value={setup.layout.columns[at] ?? ''}
            onChange={({ currentTarget }) =>
              onChange(chooseRole(setup, at, roles.find((one) => one === currentTarget.value) ?? null))
            }
          >
            <option value="">{t('notUsed')}</option>
            {roles.map((one) => (
              <option key={one} value={one}>
                {t(`role.${one}`)}
              </option>
            ))}
          </select>
        )}
      </div>
      {doubt && <p class="asking">{t(`check.${doubt === 'unused' && values ? 'values' : doubt}`)}</p>}
      <Dates {...props} />
      <ColumnValues {...props} />
      {doubt && (doubt !== 'dates' || dates?.order) && <Answers {...props} />}
    </li>
  )
}

function Answers({ column: { at, role, question }, setup, onChange }: ColumnProps): JSX.Element {
  // Statuses are chosen value by value.
  const suggested = question?.role === 'status' ? undefined : question?.role
  return (
    <div class="row">
      {suggested && (
        <button type="button" onClick={() => onChange(chooseRole(setup, at, suggested))}>
          {t('useAs', { role: t(`role.${suggested}`) })}
        </button>
      )}
      <button type="button" onClick={() => onChange(changeColumn(setup, at, { isConfirmed: true }))}>
        {t(role ? 'confirmColumn' : 'leaveColumn')}
      </button>
    </div>
  )
}

const dayInWords = (day: string): string =>
  new Date(day).toLocaleDateString(t.language === 'en' ? 'en-GB' : t.language, {
    dateStyle: 'long',
    timeZone: 'UTC',
  })

/** Shows how one date is read, and offers the other days that it could be. */
function Dates({ column, setup, onChange, sheet, today }: ColumnProps): JSX.Element | null {
  const { at, role, dates, samples } = column
  const cell = dates?.example?.cell ?? samples.find((one) => /\d/.test(one))
  if (!role || !dates || !cell) return null
  const order = setup.choices.columns?.[at]?.dates ?? dates.order
  const dayBy = (one: DateOrder | null): string | null => readDay(cell, role, one, { sheet, today }).day
  const shown = dayBy(order)
  const options = dateOrders.flatMap((one) => {
    const day = dayBy(one)
    const isRepeated = day === shown || (one === 'mdy' && cell.includes('.'))
    return day && (one === order || !isRepeated) ? { value: one, day } : []
  })
  if (options.every(({ day }) => day === shown))
    return shown ? <p class="hint">{`${t('readAs', { cell })} ${dayInWords(shown)}`}</p> : null
  return (
    <label class="column-head">
      <span>{t('readAs', { cell })}</span>
      <select
        value={(shown && order) ?? ''}
        onChange={({ currentTarget }) =>
          onChange(changeColumn(setup, at, { dates: currentTarget.value as DateOrder }))
        }
      >
        {!shown && (
          <option value="" disabled>
            {t('chooseDay')}
          </option>
        )}
        {options.map(({ value, day }) => (
          <option key={value} value={value}>
            {dayInWords(day)}
          </option>
        ))}
      </select>
    </label>
  )
}

/** How far down a header can be chosen. */
const headerRows = 20

type HeaderProps = { sheet: Sheet; layout: Layout; onChange: (header: number | null) => void }

export function HeaderRow({ sheet, layout, onChange }: HeaderProps): JSX.Element {
  return (
    <Field label={t('headerRow')}>
      <select
        value={layout.header ?? ''}
        onChange={({ currentTarget: { value } }) => onChange(value === '' ? null : Number(value))}
      >
        <option value="">{t('withoutHeader')}</option>
        {sheet.rows
          .slice(0, Math.max(headerRows, layout.start))
          .map(
            (row, at) =>
              row.some(cleaned) && (
                <option key={at} value={at}>{`${at + 1}: ${row.slice(0, 4).join(', ').slice(0, 40)}`}</option>
              ),
          )}
      </select>
    </Field>
  )
}
