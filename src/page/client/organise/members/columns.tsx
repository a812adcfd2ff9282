import type { JSX } from 'preact'
import { cleaned } from '../../../../association/list/cells.ts'
import { type Layout, roles, type Sheet } from '../../../../association/list/types.ts'
import { Field } from '../controls.tsx'
import { t } from './texts.ts'

type Props = { sheet: Sheet; layout: Layout; isOpen: boolean; onChange: (layout: Layout) => void }

/** How far down a header can be chosen. */
const headerRows = 20

/** Says which columns are used, and lets the guess be corrected. */
export function Columns({ sheet, layout, isOpen, onChange }: Props): JSX.Element {
  const { header, start, columns } = layout
  const below = sheet.rows.slice(start, start + 30)
  const nameOf = (column: number): string =>
    cleaned(sheet.rows[header ?? -1]?.[column]) || t('column', { number: column + 1 })
  const exampleOf = (column: number): string =>
    below
      .map((row) => cleaned(row[column]))
      .filter(Boolean)
      .slice(0, 2)
      .join(' · ')
  const width = Math.min(500, Math.max(columns.length, ...below.map(({ length }) => length)))
  const all = Array.from({ length: width }, (_, column) => columns[column] ?? null)
  return (
    <details class="card columns" open={isOpen}>
      <summary>
        {t('columnsUsed', {
          columns: all.flatMap((role, column) => (role ? nameOf(column) : [])).join(', ') || '–',
        })}
      </summary>
      <p class="hint">{t('columnsHint')}</p>
      <div class="pair">
        <Field label={t('headerRow')}>
          <select
            value={header ?? -1}
            onChange={({ currentTarget }) => {
              const at = Number(currentTarget.value)
              onChange({ columns, header: at < 0 ? null : at, start: at + 1 })
            }}
          >
            <option value={-1}>{t('withoutHeader')}</option>
            {sheet.rows
              .slice(0, Math.max(headerRows, start))
              .map(
                (row, at) =>
                  row.some(cleaned) && (
                    <option
                      key={at}
                      value={at}
                    >{`${at + 1}: ${row.slice(0, 4).join(', ').slice(0, 40)}`}</option>
                  ),
              )}
          </select>
        </Field>
        {all.map((role, column) => (
          <Field key={column} label={nameOf(column)} hint={exampleOf(column).slice(0, 60)}>
            <select
              value={role ?? ''}
              onChange={({ currentTarget }) =>
                onChange({
                  ...layout,
                  columns: all.with(column, roles.find((one) => one === currentTarget.value) ?? null),
                })
              }
            >
              <option value="">{t('notUsed')}</option>
              {roles.map((one) => (
                <option key={one} value={one}>
                  {t(`role.${one}`)}
                </option>
              ))}
            </select>
          </Field>
        ))}
      </div>
    </details>
  )
}
