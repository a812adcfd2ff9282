import type { JSX } from 'preact'
import { useEffect, useMemo, useState } from 'preact/hooks'
import type { MeetingData } from '../../../association/data.ts'
import { clerkIdOf } from '../../../secretariat/organiser-id.ts'
import { headingsName, ownerName } from '../forms/unsaved/names.ts'
import { UnsavedTexts } from '../forms/unsaved/unsaved-texts.tsx'
import { openLastVault } from '../kit/vault.ts'
import { call, useAnswer, useLoaded } from './api.ts'
import { useAwaiting } from './awaiting.ts'
import { Apologies, EarlierMinutes } from './business.tsx'
import { Asking, Fault, Places } from './controls.tsx'
import { Guests } from './guests.tsx'
import { Invitations, MailsDue, useList } from './invitations/index.tsx'
import { MeetingForm } from './meeting-form.tsx'
import { OpenItems } from './open-items.tsx'
import { Standing, Visit } from './meeting-parts.tsx'
import { Papers } from './papers.tsx'
import { PreparePart } from './prepare-part.tsx'
import { goTo, type SectionProps } from './section.ts'
import { t } from './texts.ts'
import { VotePart } from './vote-part.tsx'
import { NewBoard } from './new-board.tsx'
import type { InvitationList } from '../../../association/invitations/data.ts'
import { useBoardName } from './board-name.ts'
import { MoreMenu } from './more-menu.tsx'
import { openMeetingDrafts } from '../forms/unsaved/former.ts'

/** What a chair still has to do before the invitations go out, in sentences. */
const toPrepare = ({ state, items, unseen }: MeetingData): string[] => [
  ...unseen.map((one) => t(`unseen.${one}`)),
  ...(state === 'pending' && items === 0 ? [t('meeting.noAgenda')] : []),
]

const awaitsInvitations = ({ state }: MeetingData, list: InvitationList | null): boolean =>
  state === 'pending' && !list?.convening?.ways.length

/** `tab` is '' for the overview. */
export function Meeting({ id, tab, ...props }: SectionProps & { id: number; tab: string }): JSX.Element {
  // Each tab asks anew, because the desk may have changed the meeting meanwhile.
  const loaded = useAnswer(`${id}/${tab}`, () => call('GET', `/meetings/${id}`))
  const { data: meeting, fault, reload } = loaded
  const isVote = Boolean(meeting?.until)
  useAwaiting(loaded.isLoading || isVote)
  useEffect(() => {
    if (isVote && location.hash.startsWith('#meeting/')) location.replace(`#vote/${id}${tab && `/${tab}`}`)
  }, [isVote])
  if (!meeting || isVote) return <Fault>{fault}</Fault>
  const here = `meeting/${id}`
  const isOverview = tab === '' || tab === 'send'
  const mayPrepare = meeting.state === 'pending' && !props.association.mailsOnly
  const tabs = [
    { place: here, label: t('meeting.overview') },
    ...(mayPrepare ? [{ place: `${here}/prepare`, label: t('prepare') }] : []),
    { place: `${here}/papers`, label: t('papers') },
    { place: `${here}/invitations`, label: t('invitations') },
    ...(meeting.takesAdvance || meeting.hasAdvanceIncidents
      ? [{ place: `${here}/advance`, label: t('advance') }]
      : []),
  ]
  const saved = async (): Promise<void> => {
    await reload()
    goTo(here)
  }
  return (
    <>
      <div class="page-head">
        <h2 dir="auto">{meeting.title}</h2>
        <Standing meeting={meeting} />

        {isOverview && <RareActs {...props} meeting={meeting} />}
      </div>
      <Fault>{fault}</Fault>
      {tab !== 'change' && (
        <Places
          label={meeting.title}
          look="tabs"
          places={tabs}
          current={isOverview ? here : `${here}/${tab}`}
        />
      )}
      {tab === 'change' ? (
        <MeetingForm association={props.association} meeting={meeting} onSaved={saved} />
      ) : tab === 'prepare' && mayPrepare ? (
        <Prepare meeting={meeting} onChange={() => void Promise.all([reload(), props.onChange()])} />
      ) : tab === 'papers' ? (
        <>
          <Papers meeting={meeting} onChange={reload} />
          <EarlierMinutes meeting={meeting} onChange={reload} />
        </>
      ) : tab === 'apologies' ? (
        <Apologies meeting={meeting} />
      ) : tab === 'advance' && (meeting.takesAdvance || meeting.hasAdvanceIncidents) ? (
        <VotePart {...props} id={String(id)} tab={tab} />
      ) : tab === 'guests' ? (
        <Guests meeting={meeting} onChange={reload} />
      ) : tab === 'invitations' ? (
        <>
          {toPrepare(meeting).length > 0 && (
            <p class={meeting.unseen.length > 0 ? 'caution' : 'hint'}>
              {toPrepare(meeting).join(' ')}{' '}
              <a class="link" href={mayPrepare ? `#${here}/prepare` : `#${here}`}>
                {t('meeting.prepareFirst')}
              </a>
            </p>
          )}
          {meeting.takesAdvance && !props.association.hasOffsite && <p class="hint">{t('offsite.none')}</p>}
          <Invitations {...props} meeting={id} />
        </>
      ) : (
        <>
          {meeting.state === 'pending' && <OpenItems meeting={meeting} onChange={reload} />}
          <Overview {...props} meeting={meeting} />
        </>
      )}
    </>
  )
}

