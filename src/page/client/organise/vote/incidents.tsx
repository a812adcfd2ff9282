import type { JSX } from 'preact'
import { isStillListedTwice } from '../../../../meeting/incidents/kinds.ts'
import type { DeskData } from '../../../../meeting/long/data.ts'
import { incidentWords } from '../../ballot/incidents.ts'
import { timeOf } from '../hooks.ts'
import { WithReason } from './with-reason.tsx'
import { BoxAhead } from '../../forms/box-ahead.tsx'
import { t } from './texts.ts'
import { wallTimeOf } from './times.ts'
import { lastMinute } from '../../../../secretariat/last-moment.ts'
import { phaseHas } from '../../../../meeting/voting/phase-kinds.ts'

export const timesIn = ({ zone }: DeskData): Record<'time' | 'end', (instant: string) => string> => ({
  time: (instant) => timeOf({ when: wallTimeOf(instant, zone), zone }),
  end: (instant) => timeOf({ when: lastMinute(wallTimeOf(instant, zone)), zone }),
})

export const isSecondEntry = (incidents: DeskData['incidents'], id: number): boolean =>
  incidents.some((one) => one.type === 'listedTwice' && one.member !== id && one.entries.includes(id))

/** Asks to strike off the extra entry of a voter, while that is possible. */
export function DoubleEntries({ desk }: { desk: DeskData }): JSX.Element | null {
  const found = desk.incidents.filter((one) => isStillListedTwice(one, desk.incidents))
  if (found.length === 0 || !phaseHas(desk.phase, 'awaitsCount')) return null
  return (
    <p class="caution" dir="auto">
      {found.map((one) => incidentWords(one, timesIn(desk), 'officer')).join(' ')}
    </p>
  )
}

/** All that the minutes will say about the time of the vote. */
export function Incidents({ desk }: { desk: DeskData }): JSX.Element | null {
  if (desk.incidents.length === 0) return null
  return (
    <details>
      <summary>{t('incidents', { n: desk.incidents.length })}</summary>
      <ul class="rows">
        {desk.incidents.map((one, n) => (
          <li key={n} dir="auto">
            {incidentWords(one, timesIn(desk))}
          </li>
        ))}
      </ul>
    </details>
  )
}

/** What holds the count, and what an officer can do about it now. */
export function Holds({ desk, reload }: { desk: DeskData; reload: () => Promise<void> }): JSX.Element | null {
  const { meeting, phase, holds, now, until } = desk
  if (phase !== 'interrupted' && holds.length === 0) return null
  const isPostCounted = desk.incidents.some(({ type }) => type === 'postCounted')
  const isShort = holds.some(({ type }) => type === 'fewBallots')
  const ended = isPostCounted ? 'postCounted' : isShort ? 'short' : 'ended'
  const when = phaseHas(phase, 'takesAnswers') ? 'open' : now < until ? 'unopened' : ended
  return (
    <section class="card stack">
      <h3>{t('hold', { when })}</h3>
      <p class="caution" dir="auto">
        {holds.map((one) => incidentWords(one, timesIn(desk), 'officer')).join(' ')}{' '}
        {isShort && desk.terms.byPost && `${t('onlyOnline')} `}
        {t('hold.about', { when })}
      </p>
      <div class="row">
        {!isPostCounted && (
          <a class="button main" href={`#vote/${meeting}/extend`}>
            {t('extend')}
          </a>
        )}
        {desk.actions.includes('count') && (
          <WithReason meeting={meeting} how="count" reload={reload}>
            <BoxAhead lead="always.held" />
          </WithReason>
        )}
      </div>
      {!isPostCounted && holds.some((one) => 'from' in one) && <p class="hint">{t('hold.extension')}</p>}
    </section>
  )
}
