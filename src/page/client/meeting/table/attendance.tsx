import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { hasEarlierQuorum, needsQuorum } from '../../ballot/shares.tsx'
import { t as ofDesk } from '../../forms/terms/texts.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { useKept, useNow, useTools } from '../../live/hooks.ts'
import type { Command } from '../../live/protocol.ts'
import { isUnderWay, type State } from '../../live/state.ts'
import { GuestButtons } from '../hall/guests.tsx'
import { useApologies } from '../desk/apologies.ts'
import { t } from './texts.ts'

/** Somebody who is `online` has their page open, and counts as present wherever they are. */
type Seat = Readonly<{
  id: number
  name: string
  isCheckedIn: boolean
  /** Whether a decision was recorded since they were marked present, as far as this page knows. */
  mayBeCounted: boolean
  mark: 'present' | 'apologies' | 'absent' | 'online'
}>

/** `checkIns` store what is ticked before the opening. */
export type Seating = Readonly<{
  seats: readonly Seat[]
  checkIns: readonly Command[]
  isBusy: boolean
  hasFailed: boolean
  /** Those who were marked absent here before the opening, and whom another officer has checked in. */
  overruled: readonly Seat[]
  forgetTicks: () => void
  toggle: (seat: Seat, wasMistake?: boolean) => void
  toggleApology: (seat: Seat) => void
}>

const refreshMs = 20_000
const noTicks: Readonly<Record<number, boolean>> = {}

const checkIn = (user: number, isPresent: boolean): Command => ({
  type: 'checkin',
  user,
  way: isPresent ? 'paper' : null,
})

/** Who is at the table. Until the opening everybody is expected who has sent neither apologies nor a proxy. */
export function useSeating(state: State): Seating {
  const { client } = useTools()
  const { hall, meeting, mandates, people, you } = state
  const isConnected = state.phase.type === 'in'
  const isPending = meeting?.state === 'pending'
  const [ticks, keepTicks] = useKept('table.ticks', noTicks)
  const [resultAtArrival, setResultAtArrival] = useState<Readonly<Record<number, number | undefined>>>({})
  const now = useNow(refreshMs)
  const { apologies, isSaving, hasFailed, storeApology } = useApologies(isConnected ? now : null)
  useEffect(() => {
    if (!isConnected) return
    const timer = setTimeout(() => client.askDoor({ search: '' }), 50)
    return () => clearTimeout(timer)
  }, [isConnected, hall.hall, state.assembly?.entitled, state.assembly?.forecast])

  const seats = ((apologies && hall.door?.people) ?? []).map(({ id, name, way }): Seat => {
    const hasApologised = apologies?.some((one) => one.id === id)
    const isExpected = way !== null || !(hasApologised || mandates.some(({ principal }) => principal === id))
    const isPresent = id === you?.id || (isPending ? (ticks[id] ?? isExpected) : way !== null)
    const number = hall.door?.namesakes?.find((one) => one.id === id)?.number
    const absence = hasApologised ? 'apologies' : 'absent'
    return {
      id,
      name: number ? `${name} (${number})` : name,
      isCheckedIn: way !== null,
      mayBeCounted: isPresent && resultAtArrival[id] !== state.result?.id,
      mark: isPresent ? 'present' : people.has(id) ? 'online' : absence,
    }
  })

  /** Before the opening it goes round from present to absent to apologies. After it, whoever is away comes in. */
  function toggle({ id, mark }: Seat, wasMistake = false): void {
    if (mark === 'absent' && isPending) return void storeApology(id, true)
    // Apologies outlast an arrival, which may be taken back. The minutes omit those of anybody who came.
    if (mark === 'apologies' && isPending) void storeApology(id, false)
    if (isPending) return keepTicks({ ...ticks, [id]: mark !== 'present' })
    const { [id]: _, ...otherTicks } = ticks
    keepTicks(otherTicks)
    if (mark !== 'present') setResultAtArrival({ ...resultAtArrival, [id]: state.result?.id })
    client.give(
      wasMistake ? { type: 'checkin', user: id, way: null, wasMistake } : checkIn(id, mark !== 'present'),
    )
  }

  return {
    seats,
    checkIns: seats.flatMap(({ id, mark, isCheckedIn }) =>
      isCheckedIn === (mark === 'present') ? [] : [checkIn(id, !isCheckedIn)],
    ),
    isBusy: isConnected && (!apologies || !hall.door || isSaving || isUnderWay(state, 'checkin')),
    hasFailed,
    overruled: isPending ? [] : seats.filter(({ id, isCheckedIn }) => isCheckedIn && ticks[id] === false),
    forgetTicks: () => keepTicks(noTicks),
    toggle,
    toggleApology: ({ id, mark }) => void storeApology(id, mark !== 'apologies'),
  }
}

