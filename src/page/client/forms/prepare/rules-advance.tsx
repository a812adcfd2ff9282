import type { JSX } from 'preact'
import type { Rules } from '../../live/assembly/protocol.ts'
import { List, Tick } from '../choice-fields.tsx'
import { NumberField, TextField } from '../rules/fields.tsx'
import type { RulesProps } from '../rules/rules-majorities.tsx'
import { Section } from './section.tsx'
import { t } from '../rules/texts.ts'

type Advance = NonNullable<Rules['advance']>

/** A vote counts only on what the member was asked, and for nobody who is there to hear the debate. */
const usual: Advance = {
  days: null,
  quorum: false,
  replacedBy: 'attending',
  byHolder: true,
  amended: 'lapse',
  otherNames: 'lapse',
}

export function AdvanceVotes({ rules, onChange }: RulesProps): JSX.Element {
  const { advance, mandates } = rules
  const change = (changed: Partial<Advance>): void =>
    onChange({ ...rules, advance: { ...usual, ...advance, ...changed } })
  return (
    <Section title={t('advance')}>
      <Tick
        label={t('advance.allowed')}
        value={advance !== undefined}
        onChange={(isOn) => onChange({ ...rules, advance: isOn ? usual : undefined })}
      />
      {advance && (
        <>
          <NumberField
            label={t('advance.days')}
            value={advance.days}
            {...{ min: 0, max: 1000, empty: '' }}
            onChange={(days) => change({ days })}
          />
          <p class="hint">{t('advance.daysMore')}</p>
          <Tick
            label={t('advance.quorum')}
            value={advance.quorum}
            onChange={(quorum) => change({ quorum })}
          />
          <List
            label={t('advance.replacedBy')}
            value={advance.replacedBy}
            options={(['attending', 'voting'] as const).map((one) => [one, t(`advance.replacedBy.${one}`)])}
            onChange={(replacedBy) => change({ replacedBy })}
          />
          {mandates.allowed && (
            <Tick
              label={t('advance.byHolder')}
              value={advance.byHolder}
              onChange={(byHolder) => change({ byHolder })}
            />
          )}
          <List
            label={t('advance.amended')}
            value={advance.amended}
            options={(['lapse', 'yesLapses', 'stand'] as const).map((one) => [
              one,
              t(`advance.amended.${one}`),
            ])}
            onChange={(amended) => change({ amended })}
          />
          <List
            label={t('advance.otherNames')}
            value={advance.otherNames}
            options={(['lapse', 'stand'] as const).map((one) => [one, t(`advance.otherNames.${one}`)])}
            onChange={(otherNames) => change({ otherNames })}
          />
          {(advance.form ? (['formsTo', 'building'] as const) : (['formsTo'] as const)).map((address) => (
            <TextField
              key={address}
              label={t(`advance.${address}`)}
              value={rules[address] ?? ''}
              onChange={(typed) => onChange({ ...rules, [address]: typed || undefined })}
            />
          ))}
        </>
      )}
    </Section>
  )
}
