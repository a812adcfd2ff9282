import { isClerk } from '../../../../secretariat/organiser-id.ts'
import type { State } from '../../live/state.ts'
import { quorumWords } from '../rules/rules-words.ts'
import { t } from '../rules/texts.ts'

export type StepName = 'rules' | 'shares' | 'agenda' | 'details' | 'roles' | 'proxies'

/** A step of the checklist. `says` is how it stands, in a few words. */
export type Step = { name: StepName; isDone: boolean; says: string }

/** `seen`: the steps that this chair has looked at, or skipped. What a meeting was made with waits until somebody has looked at it. */
export function stepsOf(state: State, seen: readonly StepName[]): Step[] {
  const { assembly, agenda, details, offices, mandates, you } = state
  const { rules, shares } = assembly ?? {}
  const items = agenda.filter(({ label, parent }) => label !== '' && parent === null).length
  const clerk = you && isClerk(you.id) ? you : null
  const secretary = offices.find(({ role }) => role === 'secretary') ?? clerk
  const association = details.association || rules?.association || details.place
  const isForbidden = rules?.mandates.allowed === false
  const step = (name: StepName, isSettled: boolean, says: string): Step => ({
    ...{ name, says },
    isDone: isSettled || seen.includes(name),
  })
  const { unseen = [] } = details
  const first = step('rules', !unseen.includes('rules'), rules ? quorumWords(rules) : '')
  return [
    first,
    ...(shares
      ? [
          step(
            'shares',
            shares.entitled !== String(assembly?.entitled),
            t('step.inAll', { shares: t.number(shares.entitled) }),
          ),
        ]
      : []),
    step('agenda', items > 0 && !unseen.includes('agenda'), t('step.items', { n: items })),
    step('details', association !== '', association || t('step.forMinutes')),
    step('roles', offices.length > 0 || clerk !== null, secretary?.name ?? t('step.noSecretary')),
    step(
      'proxies',
      (isForbidden && first.isDone) || mandates.length > 0,
      isForbidden ? t('step.forbidden') : t('proxies.given', { n: mandates.length }),
    ),
  ]
}
