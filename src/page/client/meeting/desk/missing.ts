import type { Missing } from '../../live/assembly/protocol.ts'
import { t } from '../../forms/terms/texts.ts'

/**
 * The list of missing votes as it can stand beside a count that lacks `left`; null if it cannot. The two come in
 * different frames, so either may be the older one. In a crowd the list is only a sample, and takes its number from the
 * count.
 */
export function missingNow(told: Missing, left: number): Missing | null {
  if (told.count === left) return told
  const isSample = Math.min(told.count, left) > told.people.length
  return isSample ? { ...told, count: left, lost: Math.min(told.lost, left) } : null
}

export const fewNames = 6

/** The first of these names, and how many more of `count` there are. */
export function fewNamesOf(names: readonly string[], count: number): string {
  const shown = names.slice(0, fewNames)
  const more = count - shown.length
  return t.list(more > 0 ? [...shown, t('voting.others', { n: more })] : shown)
}
