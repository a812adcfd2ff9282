import type { JSX } from 'preact'
import { isOrganiser } from '../../../../secretariat/organiser-id.ts'
import type { Mandate } from '../../live/assembly/protocol.ts'
import type { State } from '../../live/state.ts'
import { Link } from '../../ballot/step.tsx'
import { useGive } from '../../live/send.ts'
import { givenBy, proxiesOf } from './proxies.tsx'
import { s } from './sheet-texts.ts'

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
      {state.isGuest && !(state.you && isOrganiser(state.you.id)) && <p>{s('youAreGuest')}</p>}
      {state.isVoteless && <p>{s('youAreVoteless')}</p>}
      {counting.length > 0 && (
        <p dir="auto">
          {s(state.isGuest || state.isVoteless ? 'proxy.holdsOnly' : 'proxy.holds', {
            names: s.list(counting),
          })}
        </p>
      )}
      {resting.length > 0 && (
        <p dir="auto">{s('proxy.rests', { names: s.list(resting), n: resting.length })}</p>
      )}
      {state.meeting?.state === 'pending' &&
        proxiesOf(state).map(({ principal, principalName: name }) => (
          <p key={principal} dir="auto">
            <Link onPress={() => give({ type: 'decline', principal })?.()}>
              {s('proxy.decline', { name })}
            </Link>
          </p>
        ))}
      {given && (
        <p dir="auto">
          {s(stateKey(given), {
            name: given.holderName,
          })}{' '}
          <Link onPress={() => give({ type: 'delegate', holder: null })?.()}>{s('proxy.takeBack')}</Link>
        </p>
      )}
    </>
  )
}
