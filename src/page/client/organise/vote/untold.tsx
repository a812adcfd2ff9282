import type { JSX } from 'preact'
import type { DeskData } from '../../../../meeting/long/data.ts'
import { incidentWords } from '../../ballot/incidents.ts'
import { timesIn } from './incidents.tsx'
import { t } from './texts.ts'
import { Names } from './turnout.tsx'
import { isSeatChange } from '../../../../meeting/voting/seats.ts'

/** Names the members whom the organiser has to tell of an incident in another way. */
export function Untold({ desk }: { desk: DeskData }): JSX.Element | null {
  const untold = desk.untold.filter(({ incident }) =>
    desk.calledOff === null ? !desk.results || isSeatChange(incident) : incident.type === 'calledOff',
  )
  if (untold.length === 0) return null
  return (
    <section class="card stack">
      <h3>{t('untold')}</h3>
      {untold.map(({ incident, names }, n) => (
        <div key={n}>
          <p class="hint" dir="auto">
            {incidentWords(incident, timesIn(desk))}
          </p>
          <Names lead={t('untold.names')} names={names} />
        </div>
      ))}
    </section>
  )
}
