import type { Details } from './data.ts'

export type DetailsTypes = {
  /** Omitted fields stay unchanged. */
  command: Partial<Details>
  fact: { type: 'detailsChanged'; details: Details }
  state: Details
  stored: Details | null
  write: Partial<Details>
}
