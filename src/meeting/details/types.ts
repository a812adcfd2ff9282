import type { Details, Statement } from './data.ts'

export type DetailsTypes = {
  /** Omitted fields stay unchanged. */
  command: Partial<Omit<Details, 'convened'>> | { convened: Statement }
  fact: { type: 'detailsChanged'; details: Details }
  state: Details
  stored: Details | null
  write: Partial<Omit<Details, 'convened'>> | { convened: Statement; by: string }
}