function headline({ assembly, meeting }: State): string {
  if (!assembly || meeting?.state === 'pending') return t('whoIsHere')
  const { present, entitled, represented, quorate } = assembly
  const reached = hasEarlierQuorum(assembly) ? 'earlier' : 'reached'
  const quorum = needsQuorum(assembly) ? (quorate ? reached : 'missed') : 'none'
  return t('present', { present, entitled, represented, quorum })
}

type Answer = Readonly<{ says: string; give: () => void }>

/** The likelier answer comes first. */
function answersOn(seat: Seat, { toggle, toggleApology, overruled }: Seating): [Answer, ...Answer[]] {
  if (seat.mark !== 'present')
    return [
      { says: t('away.come'), give: () => toggle(seat) },
      {
        says: t(seat.mark === 'apologies' ? 'away.noApologies' : 'away.apologies'),
        give: () => toggleApology(seat),
      },
    ]
  const left = { says: t('away.left'), give: () => toggle(seat) }
  const never = { says: t('away.never'), give: () => toggle(seat, true) }
  const apologised = {
    says: t('away.apologies'),
    give() {
      toggle(seat, true)
      toggleApology(seat)
    },
  }
  return seat.mayBeCounted && !overruled.some(({ id }) => id === seat.id)
    ? [left, never, apologised]
    : [never, left, apologised]
}

type AskProps = { seating: Seating; seat: Seat; onClose: () => void }

function AskAboutSeat({ seating, seat, onClose }: AskProps): JSX.Element {
  const [likely, ...others] = answersOn(seat, seating)
  return (
    <AskDialog
      title={seat.name}
      yes={likely.says}
      no={ofDesk('do.back')}
      isHarmless
      onYes={likely.give}
      onClose={onClose}
    >
      {seat.mark === 'present' && <p>{t('away.about')}</p>}
      {others.map((other) => (
        <button
          key={other.says}
          type="button"
          onClick={({ detail }) => {
            if (detail > 1) return
            other.give()
            onClose()
          }}
        >
          {other.says}
        </button>
      ))}
      {seat.mayBeCounted && <p class="hint">{t('away.counted')}</p>}
    </AskDialog>
  )
}

export function Attendance({ state, seating }: { state: State; seating: Seating }): JSX.Element {
  const { seats, isBusy, hasFailed, overruled, forgetTicks, toggle } = seating
  const [asked, ask] = useState<Seat | null>(null)
  const isAmbiguous = ({ mark }: Seat): boolean => state.meeting?.state === 'open' && mark !== 'online'
  const isOff = isBusy || state.phase.type !== 'in'
  return (
    <section class="table-seats" aria-labelledby="table-seats" aria-busy={isBusy}>
      <h2 id="table-seats" aria-live="polite">
        {headline(state)}
      </h2>
      <div class="row">
        {seats.map((seat) => {
          const isFixed = isOff || seat.id === state.you?.id
          return (
            <button
              key={seat.id}
              type="button"
              dir="auto"
              aria-pressed={seat.mark === 'present'}
              aria-disabled={isFixed}
              onClick={() => isFixed || (isAmbiguous(seat) ? ask(seat) : toggle(seat))}
            >
              {t('seat', { name: seat.name, mark: seat.mark })}
            </button>
          )
        })}
        <GuestButtons state={state} />
      </div>
      {overruled.length > 0 && (
        <p class="desk-warning" role="alert" dir="auto">
          {t('away.overruled', { names: t.list(overruled.map(({ name }) => name)) })}{' '}
          <button type="button" class="link" onClick={forgetTicks}>
            {ofDesk('do.leaveSo')}
          </button>
        </p>
      )}
      {asked && <AskAboutSeat seating={seating} seat={asked} onClose={() => ask(null)} />}
      {hasFailed && (
        <p class="fault" role="alert">
          {ofDesk('notSaved')}
        </p>
      )}
    </section>
  )
}
