import type { JSX } from 'preact'
import { Refusals } from '../../forms/prepare/refusals.tsx'
import type { PanelProps } from '../../forms/prepare/panel.tsx'
import { RulesPanel } from '../../forms/prepare/rules-panel.tsx'
import { t } from '../../forms/rules/texts.ts'

/** The page on which a meeting without rules becomes an assembly. It stays until the desk takes its place. */
export function FirstRules({ state, onClose }: PanelProps): JSX.Element {
  return (
    <main class="prepare-first">
      <h1 dir="auto">{state.meeting?.name}</h1>
      <p class="hint">{t('noRules')}</p>
      <Refusals state={state} step="rules" />
      <RulesPanel state={state} onClose={onClose} onStored={() => undefined} />
    </main>
  )
}
