import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { VoteData } from '../../../meeting/long/data.ts'
import { Awaited } from '../kit/awaited.tsx'
import { loadPart } from '../kit/part.ts'
import * as hooks from './hooks.ts'
import type * as incidents from './parts/incidents.ts'
import { t } from './texts.ts'
import { endOf, timeOf } from './times.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'

type Props = { data: VoteData; isFolded?: boolean }

/** Once loaded, it is there from the first drawing of each step on. */
let loaded: typeof incidents | null = null

/** What has happened while the vote ran, the latest first. A long list can be folded, to keep the question or the code in sight. */
export function Notices({ data, isFolded }: Props): JSX.Element | null {
  const { phase, secret } = data
  // A replaced set-up code stands beside the valid one, if the vote has one.
  const notices = data.notices.filter(({ type }) => type !== 'newSetup' || !secret?.isSigned)
  const isNeeded = notices.length > 0
  const [part, setPart] = useState(loaded)
  useEffect(() => {
    if (isNeeded)
      void loadPart<typeof incidents>('incidents', hooks).then((found) => setPart((loaded = found)))
  }, [isNeeded])
  if (!isNeeded) return null
  if (!part) return <Awaited />
  const items = notices
    .map((one, n) => (
      <li key={n} dir="auto">
        {part.incidentWords(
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
