import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { visitorLimits } from '../../../../meeting/parts/visitors/data.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { LimitedInput } from '../../kit/limited.tsx'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { t } from './texts.ts'
import './guests.css'

function GuestForm({ onDone }: { onDone: () => void }): JSX.Element {
  const { client } = useTools()
  const [name, setName] = useState('')
  function submit(event: Event): void {
    event.preventDefault()
    if (name.trim() !== '') client.give({ type: 'visitor', name, present: true })
    onDone()
  }
  return (
    <form class="guest-form" onSubmit={submit}>
      <LimitedInput
        takesFocus={name === ''}
        aria-label={t('guest.name')}
        placeholder={t('guest.name')}
        limit={visitorLimits.characters}
        value={name}
        onInput={({ currentTarget }) => setName(currentTarget.value)}
      />
      <button>{t('guest.mark')}</button>
    </form>
  )
}

/** A button for each guest, which is pressed while they are present, and one that adds a guest by name. */
export function GuestButtons({ state: { hall } }: { state: State }): JSX.Element {
  const { client } = useTools()
  const [isAdding, setAdding] = useState(false)
  const [struck, strike] = useState<string | null>(null)
  return (
    <>
      {hall.door?.guests?.map(({ id, name, isPresent }) => (
        <button
          key={id}
          type="button"
          dir="auto"
          aria-pressed={isPresent}
          onClick={() => client.give({ type: 'checkin', user: id, way: isPresent ? null : 'paper' })}
        >
          {t('guest.seat', { name })}
        </button>
      ))}
      {hall.visitors?.map((name) => (
        <button key={name} type="button" dir="auto" aria-pressed onClick={() => strike(name)}>
          {t('guest.seat', { name })}
        </button>
      ))}
      {struck !== null && (
        <AskDialog
          title={t('guest.seat', { name: struck })}
          yes={t('guest.strike')}
          no={t('count.cancel')}
          onYes={() => client.give({ type: 'visitor', name: struck, present: false })}
          onClose={() => strike(null)}
        >
          <p>{t('guest.strikeMore')}</p>
        </AskDialog>
      )}
      {isAdding ? (
        <GuestForm onDone={() => setAdding(false)} />
      ) : (
        <button type="button" onClick={() => setAdding(true)}>
          {t('guest.add')}
        </button>
      )}
    </>
  )
}
