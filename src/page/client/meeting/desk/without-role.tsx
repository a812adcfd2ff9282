import type { JSX } from 'preact'
import { type ElectedOffice, rolesIn } from '../../../../meeting/parts/office/data.ts'
import { t } from '../../forms/terms/texts.ts'
import type { State } from '../../live/state.ts'
import { itemWith } from './order.ts'

type WithoutRoleProps = {
  state: State
  item: number
  office: ElectedOffice | undefined
  elected: readonly { name: string }[]
}

/** A typed name gets its role only if exactly one person has it. */
export function WithoutRole({ state, item, office, elected }: WithoutRoleProps): JSX.Element | null {
  const lacksRole = (name: string): boolean =>
    rolesIn(office).some((role) => !state.offices.some((one) => one.role === role && one.name === name))
  const names = (itemWith(state.agenda, item)?.candidates ?? [])
    .filter(({ user, accepts }) => user === null && accepts)
    .map(({ name }) => name)
    .filter((name) => elected.some((one) => one.name === name) && lacksRole(name))
  return names.length > 0 ? <p class="fault">{t('withoutRole', { names: t.list(names) })}</p> : null
}
