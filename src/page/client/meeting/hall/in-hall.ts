import type { State } from '../../live/state.ts'

/** Whether the meeting has a place and no call, so that people speak aloud and seldom write. */
export const isInHall = ({ details }: State): boolean => details.place !== '' && details.call === ''
