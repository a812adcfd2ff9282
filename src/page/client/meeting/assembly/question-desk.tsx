import type { JSX } from 'preact'
import type { Ask } from '../desk-view.tsx'
import { ElectionDesk } from '../election/desk.tsx'
import { useTools } from '../hooks.ts'
import type { Draft, Poll, Result } from '../protocol.ts'
import { MissingView } from '../missing-view.tsx'
import { isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import { sealing } from './question-fields.tsx'
import { AwaitedView, tellersOf } from './teller-view.tsx'
import { words } from './words.ts'

/** The steps by which a poll can be extended. */
const moreMinutes = [1, 5]

type DeskProps = { state: State; onAsk: (ask: Ask) => void }

/** The chair's controls for extending or ending the current question. */
export function QuestionDesk({ state, onAsk }: DeskProps): JSX.Element | null {
  const { client } = useTools()
  const { poll, phase } = state
  if (poll?.number === undefined) return null
  const { cast = 0, electors = 0 } = poll
  const isConnected = phase.type === 'in'
  const canExtend = isConnected && !isUnderWay(state, 'extendpoll')
  if (poll.phase === 'papers') return <PapersDesk state={state} onAsk={onAsk} />
  if (poll.phase === 'closed') return <ClosedDesk state={state} poll={poll} onAsk={onAsk} />
  return (
    <>
      <p>{words.votedSoFar(cast, electors)}</p>
      {poll.mode !== 'secret' && <p class="hint">{words.waitsForLost}</p>}
      <div class="row">
        {moreMinutes.map((minutes) => (
          <button
            key={minutes}
            type="button"
            aria-disabled={!canExtend}
            onClick={() => canExtend && client.give({ type: 'extendpoll', poll: poll.id, minutes })}
          >
            {words.extend(minutes)}
          </button>
        ))}
        <EndButton
          state={state}
          onAsk={onAsk}
          to="count"
          label={words.endIt}
          title={words.ask.end}
          more={words.ask.endMore(electors - cast)}
          yes={words.ask.endYes}
        />
      </div>
    </>
  )
}

/** Shows whose key a sealed urn is waiting for, and lets the chair stop waiting. */
function ClosedDesk({ state, poll, onAsk }: DeskProps & { poll: Poll }): JSX.Element {
  const { seal } = words.secret
  return (
    <>
      <p>{seal.waits(tellersOf(poll))}</p>
      <EndButton
        state={state}
        onAsk={onAsk}
        to="giveup"
        label={seal.giveUp}
        title={seal.giveUpAsk}
        more={seal.giveUpMore}
        yes={seal.giveUpYes}
      />
    </>
  )
}

type EndButtonProps = DeskProps & {
  to: 'count' | 'giveup'
  label: string
  title: string
  more: string
  yes: string
}

/** Ends the current question after the chair confirms. */
function EndButton({ state, onAsk, to, label, ...asked }: EndButtonProps): JSX.Element {
  const { client } = useTools()
  const isConnected = state.phase.type === 'in'
  const onYes = (): void => void client.give({ type: 'endpoll', poll: state.newestPoll, to })
  return (
    <button
      type="button"
      aria-disabled={!isConnected}
      onClick={() => isConnected && onAsk({ type: 'act', ...asked, onYes })}
    >
      {label}
    </button>
  )
}

/** Shown while papers are issued: the members without one, and the control that ends the phase. */
function PapersDesk({ state, onAsk }: DeskProps): JSX.Element {
  const { client } = useTools()
  const { poll, people, phase } = state
  const { papers = 0, electors = 0, without = [] } = poll ?? {}
  const isConnected = phase.type === 'in'
  const { secret } = words
  return (
    <>
      <p>{secret.papers(papers, electors)}</p>
      {poll && <AwaitedView poll={poll} />}
      {without.length > 0 && (
        <MissingView
          summary={secret.without(without.length)}
          people={without.flatMap((id) => people.get(id) ?? [])}
          more={without.filter((id) => !people.has(id)).length}
        />
      )}
      <button
        type="button"
        class="main"
        aria-disabled={!isConnected}
        onClick={() =>
          isConnected &&
          onAsk({
            type: 'act',
            title: secret.openAsk,
            more: secret.openMore,
            yes: secret.openYes,
            onYes: () => client.give({ type: 'openurn', poll: state.newestPoll }),
          })
        }
      >
        {secret.open}
      </button>
    </>
  )
}

/** Lets the chair repeat a sealed vote that had no result. */
function VoidDesk({ result, onPrepare }: Pick<AfterProps, 'onPrepare'> & { result: Result }): JSX.Element {
  const { id, question, answers, kind = 'motion', election, seal, signers } = result
  return (
    <button
      type="button"
      onClick={() =>
        onPrepare({
          ...{ question, answers: [...answers], minutes: 5, kind, mode: 'secret' },
          ...sealing({ seal, signers: signers !== undefined }),
          ...{ roles: null, majority: null, repeats: id },
          ...(election && { election }),
        })
      }
    >
      {words.secret.seal.again}
    </button>
  )
}

type AfterProps = DeskProps & { onPrepare: (draft: Draft) => void }

/** Lets the chair resolve the last question if it was tied or had no winner. */
export function TieDesk({ state, onAsk, onPrepare }: AfterProps): JSX.Element | null {
  const { client } = useTools()
  const { result, poll } = state
  const { outcome, kind, majority, roles, answers = [] } = result ?? {}
  if (result?.seal && !poll && !outcome) return <VoidDesk result={result} onPrepare={onPrepare} />
  if (!result || poll || !outcome) return null
  if (result.election) return <ElectionDesk result={result} onAsk={onAsk} onPrepare={onPrepare} />
  const isTie = outcome.carried === null
  const isOpenChoice = kind === 'choice' && outcome.carried === false && answers.length > 2
  if (!isTie && !isOpenChoice) return null
  const by = majority?.tie === 'lot' ? 'lot' : 'chair'
  const best = answers
    .map((answer, index) => ({ answer, votes: outcome.tally[index] ?? 0 }))
    .sort((a, b) => b.votes - a.votes)
    .slice(0, 2)
  return (
    <section aria-labelledby="desk-tie">
      <h3 id="desk-tie">{isTie ? words.tied : words.noWinner}</h3>
      {isTie && (
        <>
          <p>{by === 'lot' ? words.typeLot : words.decideTie}</p>
          <div class="row">
            {answers.map((answer, index) =>
              roles && roles[index] === 'abstain' ? null : (
                <button
                  key={index}
                  type="button"
                  onClick={() =>
                    onAsk({
                      type: 'act',
                      title: words.ask.tie(answer),
                      more: words.ask.tieMore,
                      yes: words.ask.tieYes,
                      onYes: () => client.give({ type: 'tiebreak', poll: result.id, answer: index, by }),
                    })
                  }
                >
                  <bdi>{answer}</bdi>
                </button>
              ),
            )}
          </div>
        </>
      )}
      {isOpenChoice && (
        <button
          type="button"
          onClick={() =>
            onPrepare({
              question: words.runOffOf(result.question),
              answers: best.map(({ answer }) => answer),
              minutes: 5,
              kind: 'choice',
              mode: result.mode ?? 'named',
              roles: null,
              majority: null,
              repeats: result.id,
            })
          }
        >
          {words.runOff}
        </button>
      )}
    </section>
  )
}
