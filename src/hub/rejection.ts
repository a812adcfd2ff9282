/**
 * The negative answer to one command; nothing changes and the connection stays. `text`: what the person reads. `again`:
 * the command was valid and may be resent. `reason`: the label for metrics, without variable names or numbers.
 */
export type Rejection = { type: 'rejection'; text: string; again: boolean; reason: string } & Coded

/** What the text says, for doors whose clients word it themselves. */
type Coded = { code?: string; values?: Readonly<Record<string, string | number>> }

/** Creates a `Rejection`. A text with variable parts needs a constant `reason`. */
export function reject(
  text: string,
  { again = false, reason = text, ...coded }: { again?: boolean; reason?: string } & Coded = {},
): Rejection {
  return { type: 'rejection', text, again, reason, ...coded }
}

/** Distinguishes a rejection from a successful result. */
export function isRejection(value: unknown): value is Rejection {
  return typeof value === 'object' && value !== null && 'type' in value && value.type === 'rejection'
}
