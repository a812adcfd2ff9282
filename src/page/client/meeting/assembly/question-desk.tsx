import type { JSX } from 'preact'
import type { Ask } from '../desk-view.tsx'
import { useTools } from '../hooks.ts'
import type { Poll } from '../protocol.ts'
import { MissingView } from '../missing-view.tsx'
import { goneVoters, isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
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
  const gone = goneVoters(state)
  return (
    <>
      <p>{words.votedSoFar(cast, electors)}</p>
      {gone.length > 0 && <MissingView summary={words.goneUnvoted(gone.length)} people={gone} />}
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
