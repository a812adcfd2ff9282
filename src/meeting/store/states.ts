import type { MeetingState } from '../model/view.ts'

const states: readonly MeetingState[] = ['pending', 'open', 'finished', 'closed']

/** Converts the site's numeric code to a state. */
export function stateOf(code: number): MeetingState {
  return states[code] ?? 'closed'
}

/** Converts a state to the site's numeric code. */
export const codeOf = (state: MeetingState): number => states.indexOf(state)
