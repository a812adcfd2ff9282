import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { Cross } from '../../kit/icons.tsx'
import { type Floor, handsWritten, isInHall, type Request } from '../../live/assembly/floor.ts'
import { useTools } from '../../live/hooks.ts'
import { type Person, PersonPicker } from '../member/person-picker.tsx'
import { MinuteHands } from './follow-ups.tsx'
import { TimeLeft } from '../../proceedings/time-left.tsx'
import { isChair, type State } from '../../live/state.ts'
import { GiveButton } from './buttons.tsx'
import { Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'

type FloorProps = { state: State; floor: Floor }

/** The column has room for so many, and leaves the rest to the talk. */
const fewSpeakers = 4

/** Who speaks and who is next, each called with one press. */
export function Speakers({ state, floor, onAll }: FloorProps & { onAll: () => void }): JSX.Element {
  const { speaker, queue, waiting, open } = floor
  const more = waiting - Math.min(queue.length, fewSpeakers)
  return (
    <section class="desk-speakers" aria-labelledby="desk-speakers">
      <div class="spread">
        <h2 id="desk-speakers">{t(open ? 'floor.title' : 'floor.titleClosed')}</h2>
        <button type="button" class="link" onClick={onAll}>
          {more > 0 ? t('floor.others', { n: more }) : t('floor.options')}
        </button>
      </div>
      {speaker && <Speaker state={state} floor={floor} speaker={speaker} />}
      <ol class="desk-rows" aria-live="polite">
        {queue.slice(0, fewSpeakers).map((request) => (
          <Waiting key={request.number} state={state} request={request} />
        ))}
      </ol>
      {isChair(state) && floor.earlier !== undefined && (
        <GiveButton
          state={state}
          command={{ type: 'lower', earlier: true }}
          says={t('floor.lowerEarlier', { n: floor.earlier })}
        />
      )}
      {!speaker && waiting === 0 && <p class="hint">{t('floor.nobody')}</p>}
      {isChair(state) && <Written state={state} floor={floor} />}
      {floor.hands && <Hands state={state} floor={floor} hands={floor.hands} />}
    </section>
  )
}

function Speaker({
  state,
  floor,
  speaker,
}: FloorProps & { speaker: NonNullable<Floor['speaker']> }): JSX.Element {
  const { name, left, paused } = speaker
  return (
    <div class="desk-speaker">
      <p class="spread">
        <b dir="auto">{t('floor.speaking', { name })}</b> <TimeLeft floor={floor} />
      </p>
      {isChair(state) && (
        <p class="row">
          <GiveButton state={state} command={{ type: 'endspeech' }} says={t('floor.end')} />
          {left !== null && (
            <GiveButton
              state={state}
              command={{ type: 'pause', paused: !paused }}
              says={t(paused ? 'floor.resume' : 'floor.pause')}
            />
          )}
        </p>
      )}
    </div>
  )
}

function Waiting({ state, request }: { state: State; request: Request }): JSX.Element {
  const { client } = useTools()
  const { user, kind, note } = request
  const name = isInHall(user) ? t('floor.guest', { name: request.name }) : request.name
  return (
    <li class={kind === 'order' ? 'urgent' : ''}>
      <span dir="auto">
        {kind === 'speak' ? name : t(`floor.${kind}`, { name })}
        {note !== '' && <small title={note}>{note}</small>}
      </span>
      {isChair(state) && (
        <>
          <GiveButton
            state={state}
            command={{ type: 'call', user }}
            says={t('floor.call')}
            label={t('floor.callOne', { name })}
          />
          <button
            type="button"
            class="bare"
            aria-label={t('floor.remove', { name })}
            title={t('floor.remove', { name })}
            onClick={({ detail }) => detail < 2 && client.give({ type: 'lower', user, kind })}
          >
            <Cross />
          </button>
        </>
      )}
    </li>
  )
}

/** How many recent lines are searched for written requests to speak. */
const lastLines = 100

/** Those who asked for the floor in a message, because their page has no button for it. */
function Written({ state, floor }: FloorProps): JSX.Element {
  const { people, log, spoke } = state
  const lines = log.chunks
    .slice(-2)
    .flatMap((chunk) => chunk.lines)
    .slice(-lastLines)
  const isKnown = (id: number): boolean =>
    !people.has(id) || floor.speaker?.user === id || floor.queue.some(({ user }) => user === id)
  const isShared = (name: string): boolean =>
    [...people.values()].filter((one) => one.name === name).length > 1
  return (
    <ul class="desk-rows">
      {handsWritten(lines, isKnown, { spoke, isShared })
        .slice(0, 2)
        .map((user) => {
          const name = people.get(user)?.name ?? ''
          return (
            <li key={user}>
              <span dir="auto">{t('floor.wrote', { name })}</span>
              <GiveButton
                state={state}
                command={{ type: 'enqueue', user }}
                says={t('floor.enlist')}
                label={`${t('floor.enlist')}: ${name}`}
              />
            </li>
          )
        })}
    </ul>
  )
}

function Hands({ state, floor, hands }: FloorProps & { hands: NonNullable<Floor['hands']> }): JSX.Element {
  const { client } = useTools()
  return (
    <div class="desk-speaker" role="group" aria-label={t('hands.title')}>
      <b dir="auto">{hands.question}</b>
      <p>{t('hands.soFar', { yes: hands.yes, no: hands.no })}</p>
      <p class="row">
        {[true, false].map((yes) => (
          <button
            key={String(yes)}
            type="button"
            class={floor.yourHand === yes ? 'slim main' : 'slim'}
            aria-pressed={floor.yourHand === yes}
            onClick={() => client.give({ type: 'hands', yes })}
          >
            {t(yes ? 'answer.yes' : 'answer.no')}
          </button>
        ))}
        <MinuteHands state={state} />
        {isChair(state) && (
          <GiveButton state={state} command={{ type: 'hands', question: null }} says={t('hands.end')} />
        )}
      </p>
    </div>
  )
}

/** The whole list of speakers, and what is seldom done with it. */
export function AllSpeakers({ state, floor }: FloorProps): JSX.Element {
  const { queue, waiting } = floor
  const kinds = (['speak', 'order', 'reply', 'question'] as const).filter(
    (kind) =>
      !floor.yourKinds.includes(kind) &&
      (floor.open || kind === 'order') &&
      (kind !== 'reply' || floor.speaker),
  )
  return (
    <>
      {waiting > fewSpeakers && (
        <>
          {' '}
          <h3>{t('floor.waiting', { n: waiting })}</h3>
          <ol class="desk-rows">
            {queue.map((request) => (
              <Waiting key={request.number} state={state} request={request} />
            ))}
          </ol>
        </>
      )}
      {isChair(state) && <ChairsFloor state={state} floor={floor} />}
      <h3>{t('floor.yourself')}</h3>
      <p class="row">
        {kinds.map((kind) => (
          <GiveButton
            key={kind}
            state={state}
            command={{ type: 'raise', kind, note: '' }}
            says={t(`raise.${kind}`)}
          />
        ))}
      </p>
    </>
  )
}

/** Puts somebody on the list who has no link to the meeting. */
function GuestSpeaker(): JSX.Element {
  const { client } = useTools()
  const [typed, write] = useState('')
  const name = typed.trim()
  return (
    <form
      class="desk-inline"
      onSubmit={(event) => {
        event.preventDefault()
        if (name === '') return
        client.give({ type: 'enqueue', name })
        write('')
      }}
    >
      <Text id="guest-speaker" label={t('floor.guestName')} value={typed} onWrite={write} />
      <button aria-disabled={name === ''}>{t('floor.addGuest')}</button>
    </form>
  )
}

const usualSeconds = [30, 60, 90, 120, 180, 300, 600]

/** It holds from the next speaker on. */
function SpeakingTime({ state, floor }: FloorProps): JSX.Element {
  const { client } = useTools()
  const now = floor.seconds ?? state.assembly?.rules.floor?.seconds.speak ?? 0
  const offered = Array.from(new Set([0, ...usualSeconds, now])).sort((one, other) => one - other)
  return (
    <div class="field">
      <label for="speaking-time">{t('floor.time')}</label>
      <select
        id="speaking-time"
        value={now}
        onChange={({ currentTarget }) =>
          client.give({ type: 'speakingtime', seconds: Number(currentTarget.value) })
        }
      >
        {offered.map((seconds) => (
          <option key={seconds} value={seconds}>
            {t('floor.minutes', { n: seconds / 60 })}
          </option>
        ))}
      </select>
    </div>
  )
}

function ChairsFloor({ state, floor }: FloorProps): JSX.Element {
  const { open, hands } = floor
  const { client } = useTools()
  const [person, choose] = useState<Person | null>(null)
  const [question, write] = useState('')
  return (
    <>
      <GuestSpeaker />
      <SpeakingTime state={state} floor={floor} />
      <p>
        <GiveButton
          state={state}
          command={{ type: 'queue', open: !open }}
          says={t(open ? 'floor.close' : 'floor.open')}
        />
      </p>
      {!hands && (
        <form
          class="desk-inline"
          onSubmit={(event) => {
            event.preventDefault()
            if (question.trim() === '') return
            client.give({ type: 'hands', question: question.trim() })
          }}
        >
          <Text id="hands-question" label={t('hands.question')} value={question} onWrite={write} />
          <button aria-disabled={question.trim() === ''}>{t('hands.ask')}</button>
        </form>
      )}
      <h3>{t('floor.somebody')}</h3>
      <p class="row desk-somebody">
        {person && (
          <>
            <GiveButton
              state={state}
              command={{ type: 'call', user: person.id }}
              says={t('floor.callOne', { name: person.name })}
            />
            <GiveButton
              state={state}
              command={{ type: 'enqueue', user: person.id }}
              says={t('floor.enlist')}
            />
          </>
        )}
      </p>
      <PersonPicker state={state} but={[]} chosen={person} onChoose={choose} />
    </>
  )
}
