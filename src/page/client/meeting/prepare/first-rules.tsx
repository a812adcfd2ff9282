import type { JSX } from 'preact'
import type { PanelProps } from './panel.tsx'
import { RulesPanel } from './rules-panel.tsx'
import { t } from './texts.ts'

/** The page on which a meeting without rules becomes an assembly. It stays until the desk takes its place. */
export function FirstRules({ state, onClose }: PanelProps): JSX.Element {
  const refusal = state.refusals.findLast(({ command }) => command?.type === 'rules')
  return (
    <main class="prepare-first">
      <h1 dir="auto">{state.meeting?.name}</h1>
      <p class="hint">{t('noRules')}</p>
      <RulesPanel state={state} onClose={onClose} onStored={() => undefined} />
      {refusal && (
        <p class="alarm" role="alert">
          {t('rules.refused', { reason: refusal.text })}
        </p>
      )}
    </main>
  )
}
