import type { JSX } from 'preact'
import { isByHand } from '../../../meeting/voting/parts.ts'
import type { Poll } from '../live/protocol.ts'
import { sumOf } from '../live/results.ts'
import type { State } from '../live/state.ts'
import { Gauge } from './gauge.tsx'
import { answersOf, onlySentences } from './terms.ts'
import { t } from './texts.ts'
import { useGive } from '../live/send.ts'
import { MainButton, Standing } from './step.tsx'
import { Bloc } from './paper.tsx'

/** How many have voted, and how if that is shown live; or how many have their ballot paper. */
export function SoFar({ state, poll }: { state: State; poll: Poll }): JSX.Element | null {
  const { tally, hall, expected = 0 } = poll
  if (poll.manner) return null
  const isPapers = poll.phase === 'papers'
  const n = isPapers ? (poll.papers ?? 0) : (poll.cast ?? sumOf(poll.tally ?? []))
  const of = Math.max(
    n,
    (poll.electors ?? (state.here || state.people.size)) + expected - (isPapers ? (hall?.voters ?? 0) : 0),
  )
  return (
    <p class="so-far hint">
      <Gauge value={n} of={of} />
      <span>{t(isPapers ? 'soFar.papers' : 'soFar.voted', { n, of })}</span>
      {hall && !hall.isConfirmed && <span>{t('soFar.hall', { n: hall.voters })}</span>}
      {tally && !poll.election && n > 0 && (
        <span dir="auto">
          {answersOf(poll)
            .map((answer, index) => `${answer} ${t.number(tally[index] ?? 0)}`)
            .join(' · ')}
        </span>
      )}
    </p>
  )
}

/** Whose votes the user casts in the hall. */
export function OnPaper({ state: { votes } }: { state: State }): JSX.Element | null {
  const names = (votes?.votes ?? []).flatMap(({ state, name }) => (state === 'hall' ? [name] : []))
  return names.length === 0 ? null : <p class="hint">{t('hall.for', { names: t.list(names) })}</p>
}

/** Why the user casts no vote on this device, and what becomes of their proxies. */
export function NoVote({ state, poll }: { state: State; poll: Poll }): JSX.Element | null {
  const { you, mandates, votes, isGuest } = state
  const give = useGive(state)
  if (votes?.poll !== poll.id) return null
  if (votes.votes.length > 0)
    return (
      <Standing word={t(`hall.${poll.manner ?? (isByHand(poll) ? 'hands' : 'paper')}`)}>
        <Bloc terms={poll} />
        {poll.manner === 'assent' ? (
          <MainButton
            look="other"
            label={t('hall.object')}
            onPress={give({ type: 'object', poll: poll.id })}
          />
        ) : (
          <>
            {votes.votes.some((vote) => vote.for !== you?.id) && <OnPaper state={state} />}
            {poll.manner && !state.hall.checkin?.way && <p class="hint">{t('hall.away')}</p>}
          </>
        )}
      </Standing>
    )
  const { replacedBy } = state
  const isBarred = you !== null && (poll.barred ?? []).includes(you.id)
  const n = mandates.filter(({ holder, counts }) => holder === you?.id && counts).length
  const { class: only, presiding } = poll.census ?? {}
  const [reason] =
    isBarred || isGuest || state.isVoteless
      ? []
      : onlySentences(presiding && presiding.member === you?.id ? { presiding } : only && { class: only })
  return (
    <Standing word={t('none.title')}>
      <p>
        {(replacedBy && t('replacedBy', { name: replacedBy })) ??
          reason ??
          t(
            isBarred
              ? 'none.barred'
              : isGuest
                ? 'none.guest'
                : state.isVoteless
                  ? 'none.voteless'
                  : 'none.notListed',
          )}{' '}
        {isBarred && n > 0 && t('none.proxies', { n })}
      </p>
    </Standing>
  )
}

/** The proxies that the user holds and cannot cast, because the question concerns those who gave them. */
export function BarredProxies({
  state: { you, mandates },
  poll,
}: {
  state: State
  poll: Poll
}): JSX.Element | null {
  const { barred = [] } = poll
  const names = mandates.flatMap(({ holder, principal, principalName, counts }) =>
    holder === you?.id && counts && barred.includes(principal) && !barred.includes(holder)
      ? [principalName]
      : [],
  )
  return names.length === 0 ? null : <p class="hint">{t('none.principals', { names: t.list(names) })}</p>
}
