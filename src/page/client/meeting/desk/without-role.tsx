import type { JSX } from 'preact'
import { type ElectedOffice, rolesIn } from '../../../../meeting/parts/office/data.ts'
import { t } from '../../forms/terms/texts.ts'
import type { State } from '../../live/state.ts'
import { itemWith } from './order.ts'
import type { Candidate } from '../../../../meeting/parts/agenda/data.ts'

type WithoutRoleProps = {
  state: State
  item: number
  office: ElectedOffice | undefined
  elected: readonly { name: string; accepts?: boolean | undefined }[]
}

/** Names the winners who got no role: their name is not exactly one person's, or they had accepted before this vote. */
export function WithoutRole({ state, item, office, elected }: WithoutRoleProps): JSX.Element | null {
  if (office && elected.some(({ accepts }) => accepts === undefined))
    return <p class="hint">{t('roleAhead')}</p>
  const lacksRole = ({ user, name }: Candidate): boolean =>
    rolesIn(office).some(
      (role) => !state.offices.some((one) => one.role === role && (one.user === user || one.name === name)),
    )
  const names = (itemWith(state.agenda, item)?.candidates ?? [])
    .filter((one) => one.accepts && elected.some(({ name }) => name === one.name) && lacksRole(one))
    .map(({ name }) => name)
  return names.length > 0 ? <p class="fault">{t('withoutRole', { names: t.list(names) })}</p> : null
}
