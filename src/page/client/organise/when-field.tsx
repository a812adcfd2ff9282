import type { JSX } from 'preact'
import { wallNow } from '../kit/clock.ts'
import { Field } from './controls.tsx'
import { t } from './texts.ts'

type Props = Readonly<{
  value: string
  isAtTable?: boolean
  onInput: (event: { currentTarget: HTMLInputElement }) => void
}>

/** A day is more than the zones of the browser and the meeting usually differ by. */
const leewayMs = 86_400_000

/** A meeting's time. One in the past is allowed, since a meeting can be entered afterwards. */
export const WhenField = ({ value, isAtTable, onInput }: Props): JSX.Element => (
  <div>
    <Field label={t('meeting.when')}>
      <input required type="datetime-local" max="2999-12-31T23:59" value={value} onInput={onInput} />
    </Field>
    {Date.parse(value) < wallNow() - leewayMs && (
      <p class={isAtTable ? 'hint' : 'caution'} role="status">
        {t(isAtTable ? 'table.past' : 'meeting.past')}
      </p>
    )}
  </div>
)
