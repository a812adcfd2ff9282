import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Check } from '../../kit/icons.tsx'
import { useKept } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { AgendaPanel, useAgenda } from './agenda.tsx'
import { DetailsPanel } from './details-panel.tsx'
import { GuideLinks } from './guides.tsx'
import { type Main, MainContext } from './panel.tsx'
import { PlainHttp } from './plain-http.tsx'
import { ProxiesPanel } from './proxies-panel.tsx'
import { RolesPanel } from './roles-panel.tsx'
import { RulesPanel } from './rules-panel.tsx'
import { Untimely } from './untimely.tsx'
import { SharesPanel } from './shares-panel.tsx'
import { type StepName, stepsOf } from './steps.ts'
import { t } from '../rules/texts.ts'
import { HelpLink } from '../../kit/help.tsx'

const panels = {
  ...{ rules: RulesPanel, details: DetailsPanel, roles: RolesPanel },
  ...{ proxies: ProxiesPanel, shares: SharesPanel, agenda: AgendaPanel },
}

/**
 * `main` is the next open step, or the action of the form in use; null when nothing is left to prepare.
 * `mayInvite`: no form is open, and all that an invitation depends on is done.
 */
type Preparing = { view: JSX.Element; main: Main | null; mayInvite: boolean }

/** The desk before the opening: a checklist and the agenda, or the form of one step. */
export function usePrepare(state: State, aboveAgenda?: ComponentChildren): Preparing {
  const { assembly } = state
  const [seen, keep] = useKept<readonly StepName[]>('steps-seen', [])
  const [open, setOpen] = useState<keyof typeof panels | null>(null)
  const [ofPanel, setMain] = useState<Main | null>(null)
  const agenda = useAgenda(state)
  const last = useRef(open)
  useEffect(() => {
    if (open === null && document.activeElement === document.body)
      document.getElementById(`step-${last.current}`)?.focus()
    last.current = open
  }, [open])
  const steps = stepsOf(state, seen)
  const next = steps.find(({ isDone }) => !isDone)
  const { unseen = [] } = state.details
  const isCopy = (name: StepName): boolean => name === 'agenda' && unseen.includes(name)
  const begin = (name: StepName): void => (name === 'agenda' && !isCopy(name) ? agenda.add() : setOpen(name))
  const maySkip = steps.every(({ name, isDone }) => isDone || !unseen.some((one) => one === name))
  const Open = open && panels[open]
  const onClose = (): void => {
    if (open && open !== 'agenda') keep([...new Set([...seen, open])])
    setOpen(null)
  }
  const form =
    open === 'rules' ? (
      <RulesPanel state={state} onClose={() => setOpen(null)} onStored={onClose} />
    ) : Open ? (
      <Open state={state} onClose={onClose} />
    ) : (
      agenda.form
    )
  if (form) {
    const main = ofPanel ?? { label: t('done'), onPress: onClose, disabled: true }
    return {
      view: <MainContext.Provider value={setMain}>{form}</MainContext.Provider>,
      main,
      mayInvite: false,
    }
  }
  const view = (
    <section class="prepare" aria-labelledby="prepare-title">
      <div class="prepare-head">
        <h2 id="prepare-title">{next ? t('title') : t('title.ready')}</h2>
        {next && maySkip && (
          <button type="button" class="link" onClick={() => keep(steps.map(({ name }) => name))}>
            {t('skip')}
          </button>
        )}
      </div>
      <ol class="prepare-steps">
        {steps.map(({ name, isDone, says }, at) => (
          <li key={name} aria-current={name === next?.name ? 'step' : undefined}>
            <button
              type="button"
              id={`step-${name}`}

              onClick={() => begin(name)}
            >
              <span class={isDone ? 'stand done' : 'stand'} aria-hidden="true">
                {isDone ? <Check /> : at + 1}
              </span>
              <strong>{t(name)}</strong>
              <bdi class="hint">{says}</bdi>
              {isDone && <span class="hidden">{t('step.done')}</span>}
            </button>
          </li>
        ))}
      </ol>
      {assembly?.rules.secretVotes && <PlainHttp />}
      {assembly && <Untimely rules={assembly.rules} />}
      {aboveAgenda}
      <div class="prepare-head">
        <h3>{t('agenda')}</h3>
        {agenda.addButton}
      </div>
      {agenda.table}
      <p class="prepare-guides">
        <GuideLinks />
        <HelpLink to="chair/prepare" />
      </p>
    </section>
  )
  return {
    view,
    main: next
      ? { label: t(isCopy(next.name) ? 'step.copy' : `step.${next.name}`), onPress: () => begin(next.name) }
      : null,
    mayInvite: steps.every(({ name, isDone }) => isDone || !['rules', 'shares', 'agenda'].includes(name)),
  }
}
