import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { AskDialog } from '../kit/dialog.tsx'
import type { Ask } from './desk-view.tsx'
import { useTools } from './hooks.ts'
import { MissingView } from './missing-view.tsx'
import { sumOf } from './results.ts'
import type { State } from './state.ts'

type AskingProps = { ask: Ask; state: State; onClose: () => void }

/** Confirms an irreversible action and explains its consequences. */
export function Asking({ ask, state, onClose }: AskingProps): JSX.Element {
  const { texts, client } = useTools()
  const [canRejoin, setRejoin] = useState(true)
  const words = texts.ask
  switch (ask.type) {
    case 'open':
      return (
        <AskDialog
          title={words.open}
          yes={words.openYes}
          no={texts.cancel}
          isHarmless
          onYes={() => client.give({ type: 'open' })}
          onClose={onClose}
        >
          <p>{state.assembly ? words.openByRules : words.openMore}</p>
          <WhoIsHere state={state} />
        </AskDialog>
      )
    case 'finish':
      return (
        <AskDialog
          title={words.finish}
          yes={words.finishYes}
          no={texts.cancel}
          onYes={() => client.give({ type: 'finish' })}
          onClose={onClose}
        >
          <p>{words.finishMore}</p>
          {state.poll && <p>{words.finishPoll}</p>}
        </AskDialog>
      )
    case 'abort':
      return (
        <AskDialog
          title={words.abort}
          yes={words.abortYes}
          no={words.abortNo}
          onYes={() => client.give({ type: 'abortpoll', poll: state.newestPoll })}
          onClose={onClose}
        >
          <p>
            <strong dir="auto">{state.poll?.question}</strong>
          </p>
          <p>{words.abortMore(state.poll?.cast ?? sumOf(state.poll?.tally ?? []))}</p>
        </AskDialog>
      )
    case 'leave':
      return (
        <AskDialog
          title={words.leave}
          yes={words.leaveYes}
          no={texts.cancel}
          onYes={() => client.leave()}
          onClose={onClose}
        >
          <p>{words.leaveMore}</p>
          {state.meeting?.state === 'open' && <p>{words.leaveOpen}</p>}
        </AskDialog>
      )
    case 'remove':
      return (
        <AskDialog
          title={words.remove}
          yes={words.removeYes}
          no={texts.cancel}
          onYes={ask.onYes}
          onClose={onClose}
        >
          <p>
            <strong dir="auto">{ask.question}</strong>
          </p>
          <p>{words.removeMore}</p>
        </AskDialog>
      )
    case 'own':
      return ask.dialog(state, onClose)
    case 'act':
      return (
        <AskDialog
          title={ask.title}
          yes={ask.yes}
          no={texts.cancel}
          isHarmless={ask.isHarmless ?? false}
          onYes={ask.onYes}
          onClose={onClose}
        >
          <p dir="auto">{ask.more}</p>
        </AskDialog>
      )
    case 'kick':
      return (
        <AskDialog
          title={words.kick(ask.name)}
          yes={words.kickYes(ask.name)}
          no={texts.cancel}
          onYes={() => client.give({ type: 'kick', user: ask.user, canrejoin: canRejoin })}
          onClose={onClose}
        >
          <p>{words.kickMore}</p>
          <fieldset>
            <legend class="hidden">{words.kickAfter}</legend>
            {[true, false].map((may) => (
              <label key={String(may)} class="choice">
                <input type="radio" name="kick" checked={may === canRejoin} onChange={() => setRejoin(may)} />
                {may ? words.kickReturn : words.kickForGood}
              </label>
            ))}
          </fieldset>
        </AskDialog>
      )
  }
}

/** This delay avoids one request per person when a hundred join at once. */
const askAgainMs = 500

/** Shows the present and the absent members. */
function WhoIsHere({ state: { people, absent, phase } }: { state: State }): JSX.Element {
  const { texts, client } = useTools()
  const isConnected = phase.type === 'in'
  useEffect(() => {
    if (!isConnected) return
    const timer = setTimeout(() => client.askAbsent(), absent ? askAgainMs : 0)
    return () => clearTimeout(timer)
  }, [people.size, isConnected])
  return (
    <>
      <p>{texts.ask.openHere(people.size)}</p>
      {absent?.count === 0 && <p>{texts.ask.nobodyAbsent}</p>}
      {absent && absent.count > 0 && (
        <MissingView
          summary={texts.ask.absent(absent.count)}
          people={absent.people}
          more={absent.count - absent.people.length}
        />
      )}
    </>
  )
}
