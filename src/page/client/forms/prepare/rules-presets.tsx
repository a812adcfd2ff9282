import type { JSX } from 'preact'
import { type PresetName, presetNames } from '../../../../meeting/assembly/presets.ts'
import { List } from '../choice-fields.tsx'
import { Pills } from '../rules/fields.tsx'
import { t } from '../rules/texts.ts'
import { useTools } from '../../live/hooks.ts'
import { Section } from './section.tsx'

export type PresetChoice = PresetName | 'own'
type PresetProps = { choice: PresetChoice; onChoose: (choice: PresetChoice) => void }

const byCountry: Readonly<Record<string, PresetName>> = { DE: 'de', FR: 'fr', SE: 'sv', GB: 'uk', US: 'us' }

/** The preset that is in use, or else that of the reader's country. */
export function NearPreset({ choice, onChoose }: PresetProps): JSX.Element {
  const { language } = useTools()
  const near = choice === 'own' ? byCountry[new Intl.Locale(language).maximize().region ?? ''] : choice
  const hint = <p class="hint">{t(choice === 'own' ? 'rules.ownMore' : 'rules.presetMore')}</p>
  if (!near) return hint
  return (
    <Section title={t('rules.preset')}>
      <Pills<PresetChoice>
        label={t('rules.preset')}
        isLabelHidden
        value={choice}
        options={(['own', near] as const).map((name) => [name, t(`preset.${name}`)])}
        onChange={onChoose}
      />
      {hint}
    </Section>
  )
}

export const AllPresets = ({ choice, onChoose }: PresetProps): JSX.Element => (
  <Section title={t('rules.preset')}>
    <List<PresetChoice>
      label={t('rules.otherPreset')}
      value={choice}
      options={(['own', ...presetNames] as const).map((name) => [name, t(`preset.${name}`)])}
      onChange={onChoose}
    />
  </Section>
)
