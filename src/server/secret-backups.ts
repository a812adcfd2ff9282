// Which automatic backups hold what a vote's count has deleted. The rules are the same for every place.

import type { SecretPeriod } from '../hub/door.ts'
import { dayMs } from './backup-shelf.ts'

/** `made` is by the database's clock, as the periods are. A clean backup is known to hold no secrets, whatever its time. */
export type Dated = Readonly<{ made: Date; isClean: boolean }>

/** The backups that hold the secrets of a vote that is over. */
export const holdingSecrets = <Backup extends Dated>(
  backups: readonly Backup[],
  periods: readonly SecretPeriod[],
): Backup[] =>
  backups.filter(
    ({ made, isClean }) =>
      !isClean && periods.some(({ since, until }) => until && since <= made && made <= until),
  )

/** Those of them that may go, now that the backup of `checked` has been read back from the same place. */
export const replacedBy = <Backup extends Dated>(
  checked: Date,
  backups: readonly Backup[],
  periods: readonly SecretPeriod[],
): Backup[] =>
  holdingSecrets(
    backups,
    periods.filter(({ until }) => until && until < checked),
  )

/** Whether a vote's secrets were deleted after the backup of this time. */
export const hasEndedSince = (made: Date, periods: readonly SecretPeriod[]): boolean =>
  periods.some(({ until }) => until && until >= made)

/** The count leaves no backup from the time of its vote, so the one before stays until there is a week of later ones. */
const pinnedMs = 7 * dayMs

/** The last backup from before the secrets of each vote that is running, or has just ended. */
export function lastBeforeSecrets<Backup extends Dated>(
  backups: readonly Backup[],
  periods: readonly SecretPeriod[],
  now: Date,
): Backup[] {
  const oldestFirst = backups.toSorted((one, other) => one.made.getTime() - other.made.getTime())
  const recent = periods.filter(({ until }) => until === null || now.getTime() - until.getTime() < pinnedMs)
  return recent.flatMap(({ since }) => oldestFirst.findLast(({ made }) => made < since) ?? [])
}
