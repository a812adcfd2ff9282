import type { JSX } from 'preact'
import { isByHand } from '../../../../meeting/voting/parts.ts'
import { isTimeUp } from '../../ballot/time-up.ts'
import { t } from '../../forms/terms/texts.ts'
import type { MissingPerson } from '../../live/assembly/protocol.ts'
import type { Poll } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { countIn } from '../hall/duties.ts'
import { hasCall } from './call.ts'
import { GiveButton } from './buttons.tsx'
import { useIsJustShown } from './just-shown.ts'

type VoteProps = { state: State; poll: Poll }

const takesHands = ({ state, poll }: VoteProps): boolean =>
  isByHand(poll) && !poll.hall?.isConfirmed && !isTimeUp(state)

type PersonProps = VoteProps & { person: MissingPerson }

/** The switch lasts, so it would take every later ballot from a member who is on the call. */
export const maySwitch = ({ state, poll, person }: PersonProps): boolean =>
  takesHands({ state, poll }) &&
  person.id !== state.you?.id &&
  (!hasCall(state) || person.isCheckedIn === true)

/** Switches whoever casts a missing vote, its member or their proxy, to a hand. */
export function SwitchToHand({ row, ...props }: PersonProps & { row: number }): JSX.Element | null {
  const { state, poll, person } = props
  // Rows move up as votes arrive, so a press may be meant for whoever had this one.
  const hasMoved = useIsJustShown(row)
  if (!maySwitch(props)) return null
  return (
    <GiveButton
      state={state}
      command={{ type: 'byhand', poll: poll.id, user: person.id }}
      says={t('byHand')}
      label={`${t('byHand')}: ${person.name}`}
      look="link"
      isHeld={hasMoved}
    />
  )
}

/** Those who were switched in this vote, for as long as that can be undone. */
export function SwitchedToHand({ state, poll }: VoteProps): JSX.Element | null {
  const switched = countIn(state)?.switched
  if (!switched || !takesHands({ state, poll })) return null
  return (
    <ul class="desk-missing">
      {switched.map(({ member: user, name, proxies }) => (
        <li key={user}>
          <span dir="auto">
            {t(proxies.length > 0 ? 'byHand.withProxies' : 'byHand.done', { name, names: t.list(proxies) })}
          </span>
          <GiveButton
            state={state}
            command={{ type: 'byhand', poll: poll.id, user, undo: true }}
            says={t('byHand.undo')}
            label={`${t('byHand.undo')}: ${name}`}
            look="link"
          />
        </li>
      ))}
    </ul>
  )
}
