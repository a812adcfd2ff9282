/**
 * Whether every name has a seat, and the ballot does not offer to reopen nominations. Voters would then have no choice,
 * so the desk and the votes in advance both ask yes or no for each name. Pages import this file.
 */
export const isUncontested = (
  { seats, reopen }: Readonly<{ seats: number; reopen?: boolean }>,
  names: readonly string[],
): boolean => !reopen && names.length > 0 && names.length <= seats

/** Whether the ballot asks about one candidate alone. It then has a motion's three answers, and no mark is an abstention. */
export const isOnOneName = (election: Readonly<{ method: string }> | undefined, names: number): boolean =>
  election?.method === 'each' && names === 1

type Kept<Least> = { seats: number; by?: 'heads' | 'shares'; leastCast?: Least }

/** The election as yes or no for each name. It still counts heads or shares, and needs as many votes. */
export const onEachName = <Least>({
  seats,
  by,
  leastCast,
}: Kept<Least>): Kept<Least> & { method: 'each' } => ({
  method: 'each',
  seats,
  ...(by && { by }),
  ...(leastCast && { leastCast }),
})
