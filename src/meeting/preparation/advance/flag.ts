import { onOff } from '../../../config/flag.ts'
import type { Outcome } from '../../../hub/door.ts'
import { AdvanceAffected } from './guard.ts'

export const advanceFlag = { advanceknown: { ...onOff, help: 'go on although it concerns votes in advance' } }

/** The outcome of a command that `guardAdvance` has rolled back. Any other error is thrown again. */
export function askFirst(error: unknown): Outcome {
  if (!(error instanceof AdvanceAffected)) throw error
  return {
    text: `nothing is changed: ${error.message}. With -advanceknown it is done, and their members are told`,
    ok: false,
  }
}
