import type { JSX } from 'preact'
import { hasUnmarked, useSecretChanges } from '../../ballot/secret.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { MissingPersons } from '../../live/assembly/protocol.ts'
import { isAsked, type State } from '../../live/state.ts'
import { isAway, PersonLabel } from './person-label.tsx'

/** Only this browser knows whether its secret ballot is cast. */
function lacksOwnVote(state: State): boolean {
  const { poll, votes } = state
  if (poll?.phase !== 'urn') return !poll?.phase && isAsked(state)
  return votes?.poll === poll.id && votes.votes.some((vote) => hasUnmarked(poll.id, vote.for))
}

type Props = Readonly<{
  state: State
  persons: MissingPersons
  gone: readonly number[]
  onChange: (gone: readonly number[]) => void
}>

/** Names those without whom the chair is about to go on, and asks which of the absent have gone. */
export function Skipped({ state, persons: { count, people }, gone, onChange }: Props): JSX.Element {
  useSecretChanges()
  const isOwnMissing = lacksOwnVote(state)
  const listed = people.filter(({ id }) => !isOwnMissing || id !== state.you?.id)
  const hasLatecomers = state.assembly?.rules.latecomersVote
  return (
    <>
      {isOwnMissing && <b>{t('ask.ownVote')}</b>}
      {people.some((one) => isAway(state, one)) && <p>{t('asleep.call')}</p>}
      {listed.length > 0 && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reached by keyboard
        <ul class="desk-skipped" aria-label={t('voting.missing')} tabIndex={0}>
          {listed.map((one) => (
            <li key={one.id}>
              <PersonLabel state={state} person={one} />
              {one.mayHaveGone && (
                <Tick
                  value={gone.includes(one.id)}
                  onChange={(isOn) => onChange(isOn ? [...gone, one.id] : gone.filter((id) => id !== one.id))}
                  label={
                    <span>
                      {t('asleep.gone')}
                      <span class="hidden">: {one.name}</span>
                    </span>
                  }
                />
              )}
            </li>
          ))}
          {count > people.length && <li>{t('voting.others', { n: count - people.length })}</li>}
        </ul>
      )}
      {people.some(({ mayHaveGone }) => mayHaveGone) && (
        <p class="hint">{t(hasLatecomers ? 'asleep.later' : 'asleep.askedAgain')}</p>
      )}
    </>
  )
}
