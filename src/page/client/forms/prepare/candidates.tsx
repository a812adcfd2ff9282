import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import type { Candidate } from '../../../../meeting/parts/agenda/data.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import type { Item } from '../../live/assembly/items.ts'
import { useTools } from '../../live/hooks.ts'
import type { Command } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'
import { BoxAhead } from '../box-ahead.tsx'
import { Chip } from './chip.tsx'
import { Tick } from '../choice-fields.tsx'
import { MemberPicker } from '../member-picker.tsx'
import { t } from '../rules/texts.ts'
import { Backers } from './backers.tsx'
import { nameIn } from '../../live/assembly/names.ts'

/** Somebody is added, or accepts; or `leaves`. */
export type Candidacy = Candidate & { leaves?: true }

export function commandOf(item: number, { user, name, stands, leaves }: Candidacy): Command {
  const person = user === null ? { name } : { user }
  return stands || leaves
    ? { type: 'stand', item, accept: !leaves, ...person }
    : { type: 'nominate', item, ...person }
}

const isSame = (one: Candidate, other: Candidate): boolean =>
  one.user === other.user && (one.user !== null || one.name === other.name)

/** A form's unsaved changes with one more. A draft reaches the disk, so it has members only by their ids. */
export const withCandidacy = (changes: readonly Candidacy[], change: Candidacy): Candidacy[] => [
  ...changes.filter((other) => !isSame(change, other)),
  change.user === null ? change : { ...change, name: '' },
]

export function candidatesAfter(
  state: State,
  known: readonly Candidate[],
  changes: readonly Candidacy[],
): Candidate[] {
  const nameOf = (user: number): string => known.find((one) => one.user === user)?.name ?? nameIn(state, user)
  return [
    ...known.filter((one) => !changes.some((change) => isSame(one, change))),
    ...changes
      .filter(({ leaves }) => !leaves)
      .map((one) => (one.user === null ? one : { ...one, name: nameOf(one.user) })),
  ]
}

type ListProps = {
  state: State
  candidates: readonly Candidate[]
  onChange: (change: Candidacy) => void
  /** Whether the chair can also nominate somebody who then has to accept. */
  canNominate?: boolean
  /** Set in a form, which a name that is only typed would otherwise leave unnoticed. */
  mustPick?: boolean
}

export function CandidateList({
  state,
  candidates,
  onChange,
  canNominate,
  mustPick = false,
}: ListProps): JSX.Element {
  const [isAsked, setAsked] = useState(false)
  const [leaving, setLeaving] = useState<Candidate | null>(null)
  const remove = (one: Candidate): void => onChange({ ...one, leaves: true })
  const isMinuted = (one: Candidate): boolean =>
    state.meeting?.state === 'open' && state.agenda.some((item) => item.candidates.includes(one))
  return (
    <div class="candidates-desk" role="group" aria-label={t('candidates')}>
      <ul class="prepare-chips">
        {candidates.map((one) => (
          <li key={`${one.user} ${one.name}`} class={one.stands ? '' : 'waits'}>
            <Chip name={one.name} onRemove={() => (isMinuted(one) ? setLeaving(one) : remove(one))} />
            {!one.stands && (
              <>
                <span class="hint">{t('candidates.silent')}</span>
                <button
                  type="button"
                  aria-label={t('candidates.acceptsName', { name: one.name })}
                  onClick={() => onChange({ ...one, stands: true })}
                >
                  {t('candidates.accepts')}
                </button>
              </>
            )}
          </li>
        ))}
      </ul>
      <MemberPicker
        state={state}
        label={t('candidates.add')}
        mustPick={mustPick}
        but={candidates.map(({ user }) => user)}
        onPick={({ id, name }) => onChange({ user: id, name, stands: !isAsked })}
        onName={(name) => onChange({ user: null, name, stands: !isAsked })}
      />
      {canNominate && <Tick label={t('candidates.ask')} value={isAsked} onChange={setAsked} />}
      {leaving && (
        <AskDialog
          title={t('remove', { name: leaving.name })}
          yes={t(leaving.stands ? 'candidates.withdraws' : 'candidates.declines', { name: leaving.name })}
          no={t('cancel')}
          onYes={() => remove(leaving)}
          onClose={() => setLeaving(null)}
        >
          <p>{t('candidates.minuted')}</p>
          {leaving.stands && <BoxAhead lead="always.candidates" when="changed" />}
        </AskDialog>
      )}
    </div>
  )
}

/** An election's candidates at the desk. It also records the answers of those who cannot give them on their own page. */
export function Candidates({ state, item }: { state: State; item: Item }): JSX.Element {
  const { client } = useTools()
  return (
    <>
      <CandidateList
        state={state}
        candidates={item.candidates}
        canNominate
        onChange={(change) => state.phase.type === 'in' && client.give(commandOf(item.id, change))}
      />
      <Backers key={item.id} state={state} item={item} />
    </>
  )
}
