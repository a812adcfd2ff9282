import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useId, useRef, useState } from 'preact/hooks'
import type { DoorData, Way } from '../../../../meeting/parts/hall/data.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { useTools } from '../../live/hooks.ts'
import { useGive } from '../../live/send.ts'
import { isChair, type State } from '../../live/state.ts'
import { BoothQueue, BoothSetUp, isForBooth } from './booth.tsx'
import { Camera, canScan } from './camera.tsx'
import { GuestButtons } from './guests.tsx'
import { labelOf } from './label.ts'
import { t } from './texts.ts'

/** The code on a card holds the member's link, which ends in their key. */
const keyIn = (text: string): string | undefined => /\/\d+\/([\w-]+)\/?$/.exec(text.trim())?.[1]

const askAfterMs = 200

/** `besideAbsent` gives what else the desk can record of a member who is not here. */
type DoorProps = { state: State; besideAbsent?: (member: number) => ComponentChildren }

/** Finds a member by name or by their card, and checks them in or out. */
export function Door({ state, besideAbsent }: DoorProps): JSX.Element {
  const { client } = useTools()
  const give = useGive(state)
  const id = useId()
  const field = useRef<HTMLInputElement>(null)
  const [typed, type] = useState('')
  /** The key of the card that was read last; '' for a code that is no card. */
  const [card, setCard] = useState<string | null>(null)
  const [isScanning, scan] = useState(false)
  const { hall: sums, door, booth } = state.hall
  const { entitled, voteless } = state.assembly ?? {}
  const isConnected = state.phase.type === 'in'
  // A hand scanner types the link, which is no name to look for.
  const search = /^http|\//i.test(typed) ? null : typed.trim()
  useEffect(() => {
    const wanted = card === null ? search !== null && { search } : card !== '' && { key: card }
    if (!isConnected || !wanted) return
    const timer = setTimeout(() => client.askDoor(wanted), 'search' in wanted && search ? askAfterMs : 0)
    return () => clearTimeout(timer)
  }, [search, card, sums, isConnected, entitled, voteless, state.poll?.id, state.poll?.hall?.voters])
  const read = (text: string): void => {
    setCard(keyIn(text) ?? '')
    type('')
  }
  const mark = (user: number, way: Way | null, fewAgree?: true): void => {
    client.give({ type: 'checkin', user, way, ...(fewAgree && { fewAgree }) })
    // The next name or card replaces this one.
    if (!isScanning && (typed !== '' || card !== null)) field.current?.select()
  }
  const { count = 0, people = [], unlisted = [] } = (card !== '' && door) || {}
  return (
    <section class="step hall-door" aria-labelledby={`${id}-title`}>
      <p class="spread">
        <b id={`${id}-title`}>{t('door.title')}</b>
        <span class="hint" role="status">
          {t('door.sums', { n: sums?.checkedIn ?? 0, paper: sums?.onPaper ?? 0 })}
        </span>
      </p>
      <BoothSetUp state={state} />
      <BoothQueue state={state} />
      <div class="hall-find">
        <input
          ref={field}
          type="search"
          value={typed}
          maxLength={200}
          autocomplete="off"
          aria-label={t('door.find')}
          placeholder={t('door.find')}
          onInput={({ currentTarget }) => {
            setCard(null)
            type(currentTarget.value)
          }}
          onKeyDown={({ key, currentTarget: { value } }) =>
            key === 'Enter' && value.includes('/') && read(value)
          }
        />
        {canScan && (
          <button type="button" aria-pressed={isScanning} onClick={() => scan(!isScanning)}>
            {t('door.camera')}
          </button>
        )}
      </div>
      {isScanning && <Camera onRead={read} />}
      <ul class="rows hall-rows">
        {people.map((one) => (
          <Found
            key={one.id}
            one={{ ...one, name: labelOf(state, one) }}
            onUndo={give({ type: 'checkin', user: one.id, way: null, wasMistake: true })}
            beside={one.way === null && !one.isOnline && besideAbsent?.(one.id)}
            mayRecord={isChair(state)}
            ways={waysIn(state, booth !== undefined)}
            onBooth={
              isForBooth(state) && !booth?.at && (search || card)
                ? give({ type: 'openbooth', user: one.id })
                : null
            }
            onMark={isConnected ? (way, fewAgree) => mark(one.id, way, fewAgree) : null}
          />
        ))}
        {unlisted.map((one) => (
          <li key={`unlisted ${one.id}`}>
            <bdi>{labelOf(state, one)}</bdi>
            <p class="alarm">{t('door.unlisted')}</p>
          </li>
        ))}
      </ul>
      <p class="hint" role="status">
        {count > people.length && t('door.more', { n: count - people.length })}
        {door && count + unlisted.length === 0 && t(card === null ? 'door.none' : 'door.noCard')}
      </p>
      <div class="hall-choices hall-guests">
        <GuestButtons state={state} />
      </div>
    </section>
  )
}

