import type { State } from '../../live/state.ts'
import { s } from './sheet-texts.ts'

export const canMove = ({ meeting, isGuest, details }: State): boolean =>
  meeting?.state === 'pending' && !isGuest && !details.motions?.isOver

/** Until when motions can be submitted, or could be; '' if the rules set no day. */
export function motionDeadline({ details: { motions } }: State, language: string): string {
  if (!motions) return ''
  const day = new Date(motions.lastDay).toLocaleDateString(language, {
    day: 'numeric',
    month: 'long',
    timeZone: 'UTC',
  })
  return s(motions.isOver ? 'motion.over' : 'motion.until', { day })
}
