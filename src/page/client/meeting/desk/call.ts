import type { State } from '../../live/state.ts'

/** Whether the meeting has a video call, so that members may be at home and the desk may be on a shared screen. */
export const hasCall = ({ details }: State): boolean => details.call !== ''
