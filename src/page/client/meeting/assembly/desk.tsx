import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { AgendaDesk } from '../agenda/desk.tsx'
import type { Ask } from '../desk-view.tsx'
import { useTools } from '../hooks.ts'
import { MissingView } from '../missing-view.tsx'
import { isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import { FloorDesk } from '../floor/floor-desk.tsx'
import { MandatesDesk } from './mandates-desk.tsx'
import { NoteField } from './note-field.tsx'
import { MemberField, nameIn } from './person-field.tsx'
import { RulesView } from './rules-view.tsx'
import { words } from './words.ts'

type DeskProps = { state: State; onAsk: (ask: Ask) => void }

/** The chair's additional controls in an assembly: the floor, the rules, the roll with the quorum, and the proxies. */
export function AssemblyDesk({ state, onAsk }: DeskProps): JSX.Element {
  const { client } = useTools()
  const canAsk = state.phase.type === 'in' && state.assembly !== null
  // The roll changes when the meeting opens.
  const isFixed = state.assembly?.forecast === false
  useEffect(() => {
    if (canAsk) client.askMembers('')
  }, [canAsk, isFixed])
  return (
    <>
      <FloorDesk state={state} />
      {state.assembly && <AgendaDesk state={state} onAsk={onAsk} />}
      {state.assembly && <RollDesk state={state} onAsk={onAsk} />}
      <RulesView state={state} onAsk={onAsk} />
      {state.assembly && <MandatesDesk state={state} onAsk={onAsk} />}
    </>
  )
}

function RollDesk({ state, onAsk }: DeskProps): JSX.Element | null {
  const { client } = useTools()
  const { assembly, absent, phase } = state
  if (!assembly) return null
  const isConnected = phase.type === 'in'
  const canCount = isConnected && !isUnderWay(state, 'census')
  return (
    <section aria-labelledby="desk-roll">
      <h3 id="desk-roll">{words.roll}</h3>
      <p>
        {words.rollFixed(assembly.entitled)} {words.hereAndFor(assembly.present, assembly.represented)}
      </p>
      {assembly.forecast && <p class="hint">{words.rollForecast}</p>}
      <div class="row">
        <button type="button" aria-disabled={!isConnected} onClick={() => client.askAbsent()}>
          {words.whoIsMissing}
        </button>
        {!assembly.forecast && (
          <button
            type="button"
            aria-disabled={!canCount}
            onClick={() => canCount && client.give({ type: 'census' })}
          >
            {words.writeCount}
          </button>
        )}
      </div>
      <div role="status">
        {absent?.count === 0 && <p class="hint">{words.nobodyMissing}</p>}
        {absent && absent.count > 0 && (
          <MissingView
            summary={words.missing(absent.count)}
            people={absent.people}
            more={absent.count - absent.people.length}
          />
        )}
      </div>
      {!assembly.forecast && <RollForm state={state} onAsk={onAsk} />}
    </section>
  )
}

/** The form for adding somebody to the roll or striking them from it, with a reason. */
function RollForm({ state, onAsk }: DeskProps): JSX.Element {
  const { client } = useTools()
  const [user, choose] = useState<number | null>(null)
  const [reason, write] = useState('')
  const canChange =
    state.phase.type === 'in' && user !== null && reason.trim() !== '' && !isUnderWay(state, 'roll')
  const change = (entitled: boolean): void => {
    if (!canChange) return
    const name = nameIn(state, user)
    onAsk({
      type: 'act',
      title: entitled ? words.ask.add(name) : words.ask.strike(name),
      more: words.ask.rollMore(reason.trim()),
      yes: words.ask.rollYes,
      onYes() {
        client.give({ type: 'roll', user, entitled, reason: reason.trim() })
        choose(null)
        write('')
      },
    })
  }
  return (
    <details>
      <summary>{words.changeRoll}</summary>
      <div class="person-form">
        <MemberField state={state} id="roll-person" label={words.person} chosen={user} onChoose={choose} />
        <NoteField id="roll-reason" label={words.reason} value={reason} onWrite={write} />
        <div class="row">
          {[true, false].map((entitled) => (
            <button
              key={String(entitled)}
              type="button"
              aria-disabled={!canChange}
              onClick={() => change(entitled)}
            >
              {entitled ? words.addToRoll : words.strikeFromRoll}
            </button>
          ))}
        </div>
      </div>
    </details>
  )
}
