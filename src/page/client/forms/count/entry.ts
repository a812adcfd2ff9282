import type { Count } from '../../../../meeting/voting/data.ts'
import type { Asked } from '../../ballot/terms.ts'

/** What each form of a count gets: what is written down so far, and a way to change it. */
export type EntryProps = { poll: Asked; entry: Count; onChange: (entry: Count) => void }

export const papersIn = ({ votes, totals, rankings, invalid = 0 }: Count): number =>
  (votes?.length ?? totals?.papers ?? rankings?.length ?? 0) + invalid