function Prepare({ meeting, onChange }: { meeting: MeetingData; onChange: () => void }): JSX.Element {
  const isToInvite = awaitsInvitations(meeting, useLoaded(`/meetings/${meeting.id}/invitations`).data)
  return (
    <PreparePart
      meeting={meeting.id}
      generalOn={meeting.members === null ? meeting.when : null}
      isToInvite={isToInvite}
      onChange={onChange}
    />
  )
}

function UnsavedOfMeeting({
  meeting: { id, state },
  person,
}: {
  meeting: MeetingData
  person: number
}): JSX.Element {
  const deskVault = openLastVault(ownerName(id, person))
  const drafts = useMemo(
    () => openMeetingDrafts(person, id, state === 'over' ? deskVault : null),
    [person, id, state],
  )
  return (
    <UnsavedTexts
      drafts={drafts}
      headings={deskVault?.read(headingsName, {}) ?? {}}
      canStillSave={state !== 'over'}
    />
  )
}

function Overview({
  meeting,
  association: { mailsOnly, url, organiser },
}: { meeting: MeetingData } & SectionProps): JSX.Element {
  const { id, state, chairs, items, place, hasMinutes, isAtTable } = meeting
  const { data: board } = useLoaded('/board')
  const boardName = useBoardName()
  const apologies = useLoaded(`/meetings/${id}/apologies`).data ?? []
  const open = toPrepare(meeting)
  const invitations = useList(`/meetings/${id}/invitations`)
  const { server, counts, convening } = invitations.data ?? {}
  const isToTypeUp = isAtTable && convening && convening.day < convening.today
  const isToInvite = !isToTypeUp && awaitsInvitations(meeting, invitations.data)
  const isToSend = Boolean(server && counts?.toReport)
  const isReady = isToInvite && open.length === 0 && meeting.motions === 0
  const isToHold = state === 'open' || (isAtTable && !isToInvite && meeting.motions === 0)
  return (
    <>
      <UnsavedOfMeeting meeting={meeting} person={clerkIdOf(organiser.id)} />
      <section class="card stack">
        <h3>{state === 'over' ? t('minutes') : t(isAtTable ? 'new.table' : 'desk')}</h3>
        <p>
          {state === 'over'
            ? t(hasMinutes ? 'minutes.about' : 'minutes.none')
            : t(isAtTable ? 'new.table.about' : 'desk.about', { n: items })}
        </p>
        {meeting.unseen.length > 0 && (
          <p class="caution">{meeting.unseen.map((one) => t(`unseen.${one}`)).join(' ')}</p>
        )}
        <div class="row">
          {(isReady || (isToInvite && mailsOnly)) && (
            <a class="button main" href={`#meeting/${id}/invitations`}>
              {t('step.toInvitations')}
            </a>
          )}
          {state === 'pending' && !mailsOnly && (
            <a class={isReady || isToHold ? 'button' : 'button main'} href={`#meeting/${id}/prepare`}>
              {t('desk.prepare', { n: meeting.motions })}
            </a>
          )}
          {state !== 'over' && !mailsOnly && (
            <Visit meeting={meeting} to="run" isMain={isToHold}>
              {t(isAtTable ? 'table.open' : 'desk.open')}
            </Visit>
          )}
          {hasMinutes && (
            <Visit meeting={meeting} to="minutes" isMain={state === 'over' && !isToSend}>
              {t('minutes.open')}
            </Visit>
          )}
          {hasMinutes && state === 'over' && (
            <Visit meeting={meeting} to="minutes.write">
              {t('minutes.edit')}
            </Visit>
          )}
        </div>
        {state !== 'over' && <p class="hint">{t(mailsOnly ? 'desk.byMail' : 'desk.ownName')}</p>}
      </section>
      {state === 'over' && hasMinutes && <NewBoard meeting={id} />}
      <MailsDue {...invitations} meeting={id} url={url} hasMinutes={hasMinutes} />
      <dl class="facts">
        {[
          [t('meeting.chairs'), t.list(chairs.map(({ name }) => name))],
          [t('meeting.who'), meeting.body],
          [boardName ?? t('board'), state === 'over' ? '' : t.list((board ?? []).map(({ name }) => name))],
          [t('guests'), t.list(meeting.guests.map(({ name }) => name))],
          [t('apologies'), state === 'over' ? '' : t.list(apologies.map(({ name }) => name))],
          [t('fact.place'), place],
          [t('fact.call'), meeting.call],
        ].map(
          ([name, value]) =>
            value && (
              <div key={name}>
                <dt>{name}</dt>
                <dd dir="auto">{value}</dd>
              </div>
            ),
        )}
      </dl>
      {state === 'over' && (
        <div class="row">
          <NextMeeting meeting={meeting} />
        </div>
      )}
    </>
  )
}

