import type { ComponentChildren, JSX } from 'preact'
import { isOrganiser } from '../../../../secretariat/organiser-id.ts'
import { pagePath } from '../../live/addresses.ts'
import { Logo } from '../../kit/brand.tsx'
import type { Assembly, Waiting } from '../../live/assembly/protocol.ts'
import type { State } from '../../live/state.ts'
import { presenceOf } from '../../proceedings/quorum.tsx'
import { hasEarlierQuorum, needsQuorum } from '../question/index.ts'
import { GiveButton } from './buttons.tsx'
import { t } from '../../forms/terms/texts.ts'

type HeadProps = {
  state: State
  /** Null while attendance is of no interest. */
  assembly: Assembly | null
  connection: ComponentChildren
  isMoreOpen: boolean
  onMore: () => void
  onDoor: () => void
  /** Null unless the column of speakers and talk is put away. */
  onSide: (() => void) | null
}

/** The meeting, its attendance, who is at the door, and the way to all that is seldom needed. */
export function Head({
  state,
  assembly,
  connection,
  isMoreOpen,
  onMore,
  onDoor,
  onSide,
}: HeadProps): JSX.Element {
  const [first] = state.lobby
  return (
    <header class="desk-head">
      <Logo />
      <ToOverview state={state} />
      <h1 dir="auto">{state.meeting?.name}</h1>
      {assembly && <Here assembly={assembly} />}
      {connection}
      <div class="desk-door" aria-live="polite">
        {first && (
          <>
            <button type="button" class="link" onClick={onDoor}>
              {t('door.waiting', { n: state.lobby.length, name: nameAtDoor(first) })}
            </button>
            <Admit state={state} waiting={first} />
          </>
        )}
      </div>
      {onSide && (
        <button type="button" class="slim" onClick={onSide}>
          {t('side')}
        </button>
      )}
      <button type="button" class="slim desk-more" aria-expanded={isMoreOpen} onClick={onMore}>
        {t('more')}
      </button>
    </header>
  )
}

/** An organiser has come from the meeting's overview, in this tab. */
export const ToOverview = ({ state: { you } }: { state: State }): JSX.Element | null =>
  you && isOrganiser(you.id) ? (
    <a class="link" href={pagePath.replace(/\/meeting\/(\d+)\/[^/]+$/, '/organise#meeting/$1')}>
      {t('toOverview')}
    </a>
  ) : null

function Here({ assembly }: { assembly: Assembly }): JSX.Element {
  return (
    <p class="desk-here">
      <span>{presenceOf(assembly)}</span> {needsQuorum(assembly) && <Quorum assembly={assembly} />}
    </p>
  )
}

/** Screen readers hear it when the quorum is reached or lost. */
function Quorum({ assembly }: { assembly: Assembly }): JSX.Element {
  const { needed, quorate, shares } = assembly
  if (hasEarlierQuorum(assembly))
    return (
      <span class="badge plain" role="status">
        {t('quorum.earlier')}
      </span>
    )
  return (
    <span class={quorate ? 'badge' : 'badge no'} role="status">
      {quorate ? t('quorum.there') : t(shares?.quorum ? 'quorum.missed' : 'quorum.short', { needed })}
    </span>
  )
}

function nameAtDoor({ name, proxy, onRoll }: Waiting): string {
  const who = proxy === undefined ? name : t('proxyFor', { proxy, name })
  return onRoll ? who : t('door.noVote', { name: who })
}

const Admit = ({ state, waiting }: { state: State; waiting: Waiting }): JSX.Element => (
  <GiveButton
    state={state}
    command={{ type: 'admit', user: waiting.id }}
    says={t('door.admit')}
    label={t('door.admitOne', { name: nameAtDoor(waiting) })}
  />
)

/** All who wait at the door. The server lists a limited number. */
export function Door({ state }: { state: State }): JSX.Element {
  return (
    <>
      <p class="hint">{t(state.lobby.length > 0 ? 'door.more' : 'door.nobody')}</p>
      <ul class="rows desk-rows">
        {state.lobby.map((waiting) => (
          <li key={waiting.id}>
            <bdi>{nameAtDoor(waiting)}</bdi>
            <Admit state={state} waiting={waiting} />
          </li>
        ))}
      </ul>
    </>
  )
}
