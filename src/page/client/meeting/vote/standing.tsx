import type { ComponentChildren, JSX } from 'preact'
import { Check } from '../../kit/icons.tsx'
import type { Poll } from '../protocol.ts'
import { sumOf } from '../results.ts'
import type { State } from '../state.ts'
import { Gauge } from './gauge.tsx'
import { answersOf } from './terms.ts'
import { t } from './texts.ts'

type StandingProps = { sign?: 'tick' | 'wait'; word: string; children?: ComponentChildren }

/** Where the user's vote stands while there is nothing to mark. Only a stored vote has the tick. */
export const Standing = ({ sign, word, children }: StandingProps): JSX.Element => (
  <div class="step-middle">
    {sign && <span class={`cast-${sign}`}>{sign === 'tick' && <Check />}</span>}
    <p class="cast-word" role="status">
      {word}
    </p>
    {children}
  </div>
)

/** How many have voted, and how if that is shown live; or how many have their ballot paper. */
export function SoFar({ state, poll }: { state: State; poll: Poll }): JSX.Element {
  const { tally } = poll
  const isPapers = poll.phase === 'papers'
  const n = isPapers ? (poll.papers ?? 0) : (poll.cast ?? sumOf(poll.tally ?? []))
  const of = Math.max(n, poll.electors ?? (state.here || state.people.size))
  return (
    <p class="so-far hint">
      <Gauge value={n} of={of} />
      <span>{t(isPapers ? 'soFar.papers' : 'soFar.voted', { n, of })}</span>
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

/** Why the user has no vote on this question, and what becomes of their proxies. */
export function NoVote({
  state: { you, mandates, votes },
  poll,
}: {
  state: State
  poll: Poll
}): JSX.Element | null {
  if (votes?.poll !== poll.id) return null
  const isBarred = you !== null && (poll.barred ?? []).includes(you.id)
  const n = mandates.filter(({ holder, counts }) => holder === you?.id && counts).length
  return (
    <Standing word={t('none.title')}>
      <p>
        {t(isBarred ? 'none.barred' : 'none.notListed')} {isBarred && n > 0 && t('none.proxies', { n })}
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
