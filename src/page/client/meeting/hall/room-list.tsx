import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { Tick } from '../../forms/choice-fields.tsx'
import { useTools } from '../../live/hooks.ts'
import { isUnderWay, type State } from '../../live/state.ts'
import { labelOf } from './label.ts'
import { t } from './texts.ts'
import { Footer } from '../../ballot/footer.tsx'

/** Checks in many at once: all voters who have opened their page, awake or asleep, as one list to tick. */
export function RoomList({ state, onClose }: { state: State; onClose: () => void }): JSX.Element {
  const { client } = useTools()
  const [ticked, setTicked] = useState<readonly number[]>([])
  const isReady = state.phase.type === 'in' && !isUnderWay(state, 'checkin')
  // The list is not renewed while somebody ticks it, so that no name moves under their finger.
  useEffect(() => {
    if (isReady) client.askDoor({ online: true })
  }, [isReady])
  const { door } = state.hall
  const { count = 0, people = [] } = door?.online ? door : {}
  const chosen = people.filter(({ id }) => ticked.includes(id))
  const canCheckIn = isReady && chosen.length > 0
  const checkIn = (): void => {
    for (const { id } of chosen) client.give({ type: 'checkin', user: id, way: 'device' })
    if (count === people.length) onClose()
  }
  return (
    <>
      <h2 class="step-title">{t('room.title')}</h2>
      <p>{t(door?.online && count === 0 ? 'room.none' : 'room.why')}</p>
      {people.length > 1 && (
        <Tick
          value={chosen.length === people.length}
          onChange={(isOn) => setTicked(isOn ? people.map(({ id }) => id) : [])}
          label={<b>{t('room.all')}</b>}
        />
      )}
      <div class="hall-room">
        {people.map((one) => (
          <Tick
            key={one.id}
            value={ticked.includes(one.id)}
            onChange={(isOn) => setTicked(isOn ? [...ticked, one.id] : ticked.filter((id) => id !== one.id))}
            label={<bdi>{labelOf(state, one)}</bdi>}
          />
        ))}
      </div>
      {count > people.length && <p class="hint">{t('room.more', { n: count - people.length })}</p>}
      <Footer class="step-foot">
        <button type="button" class="big" onClick={onClose}>
          {t('count.cancel')}
        </button>
        <button
          type="button"
          class="big main"
          aria-disabled={!canCheckIn}
          onClick={() => canCheckIn && checkIn()}
        >
          {t('room.checkIn', { n: chosen.length })}
        </button>
      </Footer>
    </>
  )
}
