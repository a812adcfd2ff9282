import type { JSX } from 'preact'
import { useEffect, useRef } from 'preact/hooks'
import { repeatOf, runOffOf, termsPut } from '../../../../meeting/assembly/repeat.ts'
import type { Ask } from '../desk-view.tsx'
import { words as ofElections } from '../election/words.ts'
import { useTools } from '../hooks.ts'
import type { Draft, Result } from '../protocol.ts'
import { currentResult } from '../state.ts'
import type { State } from '../state.ts'
import type { QuestionResult } from './protocol.ts'
import { words } from './words.ts'

type ResultDeskProps = { state: State; onAsk: (ask: Ask) => void; onPrepare: (draft: Draft) => void }

const isOfQuestion = (result: Result | null): result is Result & QuestionResult =>
  result?.number !== undefined

/** What the chair can do after a question: decide its tie, prepare its run-off, or prepare it once more. */
export function ResultDesk({ state, onAsk, onPrepare }: ResultDeskProps): JSX.Element | null {
  const { result, poll } = state
  if (poll || !isOfQuestion(result)) return null
  const { id, outcome, election, question, majority } = result
  const isTied = outcome?.tied === true && !outcome.tiebreak
  // A tie stays at the desk until it is decided, whatever item is under way.
  if (!isTied && !currentResult(state)) return null
  const terms = termsPut(result, 5)
  const runOff = outcome && runOffOf(terms, id, outcome)
  if (!isTied && !runOff)
    return (
      <section>
        <button type="button" onClick={() => onPrepare(repeatOf(terms, id))}>
          {words.secret.seal.again}
        </button>
      </section>
    )
  const by = election || majority?.tie === 'lot' ? 'lot' : 'chair'
  const tie = outcome?.election?.ranked?.tie
  const howToDecide = tie
    ? `${ofElections.ranked.tie[tie.for](tie.among.map((name) => result.answers[name] ?? ''))} ${ofElections.ranked.typeLot}`
    : election
      ? ofElections.typeLot
      : by === 'lot'
        ? words.typeLot
        : words.decideTie
  return (
    <section aria-labelledby="desk-tie">
      <h3 id="desk-tie">{election ? ofElections.undecided : isTied ? words.tied : words.noWinner}</h3>
      <p>{isTied ? howToDecide : ofElections.runOffOf(runOff?.answers ?? [])}</p>
      {isTied && <TieButtons result={result} by={by} onAsk={onAsk} />}
      {runOff && (
        <button type="button" onClick={() => onPrepare({ ...runOff, question: words.runOffOf(question) })}>
          {ofElections.runOff}
        </button>
      )}
    </section>
  )
}

type TieProps = Pick<ResultDeskProps, 'onAsk'> & { result: Result; by: 'chair' | 'lot' }

function TieButtons({ result: { id, answers, roles, outcome }, by, onAsk }: TieProps): JSX.Element {
  const { client } = useTools()
  const tie = outcome?.election?.ranked?.tie
  const row = useRef<HTMLDivElement>(null)
  // The result takes room from the desk, and nothing goes on until the tie is decided.
  useEffect(() => {
    row.current?.scrollIntoView({ block: 'nearest' })
  }, [id])
  const isInTie = (answer: number): boolean =>
    outcome?.election?.runOff.includes(answer) ?? roles?.[answer] !== 'abstain'
  return (
    <div class="row" ref={row}>
      {answers.map(
        (text, answer) =>
          isInTie(answer) && (
            <button
              key={answer}
              type="button"
              onClick={() =>
                onAsk({
                  type: 'act',
                  title: tie
                    ? ofElections.ranked.drawn(ofElections.ranked.picked[tie.for](text))
                    : words.ask.tie(text),
                  more: words.ask.tieMore,
                  yes: words.ask.tieYes,
                  onYes: () => client.give({ type: 'tiebreak', poll: id, answer, by }),
                })
              }
            >
              <bdi>{text}</bdi>
            </button>
          ),
      )}
    </div>
  )
}
