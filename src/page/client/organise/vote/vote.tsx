import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import type { MeetingData, MeetingSummary } from '../../../../association/data.ts'
import { usualRules } from '../../../../secretariat/usual-rules.ts'
import type { Rules } from '../../../../meeting/assembly/data.ts'
import {
  call,
  common,
  Fault,
  goTo,
  Invitations,
  ownZone,
  Papers,
  Places,
  Standing,
  useLoaded,
} from '../hooks.ts'
import type { SectionProps } from '../section.ts'
import { askDesk, useDesk, wasSent } from './desk.ts'
import { type Edited, editedOf, newVote } from './edited.ts'
import { Extension } from './extension.tsx'
import { Forgotten } from './forgotten.tsx'
import { Overview } from './overview.tsx'
import { PaperAnswer } from './paper-answer.tsx'
import { t } from './texts.ts'
import { VoteForm } from './vote-form.tsx'

/** A new vote begins with the rules of the last meeting at which somebody has looked at them, and with its chairs. */
async function startOf(zone: string): Promise<Edited> {
  const earlier = await call<MeetingSummary[]>('GET', '/meetings')
  const last = earlier.find(({ unseen, until }) => !until && !unseen.includes('rules'))
  const rules = last ? await call<Rules>('GET', `/meetings/${last.id}/rules`) : usualRules
  const members = last ? await call<{ id: number }[]>('GET', '/people') : []
  const chairs = (last?.chairs ?? []).map(({ id }) => id).filter((id) => members.some((one) => one.id === id))
  return newVote({ zone, rules, chairs, rulesOf: last?.id ?? null })
}

export function NewVote({ association, onChange }: SectionProps): JSX.Element {
  const { data: first, fault } = useLoaded('new', () => startOf(association.zone ?? ownZone()))
  const open = async (id: number): Promise<void> => {
    await onChange()
    goTo(`vote/${id}`)
  }
  return (
    <div class="stack long-vote">
      <h2>{common('vote.new')}</h2>
      {association.entitled === 0 ? (
        <p>
          <a href="#members">{t('needsMembers')}</a>
        </p>
      ) : first ? (
        <VoteForm organiser={association.organiser.id} first={first} onSaved={open} />
      ) : (
        <Fault>{fault}</Fault>
      )}
    </div>
  )
}

const forms = new Set(['change', 'tellers', 'paper', 'add', 'extend'])

/** `tab` is '' for the overview. */
export function Vote({ id, tab, ...props }: SectionProps & { id: number; tab: string }): JSX.Element {
  const known = useLoaded<MeetingData>(`/meetings/${id}`)
  const running = useDesk(id)
  const [meeting, desk] = [known.data, running.data]
  useEffect(() => void (desk && known.reload()), [desk?.phase, desk?.until])
  const fault = known.fault ?? running.fault
  if (!meeting || !desk) return <Fault>{fault}</Fault>
  const here = `vote/${id}`
  const reload = async (): Promise<void> => void (await Promise.all([known.reload(), running.reload()]))
  const done = async (): Promise<void> => {
    await reload()
    goTo(here)
  }
  const tabs = [
    { place: here, label: common('meeting.overview') },
    { place: `${here}/papers`, label: common('papers') },
    ...(wasSent(desk) ? [{ place: `${here}/invitations`, label: common('invitations') }] : []),
  ]
  return (
    <div class="stack long-vote">
      <div>
        <h2 dir="auto">{meeting.title}</h2>
        <Standing meeting={meeting} />
      </div>
      <Fault>{fault}</Fault>
      {!forms.has(tab) && (
        <Places label={meeting.title} look="tabs" places={tabs} current={tab ? `${here}/${tab}` : here} />
      )}
      {tab === 'change' || tab === 'tellers' ? (
        <VoteForm
          organiser={props.association.organiser.id}
          first={editedOf(meeting, desk)}
          stored={desk.questions}
          isForTellers={tab === 'tellers'}
          onSaved={done}
        />
      ) : tab === 'paper' ? (
        <PaperAnswer
          desk={desk}
          back={here}
          onSend={(paper) => askDesk(id, 'paper', paper)}
          reload={reload}
        />
      ) : tab === 'add' ? (
        <Forgotten desk={desk} onDone={done} />
      ) : tab === 'extend' ? (
        <Extension desk={desk} onDone={done} />
      ) : tab === 'papers' ? (
        <Papers meeting={meeting} onChange={reload} />
      ) : tab === 'invitations' && wasSent(desk) ? (
        <Invitations {...props} meeting={id} />
      ) : (
        <Overview {...props} meeting={meeting} desk={desk} reload={reload} />
      )}
    </div>
  )
}
