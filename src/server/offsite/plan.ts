// When an off-site backup is due, and which ones stay.

import { dayMs } from '../backup-shelf.ts'
import type { Dated } from '../secret-backups.ts'
import type { Inventory, Offsite } from './store.ts'

const hourMs = 3_600_000
/** It leaves time to make and send the next one within the hour. */
const busyMs = 45 * 60_000

export function isDue({ copiedAt, activity, now }: Offsite, activityNow: string): boolean {
  return (
    !copiedAt || Math.abs(now.getTime() - copiedAt.getTime()) >= (activity === activityNow ? dayMs : busyMs)
  )
}

/** Why backups do not arrive; null if they do. */
export function troubleOf({ failure, copiedAt, nextAt, now, inventory }: Offsite): string | null {
  const { foreign } = inventory
  // The other server sends at least one a day.
  if (failure === null && foreign && now.getTime() - Date.parse(foreign.at) < 2 * dayMs)
    return `another server sends this association's backups there too (${foreign.file}), so the newest may lack votes: stop one of the two`
  const dueAt = copiedAt ? copiedAt.getTime() + dayMs : nextAt.getTime()
  return (
    failure ??
    (now.getTime() > dueAt + hourMs ? 'one is overdue: a server with -backups or -data has to run' : null)
  )
}

/** What the operator should know though backups arrive. */
export function caveatsOf({ unchecked, undeleted, keptSecrets }: Inventory): string[] {
  return [
    ...(unchecked ? [`${unchecked.name} has arrived, but could not be read back: ${unchecked.reason}`] : []),
    ...(undeleted ? [undeleted] : []),
    ...(keptSecrets ? [`backups with a finished vote's secrets are still there: ${keptSecrets}`] : []),
  ]
}

/** Several associations may share a place. */
export const prefixOf = (owner: string): string => `plenum-${owner}-`

export const nameOf = (owner: string, made: Date, isClean = false): string =>
  `${prefixOf(owner)}${made.toISOString().replaceAll(':', '')}${isClean ? '-clean' : ''}.age`

/** A name of `nameOf`, with its time. */
export const dated = (name: string): Dated & Readonly<{ name: string }> => ({
  name,
  made: new Date(name.replace(/^plenum-\w+-(.{13})(\d\d)(.*Z).*$/, '$1:$2:$3')),
  isClean: name.endsWith('-clean.age'),
})

/** The association's backups in the XML of a listing. Their names have no character that XML or a URL would escape. */
export const namesIn = (listing: string, owner: string): string[] => [
  ...new Set(
    listing.match(new RegExp(`(?<=[>/])${prefixOf(owner)}[\\d-]{10}T[\\d.]{10}Z(?:-clean)?\\.age(?=<)`, 'g')),
  ),
]

export const isBackupName = (name: string, owner: string): boolean => namesIn(`>${name}<`, owner)[0] === name

/** The backups that may go to make room, the oldest first. The newest two stay, and those that are `exempt`. */
export const expendableOf = (names: readonly string[], exempt: readonly (string | undefined)[]): string[] =>
  names
    .toSorted()
    .slice(0, -2)
    .filter((name) => !exempt.includes(name))

/**
 * Besides `fresh`, five stay, and the last of each of seven days and three months. Later ones than `fresh` show that a
 * clock was or is wrong. They are counted apart, so that neither group pushes out the other.
 */
export const surplusOf = (names: readonly string[], fresh: string): string[] =>
  [names.filter((name) => name < fresh), names.filter((name) => name > fresh)].flatMap(surplusAmong)

function surplusAmong(names: readonly string[]): string[] {
  const sorted = names.toSorted()
  const lastOfEach = (rest: RegExp, count: number): string[] =>
    [...new Map(sorted.map((name) => [name.replace(rest, ''), name])).values()].slice(-count)
  const kept = new Set([...sorted.slice(-5), ...lastOfEach(/T.*/, 7), ...lastOfEach(/-\d\dT.*/, 3)])
  return sorted.filter((name) => !kept.has(name))
}
