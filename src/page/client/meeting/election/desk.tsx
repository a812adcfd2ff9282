import type { JSX } from 'preact'
import { words as shared } from '../assembly/words.ts'
import type { Ask } from '../desk-view.tsx'
import { useTools } from '../hooks.ts'
import type { Draft, Result } from '../protocol.ts'
import { words } from './words.ts'

type DeskProps = { result: Result; onAsk: (ask: Ask) => void; onPrepare: (draft: Draft) => void }

/** Lets the chair settle an undecided election by a run-off or by drawing lots. */
export function ElectionDesk({ result, onAsk, onPrepare }: DeskProps): JSX.Element | null {
  const { client } = useTools()
  const { answers, election, outcome } = result
  const { runOff = [], elected = [] } = outcome?.election ?? {}
  if (!election || !outcome || runOff.length === 0) return null
  const names = runOff.map((index) => answers[index] ?? '')
  const seats = election.seats - elected.length
  const prepare = (): void =>
    onPrepare({
      ...{ question: shared.runOffOf(result.question), answers: names, minutes: 5 },
      ...{ kind: 'election', mode: result.mode ?? 'named', roles: null, majority: null, repeats: result.id },
      barred: result.barred ?? [],
      election: { method: seats === 1 && names.length === 2 ? 'single' : 'limited', seats },
    })
  return (
    <section aria-labelledby="desk-tie">
      <h3 id="desk-tie">{words.undecided}</h3>
      <p>{outcome.tied ? words.typeLot : words.runOffOf(names)}</p>
      {outcome.tied && (
        <div class="row">
          {runOff.map((answer) => (
            <button
              key={answer}
              type="button"
              onClick={() =>
                onAsk({
                  type: 'act',
                  title: shared.ask.tie(answers[answer] ?? ''),
                  more: shared.ask.tieMore,
                  yes: shared.ask.tieYes,
                  onYes: () => client.give({ type: 'tiebreak', poll: result.id, answer, by: 'lot' }),
                })
              }
            >
              <bdi>{answers[answer]}</bdi>
            </button>
          ))}
        </div>
      )}
      <button type="button" onClick={prepare}>
        {words.runOff}
      </button>
    </section>
  )
}
