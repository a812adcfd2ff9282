import type { Details, Statement } from './data.ts'

type Given = Partial<Omit<Details, 'convened'>> & { seen?: 'agenda'; base?: Record<string, number> }

export type DetailsTypes = {
  /** Omitted fields stay unchanged. */
  command: Given | { convened: Statement }
  fact: { type: 'detailsChanged'; details: Details }
  state: Details
  stored: Details | null
  write: Given | { convened: Statement; by: string }
}
