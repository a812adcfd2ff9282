import { isSamePerson, type Named } from '../../../../meeting/long/data.ts'
import type { Nominations } from './edited.ts'

const without = (all: readonly Named[], some: readonly Named[]): Named[] =>
  all.filter((one) => !some.some((other) => isSamePerson(one, other)))

/** The stored nominees, with what an organiser has added to and removed from those that their page showed. */
export function mergeNominations(
  seen: readonly Named[],
  own: Nominations,
  stored: readonly Named[],
): Nominations {
  const kept = without(stored, without(seen, own.nominees))
  const added = without(own.nominees, [...seen, ...stored])
  return { ...own, nominees: [...kept, ...added] }
}