function NextMeeting({ meeting }: { meeting: MeetingData }): JSX.Element {
  const { id, isAtTable } = meeting
  return (
    <a class="button" href={isAtTable ? `#table/${meeting.group ?? 0}` : `#new/${id}`}>
      {t(isAtTable ? 'table.next' : 'meeting.copyThis')}
    </a>
  )
}

/** All that is seldom done to a meeting. */
function RareActs({
  meeting,
  association: { role, sender },
  onChange,
}: { meeting: MeetingData } & SectionProps): JSX.Element {
  const { id, title, state, hasMinutes } = meeting
  const isToInvite = awaitsInvitations(meeting, useLoaded(`/meetings/${id}/invitations`).data)
  const isCalled = state === 'pending' && !isToInvite
  const mayTell = isCalled && sender !== null
  const [wantsToTell, setTelling] = useState(true)
  const tells = mayTell && wantsToTell
  const erase = async (): Promise<void> => {
    const query = tells ? 'only=planned&tell=invited' : 'only=planned'
    await call('DELETE', state === 'pending' ? `/meetings/${id}?${query}` : `/meetings/${id}`)
    await onChange()
    goTo('')
  }
  return (
    <MoreMenu>
      {state !== 'over' && (
        <a class="button" href={`#meeting/${id}/change`}>
          {t('meeting.change')}
        </a>
      )}
      {state !== 'over' && (
        <a class="button" href={`#meeting/${id}/guests`}>
          {t(meeting.guests.length > 0 ? 'guests' : 'guests.invite')}
        </a>
      )}
      {state !== 'over' && (
        <a class="button" href={`#meeting/${id}/apologies`}>
          {t('apologies')}
        </a>
      )}
      {state !== 'open' && (role === 'administrator' || isToInvite) && (
        <Asking
          key={state}
          label={t(isCalled ? 'erase.cancel' : 'erase.meeting')}
          title={t('erase.title', { name: title })}
          yes={t('erase.yes')}
          onYes={erase}
        >
          <p>{t(state === 'over' ? 'erase.held' : 'erase.planned', { n: meeting.advanceVoters })}</p>
          {mayTell && (
            <label class="choice">
              <input type="checkbox" checked={tells} onChange={() => setTelling(!tells)} />
              {t('erase.tell')}
            </label>
          )}
          {state === 'pending' && <p class="hint">{t(tells ? 'erase.byMail' : 'erase.untold')}</p>}
          {hasMinutes && (
            <Visit meeting={meeting} to="minutes.json">
              {t('erase.keep')}
            </Visit>
          )}
        </Asking>
      )}
    </MoreMenu>
  )
}
