// An organiser prepares or runs a meeting as a person of their own, even if they are a member too.

/** No member has a negative id, and -1 is the system's. The last digit is a person's colour. */
export const deskIdOf = (organiser: number): number => -10 * organiser

export const isOrganiser = (person: number): boolean => person < -1

/** A clerk is an organiser who runs the whole meeting for its chair. Their ids lie below this one. */
const clerksBelow = -2_000_000_000

export const clerkIdOf = (organiser: number): number => clerksBelow + deskIdOf(organiser)

export const isClerk = (person: number): boolean => person < clerksBelow

/** An organiser's drafts are the same whether they prepare or run a meeting. */
export const draftOwnerOf = (person: number): number => (isClerk(person) ? person - clerksBelow : person)

/** The id that an officer has in a meeting. A token or a command has none. */
export function personIdOf({
  type,
  id,
}: Readonly<{ type: string; id?: number | undefined }>): number | undefined {
  if (type === 'organiser' && id !== undefined) return deskIdOf(id)
  return type === 'chair' ? id : undefined
}
