import type { JSX } from 'preact'
import { Field } from './controls.tsx'
import { t } from './texts.ts'

export const ownZone = (): string => Intl.DateTimeFormat().resolvedOptions().timeZone

export function ZoneField({
  zone,
  onChange,
}: {
  zone: string
  onChange: (zone: string) => void
}): JSX.Element {
  const zones = [...new Set([zone, 'UTC', ...Intl.supportedValuesOf('timeZone')])].sort()
  return (
    <Field label={t('zone')}>
      <select value={zone} onChange={(event) => onChange(event.currentTarget.value)}>
        {zones.map((one) => (
          <option key={one} value={one}>
            {one.replaceAll('_', ' ')}
          </option>
        ))}
      </select>
    </Field>
  )
}
