import type { JSX } from 'preact'
import { longLimits } from '../../../../meeting/long/data.ts'
import { LimitedInput } from '../../kit/limited.tsx'
import { Field } from '../hooks.ts'
import { t } from './texts.ts'

type ReasonProps = { label?: string; hint?: string; value: string; onChange: (reason: string) => void }

/** An officer's reason, which the minutes quote. */
export function ReasonField({ value, onChange, ...words }: ReasonProps): JSX.Element {
  return (
    <Field label={t('abandon.reason')} {...words}>
      <LimitedInput
        required
        pattern=".*\S.*"
        dir="auto"
        limit={longLimits.reason}
        value={value}
        onInput={({ currentTarget }) => onChange(currentTarget.value)}
      />
    </Field>
  )
}
