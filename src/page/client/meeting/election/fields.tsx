import type { JSX } from 'preact'
import { maxNames } from '../../../../meeting/election/marks.ts'
import { isByPairs, isRanked } from '../../../../meeting/election/ranks.ts'
import { Select } from '../assembly/select.tsx'
import type { Election } from '../assembly/protocol.ts'
import { excess } from '../prepared.ts'
import type { Fault } from '../prepared.ts'
import type { Draft } from '../protocol.ts'
import type { State } from '../state.ts'
import { byLastName, isDrawn, shuffled } from './names.ts'
import { words } from './words.ts'

type NamesProps = { state: State; draft: Draft; fault: Fault | null; onChange: (draft: Draft) => void }

/** The field for the candidates, one name per line. */
export function NamesField({ state, draft, fault, onChange }: NamesProps): JSX.Element {
  const hasDrawnOrder = isDrawn(state.assembly?.rules)
  const names = draft.answers.filter((name) => name.trim() !== '')
  const isWrong = fault?.type === 'answers' || fault?.type === 'equal'
  const tooLong = names.find((name) => excess(name, state.limits.answer) > 0)
  return (
    <div class="field">
      <label for="poll-form-names">{words.names}</label>
      <textarea
        id="poll-form-names"
        rows={Math.min(12, Math.max(4, draft.answers.length + 1))}
        value={draft.answers.join('\n')}
        aria-invalid={isWrong || tooLong !== undefined}
        aria-describedby="poll-form-names-fault"
        onInput={({ currentTarget }) => onChange({ ...draft, answers: currentTarget.value.split('\n') })}
        onBlur={() => !hasDrawnOrder && onChange({ ...draft, answers: names.toSorted(byLastName) })}
      />
      <p id="poll-form-names-fault" class="fault" role="status">
        {fault?.type === 'answers' && words.faults.names(maxNames)}
        {fault?.type === 'equal' && words.faults.equal}
        {tooLong !== undefined && words.faults.long(state.limits.answer)}
      </p>
      {hasDrawnOrder ? (
        <button type="button" onClick={() => onChange({ ...draft, answers: shuffled(names) })}>
          {words.drawOrder}
        </button>
      ) : (
        <p class="hint">{words.sorted}</p>
      )}
    </div>
  )
}

/** A ranked count takes no majority. */
export const withMethod = (draft: Draft, method: Election['method'], seats: number): Draft => ({
  ...draft,
  election: { method, seats },
  ...(isRanked(method) && { majority: null }),
})

type FieldsProps = { id: string; draft: Draft; onChange: (draft: Draft) => void }

/** The fields for an election's seats and method. `id` is the prefix of their ids. */
export function ElectionFields({ id, draft, onChange }: FieldsProps): JSX.Element | null {
  const { election, mode } = draft
  if (!election) return null
  const { method, seats } = election
  return (
    <>
      <div class="field">
        <label for={`${id}-seats`}>{words.seats}</label>
        <input
          id={`${id}-seats`}
          class="short"
          type="number"
          min={1}
          max={maxNames}
          value={seats}
          onInput={({ currentTarget }) => {
            const wanted = Math.min(maxNames, Math.max(1, Math.trunc(currentTarget.valueAsNumber) || 1))
            // One mark per paper could fill only one seat.
            const possible = method === 'single' && wanted > 1 ? 'limited' : method
            onChange({ ...draft, election: { ...election, method: possible, seats: wanted } })
          }}
        />
      </div>
      <Select
        id={`${id}-method`}
        label={words.method}
        chosen={method}
        options={Object.entries(words.methods).filter(([one]) => one !== 'single' || seats === 1)}
        onChoose={(chosen) => onChange(withMethod(draft, chosen as Election['method'], seats))}
      />
      {isRanked(method) && <p class="hint">{words.ranked.about[method]}</p>}
      {isByPairs(method) && (
        <Select
          id={`${id}-unranked`}
          label={words.ranked.unranked}
          chosen={election.unranked ?? 'last'}
          options={Object.entries(words.ranked.unrankedIs)}
          onChoose={(chosen) =>
            onChange({ ...draft, election: { ...election, unranked: chosen as 'last' | 'no-opinion' } })
          }
        />
      )}
      {mode === 'secret' && method !== 'single' && <p class="hint">{words.pattern}</p>}
    </>
  )
}
