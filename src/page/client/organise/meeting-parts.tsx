import type { JSX } from 'preact'
import type { MeetingSummary } from '../../../association/data.ts'
import { addressOf, inNewTab } from './api.ts'
import { t } from './texts.ts'
import { timeOf } from './when.ts'
import { lastMinute } from '../../../secretariat/last-moment.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'

/** A meeting's time and state. */
export function Standing({ meeting }: { meeting: MeetingSummary }): JSX.Element {
  const { state, invited, chairs, until, phase, zone } = meeting
  return (
    <>
      <div class="when-and-state">
        <p>
          {until
            ? t('vote.times', {
                // A vote without minutes was called off before it began.
                phase: phaseHas(phase, 'isFinished') && !meeting.hasMinutes ? 'waiting' : (phase ?? ''),
                when: timeOf(meeting),
                until: timeOf({ when: lastMinute(until), zone }),
              })
            : timeOf(meeting)}
        </p>
        <p class="row hint">
          <span class={state === 'open' ? 'pill on' : 'pill'}>
            {phase
              ? t('vote.phase', { phase: meeting.hasLateTellers ? 'tellers' : phase })
              : t('meeting.state', { state })}
          </span>
          {t(until ? 'vote.invited' : 'meeting.invited', { n: invited })}
        </p>
      </div>
      {state !== 'over' && chairs.length === 0 && <p class="fault">{t('refused.noChair')}</p>}
    </>
  )
}

type VisitProps = {
  meeting: MeetingSummary
  to: 'run' | 'minutes' | 'minutes.json' | 'minutes.write' | 'vote' | 'election.bel' | 'election.proofs.json'
  isMain?: boolean
  isLink?: boolean
  children: string
}

/** Opens one of the meeting's own pages, under the organiser's name. Only a ballot's preview has no way back, and so gets a tab. */
export function Visit({ meeting, to, isMain, isLink, children }: VisitProps): JSX.Element {
  const address = addressOf(`/meetings/${meeting.id}/visit?to=${to}${to === 'minutes' ? '&form=short' : ''}`)
  return (
    <a
      class={isLink ? 'link' : isMain ? 'button main' : 'button'}
      href={address}
      {...(to === 'vote' && inNewTab)}
    >
      {children}
    </a>
  )
}
