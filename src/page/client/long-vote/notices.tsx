import type { JSX } from 'preact'
import type { VoteData } from '../../../meeting/long/data.ts'
import { incidentWords } from '../ballot/incidents.ts'
import { endOf, timeOf } from './times.ts'

/** What has happened while the vote ran, the latest first. */
export function Notices({ data: { notices, phase } }: { data: VoteData }): JSX.Element | null {
  if (notices.length === 0) return null
  return (
    <ul class="notice incidents">
      {notices
        .map((one, n) => (
          <li key={n} dir="auto">
            {incidentWords(one, { time: timeOf, end: endOf }, phase === 'open' ? 'member' : undefined)}
          </li>
        ))
        .reverse()}
    </ul>
  )
}
