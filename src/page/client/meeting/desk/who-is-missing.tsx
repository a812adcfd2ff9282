import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { t } from '../../forms/terms/texts.ts'
import { steadyNow } from '../../kit/clock.ts'
import { useMedia } from '../../kit/media.ts'
import type { MissingPerson } from '../../live/assembly/protocol.ts'
import { useTools } from '../../live/hooks.ts'
import type { Poll } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { maySwitch, SwitchToHand } from './by-hand.tsx'
import { fewNames, missingNow } from './missing.ts'
import { isAway, PersonLabel } from './person-label.tsx'

/** No frame says that a connection is lost, so the desk asks again and again. */
const askEveryMs = 2000
/** It asks sooner for a list that the count has outdated, but well within the limit of commands. */
const soonestMs = 400

type Props = { state: State; poll: Poll; left: number }

/** `left` is the number of votes that the count still lacks, without those of the hall. */
export function WhoIsMissing({ state, poll, left }: Props): JSX.Element | null {
  const { client } = useTools()
  const told = state.missing?.poll === poll.id ? state.missing : null
  const current = told && missingNow(told, left)
  const askedAt = useRef(-Infinity)
  const [asked, setAsked] = useState(0)
  // A phone has room only for the names, until the chair asks for more.
  const [isUnfolded, unfold] = useState(false)
  const isFolded = useMedia('(max-width: 30rem)') && !isUnfolded
  const gap = current ? askEveryMs : soonestMs
  useEffect(() => {
    const ask = (): void => {
      askedAt.current = steadyNow()
      client.askMissing()
      setAsked(asked + 1)
    }
    const timer = setTimeout(ask, Math.max(0, askedAt.current + gap - steadyNow()))
    return () => clearTimeout(timer)
  }, [asked, gap])
  const missing = current ?? told
  if (!missing || missing.count === 0 || left === 0) return null
  // An outdated list keeps its room, so that the ballot below it does not jump.
  const style = current ? {} : { visibility: 'hidden' }
  const { count, people } = missing.persons
  const rowsOf = (some: MissingPerson[]): JSX.Element[] =>
    some.map((one, row) => (
      <li key={one.id}>
        <PersonLabel state={state} person={one} />
        {!isFolded && <SwitchToHand state={state} poll={poll} person={one} row={row} />}
      </li>
    ))
  return (
    <div class={isFolded ? 'desk-missing folded' : 'desk-missing'} style={style}>
      {people.some((one) => isAway(state, one)) && (
        <p class="desk-warning">
          {t('asleep.call')} {t('voting.waitsForLost')}
        </p>
      )}
      <b>{t('voting.missing')}</b>
      <ul>{rowsOf(people.slice(0, fewNames))}</ul>
      {count > fewNames && (
        <details>
          <summary>{t('voting.others', { n: count - fewNames })}</summary>
          <ul>
            {rowsOf(people.slice(fewNames))}
            {count > people.length && <li>{t('voting.others', { n: count - people.length })}</li>}
          </ul>
        </details>
      )}
      {isFolded && people.some((person) => maySwitch({ state, poll, person })) && (
        <button type="button" class="link" onClick={() => unfold(true)}>
          {t('byHand')}…
        </button>
      )}
    </div>
  )
}
