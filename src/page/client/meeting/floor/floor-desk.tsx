import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { NoteField } from '../assembly/note-field.tsx'
import { nameIn, PersonField } from '../assembly/person-field.tsx'
import { Cross } from '../../kit/icons.tsx'
import { useTools } from '../hooks.ts'
import { isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import { type Floor, handsWritten } from './floor.ts'
import { TimeLeft } from './floor-bar.tsx'
import { words } from './words.ts'

type DeskProps = { state: State; floor: Floor }

/** The chair's controls for the speakers' list. */
export function FloorDesk({ state }: { state: State }): JSX.Element | null {
  const { client } = useTools()
  const { floor, meeting, phase } = state
  if (!floor || meeting?.state !== 'open') return null
  const { speaker, queue, waiting, open } = floor
  const canSend = phase.type === 'in'
  const next = queue[0]
  return (
    <section class="speakers" aria-labelledby="desk-floor">
      <h3 id="desk-floor">{words.speakers}</h3>
      {speaker && <SpeakerDesk floor={floor} speaker={speaker} canSend={canSend} />}
      {next ? (
        <button
          type="button"
          class="main"
          aria-disabled={!canSend || isUnderWay(state, 'call')}
          onClick={() =>
            canSend && !isUnderWay(state, 'call') && client.give({ type: 'call', user: next.user })
          }
        >
          <bdi>{words.callNext(next.name)}</bdi>
        </button>
      ) : (
        <p class="hint">{words.nobodyWaits}</p>
      )}
      <ol>
        {queue.map(({ number, user, name, kind, note }) => (
          <li key={number}>
            <span>
              <bdi>{name}</bdi> {kind !== 'speak' && <span class="tag">{words.kinds[kind]}</span>}{' '}
              {note !== '' && (
                <span class="hint" dir="auto">
                  {note}
                </span>
              )}
            </span>
            <button
              type="button"
              class="bare"
              aria-label={words.remove(name)}
              title={words.remove(name)}
              aria-disabled={!canSend}
              onClick={() => canSend && client.give({ type: 'lower', user, kind })}
            >
              <Cross />
            </button>
          </li>
        ))}
      </ol>
      {waiting > queue.length && <p class="hint">{words.others(waiting - queue.length)}</p>}
      <Written state={state} floor={floor} />
      <button
        type="button"
        aria-disabled={!canSend}
        onClick={() => canSend && client.give({ type: 'queue', open: !open })}
      >
        {open ? words.closeList : words.openList}
      </button>
      <Somebody state={state} floor={floor} />
      <HandsDesk state={state} floor={floor} />
    </section>
  )
}

type SpeakerProps = { floor: Floor; speaker: Exclude<Floor['speaker'], null>; canSend: boolean }

function SpeakerDesk({ floor, speaker, canSend }: SpeakerProps): JSX.Element {
  const { client } = useTools()
  return (
    <>
      <p>
        <bdi>{words.hasFloor(speaker.name)}</bdi> <TimeLeft floor={floor} />
      </p>
      <div class="row">
        {speaker.left !== null && (
          <button
            type="button"
            aria-disabled={!canSend}
            onClick={() => canSend && client.give({ type: 'pause', paused: !speaker.paused })}
          >
            {speaker.paused ? words.goOn : words.pause}
          </button>
        )}
        <button
          type="button"
          aria-disabled={!canSend}
          onClick={() => canSend && client.give({ type: 'endspeech' })}
        >
          {words.end}
        </button>
      </div>
    </>
  )
}

/** How many recent lines are searched for written requests to speak. */
const lastLines = 100

/** Lists people who asked for the floor in a message, because their page has no button for it. */
function Written({ state, floor }: DeskProps): JSX.Element | null {
  const { client } = useTools()
  const lines = state.log.chunks
    .slice(-2)
    .flatMap((chunk) => chunk.lines)
    .slice(-lastLines)
  const isKnown = (id: number): boolean =>
    !state.people.has(id) || floor.speaker?.user === id || floor.queue.some(({ user }) => user === id)
  const isShared = (name: string): boolean =>
    [...state.people.values()].filter((one) => one.name === name).length > 1
  const people = handsWritten(lines, isKnown, { spoke: state.spoke, isShared }).map((id) => ({
    id,
    name: nameIn(state, id),
  }))
  if (people.length === 0) return null
  return (
    <>
      <p>{words.wrote}</p>
      <ul>
        {people.map(({ id, name }) => (
          <li key={id}>
            <bdi>{name}</bdi>
            <button
              type="button"
              aria-label={`${words.enlist}: ${name}`}
              onClick={() => client.give({ type: 'enqueue', user: id })}
            >
              {words.enlist}
            </button>
          </li>
        ))}
      </ul>
    </>
  )
}

/** Lets the chair call or enqueue somebody who has not asked to speak. */
function Somebody({ state }: DeskProps): JSX.Element {
  const { client } = useTools()
  const [user, choose] = useState<number | null>(null)
  const give = (type: 'call' | 'enqueue'): void => {
    if (user === null) return
    client.give({ type, user })
    choose(null)
  }
  return (
    <details>
      <summary>{words.somebody}</summary>
      <div class="person-form">
        <PersonField
          id="floor-person"
          label={words.member}
          people={state.people}
          chosen={user}
          onChoose={choose}
        />
        <div class="row">
          <button type="button" aria-disabled={user === null} onClick={() => give('call')}>
            {words.call}
          </button>
          <button type="button" aria-disabled={user === null} onClick={() => give('enqueue')}>
            {words.enlist}
          </button>
        </div>
      </div>
    </details>
  )
}

/** The chair's controls for a show of hands. */
function HandsDesk({ floor: { hands } }: DeskProps): JSX.Element {
  const { client } = useTools()
  const [question, write] = useState('')
  if (hands)
    return (
      <div role="group" aria-label={words.hands}>
        <p>
          <b dir="auto">{hands.question}</b> {words.handsSoFar(hands.yes, hands.no)}
        </p>
        <button type="button" onClick={() => client.give({ type: 'hands', question: null })}>
          {words.endHands}
        </button>
      </div>
    )
  return (
    <details>
      <summary>{words.hands}</summary>
      <form
        class="person-form"
        onSubmit={(event) => {
          event.preventDefault()
          if (question.trim() === '') return
          client.give({ type: 'hands', question: question.trim() })
          write('')
        }}
      >
        <p class="hint">{words.handsMore}</p>
        <NoteField id="hands-question" label={words.question} value={question} onWrite={write} />
        <button aria-disabled={question.trim() === ''}>{words.askHands}</button>
      </form>
    </details>
  )
}
