import type { JSX } from 'preact'
import type { UnderWay } from '../../../association/home/data.ts'
import { lastMinute } from '../../../secretariat/last-moment.ts'
import { Gauge } from '../ballot/gauge.tsx'
import { useLoaded } from './api.ts'
import { Fault } from './controls.tsx'
import { DecisionList } from './decisions.tsx'
import { t } from './texts.ts'
import { timeOf } from './when.ts'
import { phaseHas } from '../../../meeting/voting/phase-kinds.ts'

/** The first page, below what needs the organiser. */
export function Home({ mailsOnly }: { mailsOnly: boolean }): JSX.Element {
  const running = useLoaded('/under-way')
  const recent = useLoaded(`/decisions?language=${t.language}&limit=5`)
  const decisions = recent.data?.decisions ?? []
  return (
    <>
      <Fault>{running.fault ?? recent.fault}</Fault>
      <section class="home">
        <h2>{t('home.underWay')}</h2>
        <ul class="card rows entries">
          {running.data?.map((one) => (
            <Running key={one.id} meeting={one} mailsOnly={mailsOnly} />
          ))}
          {running.data?.length === 0 && <li class="hint">{t('home.nothing')}</li>}
        </ul>
      </section>
      {decisions.length > 0 && (
        <section class="home">
          <h2>{t('home.decisions')}</h2>
          <DecisionList decisions={decisions} />
        </section>
      )}
    </>
  )
}

function standOf({ phase, state, when, until, zone, hasLateTellers }: UnderWay): string {
  if (hasLateTellers) return t('vote.phase', { phase: 'tellers' })
  const time = (wall: string): string => timeOf({ when: wall, zone }, 'long')
  if (!phase || !until) return state === 'open' ? t('meeting.state', { state }) : time(when)
  if (!phaseHas(phase, 'invites')) return t('vote.phase', { phase })
  return t('home.time', { phase, when: time(phaseHas(phase, 'takesAnswers') ? lastMinute(until) : when) })
}

function Running({ meeting, mailsOnly }: { meeting: UnderWay; mailsOnly: boolean }): JSX.Element {
  const { id, title, phase, invited, isForAll, voters, voted, counts } = meeting
  const here = `#${phase ? 'vote' : 'meeting'}/${id}`
  const { all = 0, unsent = 0, toInvite = 0, outdated = 0, waiting = 0 } = counts ?? {}
  const task = unsent === 0 ? 'change' : toInvite > 0 || mailsOnly ? 'send' : 'print'
  const facts = [
    meeting.body ?? (isForAll ? t('home.all') : t('meeting.invited', { n: invited })),
    standOf(meeting),
    meeting.comments > 0 && t('home.comments', { n: meeting.comments }),
  ]
  return (
    <li>
      <div>
        <a class="whole" href={here} dir="auto">
          {title}
        </a>
        <p class="hint">{facts.filter(Boolean).join(' · ')}</p>
      </div>
      {phase && voters > 0 ? (
        <p class="row">
          <Gauge value={voted} of={voters} /> {t('home.voted', { n: voted, of: voters })}
        </p>
      ) : (
        counts && (
          <p>
            {waiting > 0
              ? t('home.waiting', { n: waiting })
              : t('home.invited', { n: all - unsent, of: all })}
          </p>
        )
      )}
      {unsent + outdated > 0 && waiting === 0 && (
        <a class="link" href={`${here}/invitations`}>
          {t(`home.${task}`, { n: unsent })}
        </a>
      )}
    </li>
  )
}
