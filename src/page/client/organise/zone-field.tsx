import type { JSX } from 'preact'
import { Field } from './controls.tsx'
import { t } from './texts.ts'

export const ownZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone

/** The zone in which each day ends last. */
const anywhere = 'Etc/GMT+12'

export const zoneName = (zone: string): string =>
  zone === anywhere ? 'Anywhere on Earth, UTC−12' : zone.replaceAll('_', ' ')

export function ZoneField({
  zone,
  onChange,
}: {
  zone: string
  onChange: (zone: string) => void
}): JSX.Element {
  const zones = [...new Set([anywhere, ...[zone, 'UTC', ...Intl.supportedValuesOf('timeZone')].sort()])]
  return (
    <Field label={t('zone')}>
      <select value={zone} onChange={(event) => onChange(event.currentTarget.value)}>
        {zones.map((one) => (
          <option key={one} value={one}>
            {zoneName(one)}
          </option>
        ))}
      </select>
    </Field>
  )
}
