/**
 * The negative answer to one command; nothing changes and the connection stays. `text`: what the person reads. `again`:
 * the command was valid and may be resent. `reason`: the label for metrics, without variable names or numbers.
 */
export type Rejection = { type: 'rejection'; text: string; again: boolean; reason: string }

/** Creates a `Rejection`. A text with variable parts needs a constant `reason`. */
export function reject(text: string, { again = false, reason = text } = {}): Rejection {
  return { type: 'rejection', text, again, reason }
}

/** Distinguishes a rejection from a successful result. */
export function isRejection(value: unknown): value is Rejection {
  return typeof value === 'object' && value !== null && 'type' in value && value.type === 'rejection'
}
