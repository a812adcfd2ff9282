import type { JSX } from 'preact'
import { NumberField } from '../rules/fields.tsx'
import type { RulesProps } from '../rules/rules-majorities.tsx'
import { Section } from './section.tsx'
import { t } from '../rules/texts.ts'

/** The periods for the invitation and for motions. */
export function Periods({ rules, onChange }: RulesProps): JSX.Element {
  return (
    <Section title={t('periods')}>
      <div class="row">
        {(['noticeDays', 'motionDays'] as const).map((period) => (
          <NumberField
            key={period}
            label={t(`periods.${period}`)}
            value={rules[period] ?? null}
            {...{ min: 0, max: 1000, empty: '' }}
            onChange={(days) => onChange({ ...rules, [period]: days ?? undefined })}
          />
        ))}
      </div>
      <p class="hint">{t('periods.more')}</p>
    </Section>
  )
}
