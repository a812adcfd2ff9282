// An organiser prepares a meeting as a person of their own, even if they are a member too.

/** No member has a negative id, and -1 is the system's. The last digit is a person's colour. */
export const deskIdOf = (organiser: number): number => -10 * organiser

export const isOrganiser = (person: number): boolean => person < -1
