import type { JSX } from 'preact'
import type { State } from '../../live/state.ts'
import { opening } from '../desk/actions.ts'
import { ActionButton } from '../desk/buttons.tsx'
import type { Seating } from './attendance.tsx'
import { t } from './texts.ts'
import { dayText } from '../../kit/day-text.ts'

/** A meeting whose day has passed is typed up, unless it is held today after all. */
export function OpenButtons({ state, seating }: { state: State; seating: Seating }): JSX.Element {
  const { isPast } = state.details
  const common = { state, onChange: () => undefined, isHeld: seating.isBusy }
  return (
    <>
      <ActionButton
        {...common}
        action={{ ...opening(state), give: [...seating.checkIns, { type: 'open' }] }}
        look={isPast ? 'link' : 'main'}
      />
      {isPast && (
        <ActionButton
          {...common}
          action={{ says: 'do.typeUp', give: [...seating.checkIns, { type: 'open', isTypedUp: true }] }}
          look="main"
        />
      )}
    </>
  )
}

/** Says which day the minutes will bear. */
export function TypingUp({ state: { details, meeting } }: { state: State }): JSX.Element | null {
  const { begins, timezone, typedUpBy } = details
  const isMeant = meeting?.state === 'pending' ? details.isPast : typedUpBy !== undefined
  if (!isMeant || begins === undefined) return null
  const day = new Date(begins).toLocaleDateString('sv', timezone ? { timeZone: timezone } : {})
  return <p class="hint">{t('typingUp', { day: dayText(day, t.language) })}</p>
}
