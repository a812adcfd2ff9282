import type { State } from '../../live/state.ts'

/** Somebody's name at the door: with their number, if another has the same. */
export function labelOf({ hall }: State, { id, name }: { id: number; name: string }): string {
  const namesake = hall.door?.namesakes?.find((one) => one.id === id)
  return namesake ? `${name} (${namesake.number})` : name
}
