import type { JSX } from 'preact'
import { isOrganiser } from '../../../../secretariat/organiser-id.ts'
import type { Mandate } from '../../live/assembly/protocol.ts'
import type { State } from '../../live/state.ts'
import { Link } from '../../ballot/step.tsx'
import { useGive } from '../../live/send.ts'
import { t } from '../../proceedings/texts.ts'

/** The proxies that the user holds. */
export const proxiesOf = ({ mandates, you }: State): Mandate[] =>
  mandates.filter(({ holder, isResting }) => holder === you?.id && !isResting)

export const givenBy = ({ mandates, you }: State): Mandate | undefined =>
  mandates.find(({ principal }) => principal === you?.id)

/** A proxy cannot be passed on, so its holder gives none. A new one replaces the one that was given. */
export function canChooseProxy(state: State): boolean {
  const { assembly, meeting } = state
  if (!assembly || state.isGuest || state.isVoteless || proxiesOf(state).length > 0) return false
  const { allowed, until } = assembly.rules.mandates
  return (
    allowed &&
    (meeting?.state === 'pending' || meeting?.state === 'open') &&
    (until === 'end' || assembly.forecast)
  )
}

export const canGiveProxy = (state: State): boolean => canChooseProxy(state) && !givenBy(state)

function stateKey({
  isResting,
  isVoid,
  toChair,
}: Mandate): `proxy.${'paused' | 'void' | 'withChair' | 'given'}` {
  if (isResting) return 'proxy.paused'
  if (isVoid) return 'proxy.void'
  return toChair ? 'proxy.withChair' : 'proxy.given'
}

/** For whom the user votes, if at all, and who votes for them. */
export function Proxies({ state }: { state: State }): JSX.Element {
  const give = useGive(state)
  const given = givenBy(state)
  const namesOf = (isCounting: boolean): string[] =>
    proxiesOf(state).flatMap(({ principalName, counts, isVoid }) =>
      counts === isCounting && !isVoid ? [principalName] : [],
    )
  const [counting, resting] = [namesOf(true), namesOf(false)]
  return (
    <>
      {state.isGuest && !(state.you && isOrganiser(state.you.id)) && <p>{t('youAreGuest')}</p>}
      {state.isVoteless && <p>{t('youAreVoteless')}</p>}
      {counting.length > 0 && (
        <p dir="auto">
          {t(state.isGuest || state.isVoteless ? 'proxy.holdsOnly' : 'proxy.holds', {
            names: t.list(counting),
          })}
        </p>
      )}
      {resting.length > 0 && (
        <p dir="auto">{t('proxy.rests', { names: t.list(resting), n: resting.length })}</p>
      )}
      {state.meeting?.state === 'pending' &&
        proxiesOf(state).map(({ principal, principalName: name }) => (
          <p key={principal} dir="auto">
            <Link onPress={() => give({ type: 'decline', principal })?.()}>
              {t('proxy.decline', { name })}
            </Link>
          </p>
        ))}
      {given && (
        <p dir="auto">
          {t(stateKey(given), {
            name: given.holderName,
          })}{' '}
          <Link onPress={() => give({ type: 'delegate', holder: null })?.()}>{t('proxy.takeBack')}</Link>
        </p>
      )}
    </>
  )
}
