import { editionOf } from './edition.ts'
import type { MinutesFacts } from './facts.ts'
import type { Held } from '../parts/details/data.ts'

/** Where the members were: as the chair has stated, or else as they were invited. Older minutes assume a hall. */
export function venueOf(facts: MinutesFacts): Held {
  const { convened, hasCall, details } = facts
  if (!editionOf(facts).tellsHallFromCall) return 'hall'
  if (convened) return convened.held === 'hall' && hasCall ? 'both' : convened.held
  if (!hasCall) return 'hall'
  return details?.place ? 'both' : 'online'
}
