import { barredByName } from '../../../../secretariat/group-data.ts'
import { onlySentences } from '../../ballot/terms.ts'
import { untilEnded } from '../../forms/terms/terms.ts'
import { t } from '../../forms/terms/texts.ts'
import { nameIn } from '../../live/assembly/names.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { hasCall } from './call.ts'
import { fewNamesOf } from './missing.ts'
import { rolesIn } from '../../../../meeting/parts/office/data.ts'

/** How those without a phone vote beside the others. */
function wayInHall({ hall }: State, { mode, hallTotals }: Draft): string {
  if (!hall.hall?.onPaper) return 'none'
  if (mode === 'secret') return 'paper'
  return hallTotals === false ? 'names' : 'hands'
}

export const shutsOutCall = (state: State, { manner }: Draft): boolean => manner === 'paper' && hasCall(state)

/** How a question is voted on, for how long, and by whom. An election also has its seats and the roles that it gives. */
export function termsSentence(state: State, terms: Draft): string {
  const { mode = 'named', manner, minutes, barredGroup, class: only, election } = terms
  const way = t('terms.way', {
    way: manner ?? mode,
    hall: manner ? 'all' : wayInHall(state, terms),
    minutes: manner || minutes >= untilEnded ? 0 : minutes,
  })
  const barred = [
    ...(barredGroup ? [barredGroup.name] : []),
    ...barredByName(terms).map((id) => nameIn(state, id)),
  ]
  const voters = [
    ...onlySentences(only && { class: only }),
    ...(barred.length > 0 ? [t('terms.barred', { names: fewNamesOf(barred, barred.length) })] : []),
  ]
  const isForAll = voters.length === 0 && !shutsOutCall(state, terms)
  const roles = rolesIn(terms.office).map((role) => t(`office.${role}`))
  return [
    ...(election ? [t('terms.seats', { n: election.seats })] : []),
    way,
    ...(isForAll ? [t('terms.all')] : voters),
    ...(roles.length > 0 ? [t('terms.office', { roles: t.list(roles) })] : []),
  ].join(' ')
}
