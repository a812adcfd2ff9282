import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { MeetingSummary } from '../../../association/data.ts'
import { addressOf } from './api.ts'
import { Field } from './controls.tsx'
import { t } from './texts.ts'

type Props = { meetings: readonly MeetingSummary[]; ownGroup: number | null }

/** Offers a body's minutes of some years as one file. */
export function MinutesDownload({ meetings, ownGroup }: Props): JSX.Element | null {
  const [chosen, choose] = useState({ body: String(ownGroup ?? 'any'), from: '', to: '' })
  const [isSigned, setSigned] = useState(false)
  const held = meetings.filter(({ state, hasMinutes }) => state === 'over' && hasMinutes)
  if (held.length === 0) return null
  const groups = held
    .toReversed()
    .flatMap(({ group, body }) => (group === null ? [] : [[String(group), body ?? ''] as const]))
  const bodies = new Map(
    ownGroup === null ? [['any', t('archive.any')], ['general', t('archive.general')], ...groups] : groups,
  )
  const years = [
    ...new Set(held.flatMap(({ when, until }) => [when.slice(0, 4), (until ?? when).slice(0, 4)])),
  ].toSorted()
  const { body, from, to } = chosen
  const yearsIn = (fits: (year: string) => boolean): Map<string, string> =>
    new Map([['', '–'], ...years.filter(fits).map((year) => [year, year] as const)])
  const list = (name: keyof typeof chosen, options: ReadonlyMap<string, string>): JSX.Element => (
    <Field label={t(`archive.${name}`)}>
      <select
        value={chosen[name]}
        onChange={({ currentTarget }) => choose({ ...chosen, [name]: currentTarget.value })}
      >
        {Array.from(options, ([value, label]) => (
          <option key={value} value={value}>
            {label}
          </option>
        ))}
      </select>
    </Field>
  )
  const query = new URLSearchParams({
    body,
    language: t.language,
    ...(from && { from }),
    ...(to && { to }),
    ...(isSigned && { signed: 'yes' }),
  })
  return (
    <details>
      <summary>{t('archive')}</summary>
      <div class="card stack">
        <div class="pair">
          {list('body', bodies)}
          {list(
            'from',
            yearsIn((year) => to === '' || year <= to),
          )}
          {list(
            'to',
            yearsIn((year) => year >= from),
          )}
        </div>
        <label class="choice">
          <input type="checkbox" checked={isSigned} onChange={() => setSigned(!isSigned)} />
          {t('archive.signed')}
        </label>
        <div class="row">
          <a class="button" href={addressOf(`/minutes.zip?${query.toString()}`)}>
            {t('archive.download')}
          </a>
          <p class="hint">{t('archive.about')}</p>
        </div>
      </div>
    </details>
  )
}
