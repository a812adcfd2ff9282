import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { voteKinds } from '../../../../association/data.ts'
import { yearOf } from '../../../../association/members/seat-data.ts'
import {
  common,
  DueCard,
  Fault,
  goTo,
  Invitations,
  Papers,
  Places,
  readDueSeats,
  Standing,
  useKindTitle,
  useLoaded,
} from '../hooks.ts'
import type { SectionProps } from '../section.ts'
import { CorrectionsCard, correctionsOf } from './corrections.tsx'
import { askDesk, useDesk } from './desk.ts'
import { editedOf } from './edited.ts'
import { Extension } from './extension.tsx'
import { Forgotten } from './forgotten.tsx'
import { Overview, RareActs } from './overview.tsx'
import { PaperAnswer } from './paper-answer.tsx'
import { PostalCount } from './postal/postal-count.tsx'
import { startOf } from './start.ts'
import { t } from './texts.ts'
import { VoteForm } from './vote-form.tsx'
import { wasSent } from '../../../../meeting/voting/phase-kinds.ts'

/** `tab` names its kind. */
export function NewVote({ association, onChange, tab }: SectionProps & { tab: string }): JSX.Element {
  const kind = voteKinds.find((one) => one === tab) ?? 'members'
  const { data: first, fault } = useLoaded(kind, () => startOf(kind, association))
  const titleOf = useKindTitle()
  const open = async (id: number): Promise<void> => {
    await onChange()
    goTo(`vote/${id}`)
  }
  return (
    <div class="stack long-vote">
      <div class="spread">
        <h2>{titleOf(kind)}</h2>
        <p class="hint">{t('step.first')}</p>
      </div>
      {kind === 'election' && first?.group === null && <WhoIsDue year={yearOf(first.until)} />}
      {association.entitled === 0 ? (
        <p>
          <a href="#members">{t('needsMembers')}</a>
        </p>
      ) : kind === 'board' && first?.members?.length === 0 ? (
        <p>
          <a href="#board/vote">{t('needsBoard')}</a>
        </p>
      ) : first ? (
        <VoteForm
          organiser={association.organiser.id}
          first={first}
          startFor={(group) => startOf(kind, association, group)}
          onSaved={open}
        />
      ) : (
        <Fault>{fault}</Fault>
      )}
    </div>
  )
}

function WhoIsDue({ year }: { year: number }): JSX.Element {
  const { data: due, fault } = useLoaded(`due ${year}`, () => readDueSeats(year))
  return due ? <DueCard due={due} /> : <Fault>{fault}</Fault>
}

const forms = new Set(['change', 'tellers', 'paper', 'post', 'add', 'extend'])

/** `tab` is '' for the overview. */
export function Vote({ id, tab: wanted, ...props }: SectionProps & { id: number; tab: string }): JSX.Element {
  const known = useLoaded(`/meetings/${id}`)
  const running = useDesk(id)
  const [meeting, desk] = [known.data, running.data]
  useEffect(() => void (desk && known.reload()), [desk?.phase, desk?.until])
  const fault = known.fault ?? running.fault
  if (!meeting || !desk) return <Fault>{fault}</Fault>
  // A second officer may have confirmed the postal count meanwhile.
  const tab = wanted === 'post' && !desk.post ? '' : wanted
  const here = `vote/${id}`
  const reload = async (): Promise<void> => {
    await Promise.all([known.reload(), running.reload()])
  }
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
      <div class="page-head">
        <h2 dir="auto">{meeting.title}</h2>
        <Standing meeting={meeting} />

        {!forms.has(tab) && <RareActs {...props} meeting={meeting} desk={desk} reload={reload} />}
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
          papers={meeting.papers}
          isForTellers={tab === 'tellers'}
          isSent={desk.phase !== 'draft'}
          onSaved={done}
        />
      ) : tab === 'paper' ? (
        <PaperAnswer
          desk={desk}
          back={here}
          onSend={(paper) => askDesk(id, 'paper', paper)}
          reload={reload}
        />
      ) : tab === 'post' && desk.post ? (
        <PostalCount desk={desk} post={desk.post} reload={reload} onDone={done} />
      ) : tab === 'correct' && correctionsOf(desk).length > 0 ? (
        <CorrectionsCard desk={desk} reload={reload} />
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
