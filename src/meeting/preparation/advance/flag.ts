import { onOff } from '../../../config/flag.ts'
import type { Outcome } from '../../../hub/door.ts'
import { AdvanceAffected, type AdvanceEffect, type AdvanceKnown } from './guard.ts'

export const advanceFlag = {
  advanceknown: {
    ...onOff,
    default: '',
    parse: (text: string): AdvanceKnown => (text === '' ? null : onOff.parse(text)),
    help: 'go on although votes in advance lapse; with =false, stop if any is concerned',
  },
}

export const advanceKnownIn = ({ advanceknown }: Readonly<Record<string, unknown>>): AdvanceKnown =>
  typeof advanceknown === 'boolean' ? advanceknown : null

/** Adds a warning on standard error if the command has touched votes in advance. */
export function withAdvanceWarning(outcome: Outcome, effect: AdvanceEffect | null): Outcome {
  if (!effect?.votes) return outcome
  const warning = `warning: this concerns ${effect.votes} votes in advance, of which ${effect.lapsing} have lapsed; the minutes will say so`
  return { ...outcome, aside: outcome.aside ? `${outcome.aside}\n${warning}` : warning }
}

/** The outcome of a command that `guardAdvance` has rolled back. Any other error is thrown again. */
export function askFirst(error: unknown): Outcome {
  if (!(error instanceof AdvanceAffected)) throw error
  return {
    text: `nothing is changed: ${error.message}. With -advanceknown it is done, and their members are told`,
    ok: false,
  }
}
