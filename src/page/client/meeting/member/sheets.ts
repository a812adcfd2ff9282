import { replaceAddress } from '../../kit/tab.ts'
import type { Refusal } from '../../live/state.ts'

/** A form that takes the place of a tab until it is sent or left. */
export type Sheet =
  | { type: 'proxy' | 'motion' | 'propose' | 'request' | 'amendAny' }
  | { type: 'amend' | 'nominate'; item: number }

export type Open = (sheet: Sheet) => void

/** The form that a link with `#proxy`, `#motion` or `#amend` asks for. A reload does not open it again. */
export function takeLinkedSheet(): Sheet | null {
  const type = location.hash.slice(1)
  if (type !== 'proxy' && type !== 'motion' && type !== 'amend') return null
  replaceAddress(location.pathname + location.search)
  return { type: type === 'amend' ? 'amendAny' : type }
}

/** The forms for these commands can be long, so they show a refusal themselves, beside their button. */
export const isOfLongForm = ({ command }: Refusal): boolean =>
  command?.type === 'amend' || command?.type === 'motion' || command?.type === 'propose'
