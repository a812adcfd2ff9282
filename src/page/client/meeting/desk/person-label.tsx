import type { JSX } from 'preact'
import { t } from '../../forms/terms/texts.ts'
import type { MissingPerson } from '../../live/assembly/protocol.ts'
import type { State } from '../../live/state.ts'

const reasonOf = (
  { asleep }: State,
  { id, connection }: MissingPerson,
): MissingPerson['connection'] | 'hidden' =>
  connection === 'here' && asleep?.people.some((one) => one.id === id) ? 'hidden' : connection

/** Whether a person would see their ballot if they opened their page. */
export const isAway = (state: State, person: MissingPerson): boolean =>
  ['lost', 'hidden'].includes(reasonOf(state, person))

type Props = { state: State; person: MissingPerson; note?: string | undefined }

/** A person whose vote is missing, with all that the desk knows of why, or else with a `note`. */
export function PersonLabel({ state, person, note }: Props): JSX.Element {
  const { id, name, isCheckedIn, proxies } = person
  const { call, place } = state.details
  const reason = reasonOf(state, person)
  const whereabouts = [
    ...(isCheckedIn && reason !== 'booth'
      ? [t('voting.checkedIn', { isOnline: String(call !== '' && place === '') })]
      : []),
    ...(reason === 'here' ? [] : [t(`voting.${reason}`)]),
  ]
  const notes = [...(note ? [note] : whereabouts), ...(proxies ? [t('voting.proxies', { n: proxies })] : [])]
  return (
    <span>
      <bdi>{id === state.you?.id ? t('voting.you') : name}</bdi>
      {notes.length > 0 && <span class="hint"> · {notes.join(', ')}</span>}
    </span>
  )
}
