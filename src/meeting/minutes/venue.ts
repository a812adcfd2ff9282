import type { MinutesFacts } from './facts.ts'
import type { Held } from '../parts/details/data.ts'

/** Where the members were: as the chair has stated, or else as they were invited. */
export function venueOf({ convened, hasCall, details }: MinutesFacts): Held {
  if (convened) return convened.held === 'hall' && hasCall ? 'both' : convened.held
  if (!hasCall) return 'hall'
  return details?.place ? 'both' : 'online'
}
