/**
 * Whether every name has a seat, and the ballot does not offer to reopen nominations. Voters would then have no choice,
 * so the desk and the votes in advance both ask yes or no for each name. Pages import this file.
 */
export const isUncontested = (
  { seats, reopen }: Readonly<{ seats: number; reopen?: boolean }>,
  names: readonly string[],
): boolean => !reopen && names.length > 0 && names.length <= seats
