import type { VisitorsData } from './data.ts'

export type VisitorMark = { name: string; present: boolean }

export type VisitorsTypes = {
  command: VisitorMark
  fact: { type: 'visitorsChanged'; names: VisitorsData }
  state: VisitorsData
  stored: VisitorsData
  write: VisitorMark
}
