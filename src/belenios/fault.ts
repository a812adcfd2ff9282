/** Something in the archive is not as the protocol demands. The message says what. */
export class Fault extends Error {
  /** Set if a teller's page has plain words for it. */
  kind: 'key' | 'setup' | 'unsigned' | 'few' | 'tally' | 'second' | 'shuffles' | 'weights' | undefined
}

/** The archive may be sound, but has something that this code does not know. The message continues "It has". */
export class Unknown extends Error {}

/** @throws Fault */
export function demand(holds: unknown, fault: string, kind?: Fault['kind']): asserts holds {
  if (!holds) throw Object.assign(new Fault(fault), { kind })
}

/** Pairs two lists, which must have the same length. `what` names the entries of the second. */
export function paired<One, Other>(
  ones: readonly One[],
  others: readonly Other[],
  what: string,
): [One, Other][] {
  demand(ones.length === others.length, `it has ${others.length} ${what} instead of ${ones.length}`)
  return ones.map((one, at) => [one, others[at] as Other])
}
