import type { JSX } from 'preact'
import type { VoteData } from '../../../meeting/long/data.ts'
import { incidentWords } from '../ballot/incidents.ts'
import { t } from './texts.ts'
import { endOf, timeOf } from './times.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'

type Props = { data: VoteData; isFolded?: boolean }

/** What has happened while the vote ran, the latest first. A long list can be folded, to keep the question or the code in sight. */
export function Notices({ data, isFolded }: Props): JSX.Element | null {
  const { phase, secret } = data
  // A replaced set-up code stands beside the valid one, if the vote has one.
  const notices = data.notices.filter(({ type }) => type !== 'newSetup' || !secret?.isSigned)
  if (notices.length === 0) return null
  const items = notices
    .map((one, n) => (
      <li key={n} dir="auto">
        {incidentWords(
          one,
          { time: timeOf, end: endOf },
          phaseHas(phase, 'takesAnswers') ? 'member' : undefined,
        )}
      </li>
    ))
    .reverse()
  const folded = isFolded && items.length > 2 ? items.splice(1) : []
  return (
    <ul class="notice incidents">
      {items}
      {folded.length > 0 && (
        <li>
          <details>
            <summary>{t('notices.earlier', { n: folded.length })}</summary>
            <ul class="incidents">{folded}</ul>
          </details>
        </li>
      )}
    </ul>
  )
}
