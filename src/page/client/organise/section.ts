import type { Overview } from '../../../association/data.ts'

export type SectionProps = {
  association: Overview
  /** Reads `association` again. Call it after a change. */
  onChange: () => Promise<void>
}

/** Shows another section, such as `members` or `meeting/3/invitations`. */
export function goTo(place: string): void {
  location.hash = place
}
