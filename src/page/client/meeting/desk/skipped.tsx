import type { JSX } from 'preact'
import { hasUnmarked, useSecretChanges } from '../../ballot/secret.ts'
import { Tick } from '../../forms/choice-fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import type { MissingPerson, SilentPeople } from '../../live/assembly/protocol.ts'
import { isAsked, type State } from '../../live/state.ts'
import { isAway, PersonLabel } from './person-label.tsx'
import type { Skips } from './actions.ts'

/** Only this browser knows whether its secret ballot is cast. */
function lacksOwnVote(state: State): boolean {
  const { poll, votes } = state
  if (poll?.phase !== 'urn') return !poll?.phase && isAsked(state)
  return votes?.poll === poll.id && votes.votes.some((vote) => hasUnmarked(poll.id, vote.for))
}

type Props = Readonly<{
  state: State
  persons: Skips | null
  gone: readonly number[]
  onChange: (gone: readonly number[]) => void
}>

/** Somebody who counts for the quorum may have no vote that is missing. */
function silentFirst(missing: readonly MissingPerson[], silent: SilentPeople | undefined): MissingPerson[] {
  const others = new Map(missing.map((one) => [one.id, one]))
  const first = (silent?.people ?? []).map((one): MissingPerson => {
    const known = others.get(one.id)
    others.delete(one.id)
    return { connection: 'here', ...one, ...known, mayHaveGone: true }
  })
  return [...first, ...others.values()]
}

/** Names those without whom the chair is about to go on, and asks which of the absent have gone. */
export function Skipped({ state, persons, gone, onChange }: Props): JSX.Element {
  useSecretChanges()
  const { count = 0, people: missing = [], silent } = persons ?? {}
  const isSilent = new Set(silent?.people.map(({ id }) => id))
  const people = silentFirst(missing, silent)
  const isOwnMissing = lacksOwnVote(state)
  const listed = people.filter(({ id }) => !isOwnMissing || id !== state.you?.id)
  const hasLatecomers = state.assembly?.rules.latecomersVote
  return (
    <>
      {isOwnMissing && <b>{t('ask.ownVote')}</b>}
      {people.some((one) => isAway(state, one)) && <p>{t('asleep.call')}</p>}
      {silent && <p class="desk-stake">{t('silent.stake', { stake: silent.stake })}</p>}
      {listed.length > 0 && (
        // oxlint-disable-next-line jsx-a11y/no-noninteractive-tabindex -- what scrolls must be reached by keyboard
        <ul class="desk-skipped" aria-label={t('voting.missing')} tabIndex={0}>
          {listed.map((one) => (
            <li key={one.id}>
              <PersonLabel
                state={state}
                person={one}
                note={silent && isSilent.has(one.id) ? t('silent.note', { stake: silent.stake }) : undefined}
              />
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
          {count > missing.length && <li>{t('voting.others', { n: count - missing.length })}</li>}
        </ul>
      )}
      {!silent && people.some(({ mayHaveGone }) => mayHaveGone) && (
        <p class="hint">{t(hasLatecomers ? 'asleep.later' : 'asleep.askedAgain')}</p>
      )}
    </>
  )
}