/** Without a place, a check-in would keep somebody present who has left the call. */
function waysIn({ details: { call, place } }: State, hasBooth: boolean): Way[] {
  const isOnline = call !== '' && place === ''
  return [...(isOnline ? [] : (['device'] as const)), ...(hasBooth ? (['booth'] as const) : []), 'paper']
}

type FoundProps = {
  one: DoorData['people'][number]
  /** Whether the user may record that somebody agrees to be one of few on paper. */
  mayRecord: boolean
  beside: ComponentChildren
  ways: readonly Way[]
  /** Opens the booth for somebody who was looked for, if it is free and a vote is running. */
  onBooth: (() => void) | null
  onUndo: (() => void) | null
  onMark: ((way: Way | null, fewAgree?: true) => void) | null
}

function Found({
  one: { name, way, isOnline, thisVote, isFew, isVoteless, cancelsAdvance },
  mayRecord,
  beside,
  ways,
  onBooth,
  onUndo,
  onMark,
}: FoundProps): JSX.Element {
  const [isPaperWanted, wantPaper] = useState(false)
  const [isUndoing, setUndoing] = useState(false)
  const choose = (next: Way | null): void => {
    wantPaper(next === 'paper')
    if (next !== way && !(next === 'paper' && isFew && mayRecord)) onMark?.(next)
  }
  return (
    <li>
      <p class="spread">
        <bdi>{name}</bdi>
        {isVoteless && <span class="badge plain">{t('door.voteless')}</span>}
        {isOnline && <span class="badge plain">{t('door.online')}</span>}
        {beside}
        {(way ?? cancelsAdvance) && (
          <button type="button" class="link" aria-disabled={!onUndo} onClick={() => setUndoing(true)}>
            {t('door.mistake')}
          </button>
        )}
      </p>
      <div class="hall-choices" role="group" aria-label={name}>
        {[...ways, null].map((next) => (
          <button
            key={next}
            type="button"
            aria-pressed={next === null ? undefined : next === way}
            aria-disabled={!onMark || (next === null && way === null)}
            onClick={() => choose(next)}
          >
            {t(`door.${next ?? 'gone'}`)}
          </button>
        ))}
        {onBooth && (
          <button type="button" class="main" onClick={onBooth}>
            {t('booth.open')}
          </button>
        )}
      </div>
      {isUndoing && onUndo && (
        <AskDialog
          title={name}
          yes={t('door.undo')}
          no={t('count.cancel')}
          onYes={onUndo}
          onClose={() => setUndoing(false)}
        >
          <p>{t('door.undoMore')}</p>
          {cancelsAdvance && <p>{t('door.undoAdvance')}</p>}
        </AskDialog>
      )}
      {thisVote && <p class="alarm">{t('door.thisVote', { way: thisVote })}</p>}
      {isFew && (isPaperWanted || way === 'paper') && (
        <p class="alarm">
          {t('door.few')}{' '}
          {mayRecord && (
            <button
              type="button"
              class="slim"
              aria-disabled={!onMark}
              onClick={() => onMark?.('paper', true)}
            >
              {t('door.fewAgree')}
            </button>
          )}
        </p>
      )}
    </li>
  )
}
