import type { JSX } from 'preact'
import type { List } from '../../../../association/list/list.ts'
import type { Choices } from '../../../../association/list/types.ts'
import { t } from './texts.ts'

const maxRows = 200

type Props = { list: List; choices: Choices; onChange: (choices: Choices) => void }

/** What is left out or odd, and the ticks that correct it. */
export function Remarks({ list, choices, onChange }: Props): JSX.Element {
  const { hiddenRows, borderline, members, remarks } = list
  const joined = members.flatMap(({ name, joinedRows = [] }) => joinedRows.map(({ row }) => ({ row, name })))
  const namesIn = (rows = ''): string => {
    const wanted = new Set(rows.split(', ').map(Number))
    return [
      ...new Set(
        [...members, ...borderline, ...joined].flatMap(({ row, name }) => (wanted.has(row) ? name : [])),
      ),
    ].join(' · ')
  }
  return (
    <>
      {remarks.length > 0 && (
        <ul class="remarks">
          {remarks.map(({ code, values }, at) => (
            <li key={at}>
              {t(code, values)} <bdi class="hint">{namesIn(values['rows']?.toString())}</bdi>
            </li>
          ))}
        </ul>
      )}
      {hiddenRows > 0 && (
        <Tick
          label={t('skipHidden')}
          isOn={choices.skipsHidden === true}
          onChange={(skipsHidden) => onChange({ ...choices, skipsHidden })}
        />
      )}
      {borderline.length > 0 && (
        <details class="group" open={borderline.length <= 10}>
          <summary>{t('borderline')}</summary>
          {borderline.slice(0, maxRows).map(({ row, name, isMember }) => (
            <Tick
              key={row}
              label={t('rowWith', { row, name })}
              isOn={isMember}
              onChange={(isOn) => onChange({ ...choices, rows: { ...choices.rows, [row]: isOn } })}
            />
          ))}
          {borderline.length > maxRows && <p>{t('andMore', { count: borderline.length - maxRows })}</p>}
        </details>
      )}
    </>
  )
}

function Tick({
  label,
  isOn,
  onChange,
}: {
  label: string
  isOn: boolean
  onChange: (isOn: boolean) => void
}): JSX.Element {
  return (
    <label class="tick">
      <input type="checkbox" checked={isOn} onChange={(event) => onChange(event.currentTarget.checked)} />
      {label}
    </label>
  )
}
