import type { JSX } from 'preact'
import { useCallback, useEffect, useMemo, useState } from 'preact/hooks'
import { obstacleText } from '../kit/door-errors.ts'
import { Awaited } from '../kit/awaited.tsx'
import { useBack } from '../kit/back.ts'
import { Contained } from '../kit/contained.tsx'
import { Header, Toggle } from '../kit/header.tsx'
import { Bell, BellOff, Door, Speech, SpeechOff } from '../kit/icons.tsx'
import { useMedia } from '../kit/media.ts'
import { MemberHeader } from '../kit/member-header.tsx'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { recordAddress } from '../live/addresses.ts'
import { Announcer } from '../live/announcer.tsx'
import { isOfSecretVote, keptVotes } from '../ballot-box/types.ts'
import { HowConnected } from '../live/connection.tsx'
import type { Ask } from './polls/desk.tsx'
import { canRunDesk, isAtDesk } from './desk/who.ts'
import { usePart } from './use-part.ts'
import { Gone } from './gone.tsx'
import { backEvent, useKept, useTools } from '../live/hooks.ts'
import { MemberFrame } from './member-frame.tsx'
import { lastSaid } from '../kit/talk/log.ts'
import { finishedCode } from '../live/protocol.ts'
import type { Draft, Person } from '../live/protocol.ts'
import { currentResult, isAttending, isChair } from '../live/state.ts'
import { TalkView } from './talk-view.tsx'
import { t } from '../live/texts.ts'
import { isKeptByDesk, ownerName } from '../forms/unsaved/names.ts'

type View = 'talk' | 'people' | 'desk'
const noAdmins: readonly number[] = []

/** What a person gets back in the same meeting under a new key or pass. */
const isInherited = (name: string): boolean => isOfSecretVote(name) || isKeptByDesk(name)

/** The page of a meeting. */
export function App({ sound, onSound }: { sound: boolean; onSound: (on: boolean) => void }): JSX.Element {
  const { client, vault } = useTools()
  const [state, set] = useState(client.state)
  const [view, setView] = useState<View>('talk')
  const [ask, setAsk] = useState<Ask | { type: 'leave' } | null>(null)
  const [refused, setRefused] = useState<Draft | null>(null)
  const [hiddenResult, hideResult] = useKept('closedResult', 0)
  const [isSoundOn, setSound] = useState(sound)
  const [readsLines, setReadsLines] = useKept('readsLines', true)
  const isWide = useMedia('(min-width: 60rem)')
  useEffect(() => {
    client.watch(set)
    set(client.state)
    client.release()
  }, [])
  const askKick = useCallback(({ id, name }: Person) => setAsk({ type: 'kick', user: id, name }), [])

  useBack(isAttending(state), () => {
    const dialog = document.querySelector<HTMLDialogElement>('dialog[open]')
    if (dialog) dialog.close()
    else if (!dispatchEvent(new Event(backEvent, { cancelable: true }))) return
    else if (view === 'talk') setAsk({ type: 'leave' })
    else setView('talk')
  })

  const [wantsRules, wantRules] = useState(false)
  // A finished meeting lets nobody in, but its ballots can still be checked.
  const [hasBallots] = useState(() => keptVotes(vault).length > 0)
  const [wasAssembly, knowAssembly] = useKept('assembly', false)
  const isAssembly = state.assembly !== null
  useEffect(() => {
    if (isAssembly) knowAssembly(true)
  }, [isAssembly])

  const { meeting, you, phase, poll, people } = state
  const owner = meeting && you && ownerName(meeting.id, you.id)
  // The desk reads what was kept when it is first drawn, which an effect would come too late for.
  const wasAtDesk = useMemo(() => {
    if (owner) vault.inherit(owner, isInherited)
    return vault.names().some(isKeptByDesk)
  }, [owner])
  const result = currentResult(state)
  const chair = isChair(state)
  const hasDesk = isAtDesk(state) && canRunDesk()
  const isGone = phase.type === 'ended' || phase.type === 'left'
  const isOver = wasAssembly && phase.type === 'ended' && phase.code === finishedCode
  const { part } = usePart('assembly', isGone ? hasBallots || wasAssembly : isAssembly && !hasDesk)
  const { part: desk } = usePart('desk', hasDesk || wantsRules || wasAtDesk)
  const { part: polls } = usePart('polls', state.wasIn && !isAssembly)
  const { part: device } = usePart('device', isGone || ask?.type === 'leave')
  const Page = hasDesk ? desk?.Desk : part?.MemberPage
  // Until an assembly's own page is loaded, and once the member is out of it, this one shows neither talk nor polls.
  const isIn = state.wasIn && !isAssembly
  const canWrite = isIn && !isGone && meeting?.state !== 'closed'
  const switchSound = (on: boolean): void => {
    setSound(on)
    onSound(on)
  }
  const around = (page: JSX.Element): JSX.Element => (
    <>
      {desk && <desk.Unsaved state={state} />}
      {page}
      <Announcer readsLines={readsLines} wording={part ?? desk} />
      {ask &&
        !isGone &&
        (ask.type === 'leave'
          ? device && <device.Leaving state={state} onClose={() => setAsk(null)} />
          : polls && <polls.Asking ask={ask} state={state} onClose={() => setAsk(null)} />)}
    </>
  )
  if (isAssembly && Page && state.wasIn && !isGone)
    return around(
      <MemberFrame
        state={state}
        Page={Page}
        switches={[
          { name: t('sound'), isOn: isSoundOn, onSwitch: switchSound },
          { name: t('readLines'), isOn: readsLines, onSwitch: setReadsLines },
        ]}
        onLeave={() => setAsk({ type: 'leave' })}
      />,
    )
  if (wantsRules && desk && chair && !isAssembly && meeting?.state === 'pending' && !isGone)
    return around(<desk.FirstRules state={state} onClose={() => wantRules(false)} />)
  const views: View[] = [
    ...(isWide ? [] : (['talk'] as const)),
    'people',
    ...(chair ? (['desk'] as const) : []),
  ]
  const shown: View = views.includes(view) ? view : chair && isWide ? 'desk' : isWide ? 'people' : 'talk'
  const admins = meeting?.admins ?? noAdmins
  const labels: Record<View, string> = {
    talk: ofTalk('talk'),
    people: t('present'),
    desk: isWide ? t('desk') : t('deskShort'),
  }
  const title = meeting?.name ?? t('meeting')
  const present = state.here || people.size
  const counts: Record<View, number> = { talk: state.unseen, people: present, desk: 0 }

  const tabs =
    views.length > 1 ? (
      <Tabs
        key="tabs"
        views={views}
        labels={labels}
        counts={counts}
        shown={shown}
        onShow={setView}
        name={t('views')}
      />
    ) : (
      <h2 key="tabs" class="tabs alone">
        {labels.people} <span class="count">{t.number(present)}</span>
      </h2>
    )
  // The talk stays mounted, so that its draft and scroll position survive a switch of tabs.
  const talk = (
    <div
      key="talk"
      id="part-talk"
      class="part"
      hidden={!isWide && shown !== 'talk'}
      {...(isWide ? {} : { role: 'tabpanel', 'aria-labelledby': 'tab-talk' })}
    >
      <Contained>
        <TalkView
          state={state}
          canWrite={canWrite}
          onEditPoll={(draft) => {
            setRefused(draft)
            setView('desk')
          }}
        />
      </Contained>
    </div>
  )

  return around(
    <div class={`page${isIn ? '' : ' outside'}`}>
      {canWrite && (isWide || shown === 'talk') && (
        <a
          class="skip"
          href="#message"
          onClick={(event) => {
            // This avoids a history entry.
            event.preventDefault()
            document.getElementById('message')?.focus()
          }}
        >
          {t('skip')}
        </a>
      )}
      {!isIn && (isAssembly || wasAssembly) ? (
        <MemberHeader association={state.details.association} title={title}>
          <HowConnected state={state} />
        </MemberHeader>
      ) : (
        <Header
          title={title}
          tools={
            <>
              <Toggle
                name={t('readLines')}
                isOn={readsLines}
                icons={[<Speech />, <SpeechOff />]}
                isForScreenReaders
                onToggle={setReadsLines}
              />
              <Toggle
                name={t('sound')}
                isOn={isSoundOn}
                icons={[<Bell />, <BellOff />]}
                onToggle={switchSound}
              />
              {!isGone && state.wasIn && (
                <button
                  type="button"
                  class="quiet"
                  aria-label={t('leave')}
                  onClick={() => setAsk({ type: 'leave' })}
                >
                  <Door />
                  <span class="wide-only">{t('leaveShort')}</span>
                </button>
              )}
            </>
          }
        >
          {meeting && (
            <span class={`pill${meeting.state === 'open' ? ' on' : ''}`}>{t(`states.${meeting.state}`)}</span>
          )}
          {meeting && meeting.state !== 'pending' && (
            <a class="link" href={recordAddress} target="_blank" rel="opener">
              {t('record')}
            </a>
          )}
          <HowConnected state={state} />
        </Header>
      )}
      <main>
        {part && isGone && <part.Afterwards state={state} isOver={isOver} />}
        {isGone && !(part && isOver) && <Gone phase={phase} wasIn={state.wasIn} />}
        {isGone && !(part && isOver) && device && <device.OwnDevice />}
        {!isGone && !isIn && (
          <p class="empty">
            {state.obstacle
              ? obstacleText(state.obstacle)
              : phase.type === 'waiting'
                ? t('unreached')
                : ofTalk('connecting')}
          </p>
        )}
        {!isGone && isIn && meeting?.state === 'pending' && polls && <polls.PendingView chair={chair} />}
        {!isGone && isIn && (poll || result) && !polls && <Awaited />}
        {!isGone && isIn && poll && polls && <polls.PollCard key={poll.id} state={state} poll={poll} />}
        {!isGone && isIn && !poll && polls && result && result.id !== hiddenResult && (
          <Contained until={result.id}>
            <polls.ResultCard
              key={result.id}
              result={result}
              spoken={lastSaid(state.log)}
              onClose={() => hideResult(result.id)}
            />
          </Contained>
        )}
        {isIn && (
          <div class="parts">
            {isWide ? [talk, tabs] : [tabs, talk]}
            <div
              id={`part-${shown === 'desk' ? 'desk' : 'people'}`}
              class="part side"
              hidden={shown === 'talk'}
              {...(views.length > 1 ? { role: 'tabpanel', 'aria-labelledby': `tab-${shown}` } : {})}
            >
              {shown === 'desk' ? (
                <section aria-label={t('desk')}>
                  {polls && (
                    <polls.DeskView
                      state={state}
                      onAsk={setAsk}
                      refused={refused}
                      onTaken={() => setRefused(null)}
                      onRules={() => wantRules(true)}
                    />
                  )}
                </section>
              ) : (
                <section aria-label={t('present')}>
                  <Contained>
                    {polls && (
                      <polls.PeopleView
                        people={people}
                        here={state.here}
                        present={state.present}
                        admins={admins}
                        you={you?.id ?? null}
                        voted={poll?.voted ?? null}
                        onRemove={chair && phase.type === 'in' ? askKick : null}
                      />
                    )}
                  </Contained>
                </section>
              )}
            </div>
          </div>
        )}
      </main>
    </div>,
  )
}

type TabsProps = {
  views: View[]
  labels: Record<View, string>
  counts: Record<View, number>
  shown: View
  onShow: (view: View) => void
  name: string
}

function Tabs({ views, labels, counts, shown, onShow, name }: TabsProps): JSX.Element {
  const go = (by: number): void => {
    const next = views.at((views.indexOf(shown) + by) % views.length) ?? shown
    onShow(next)
    document.getElementById(`tab-${next}`)?.focus()
  }
  return (
    <div class="tabs" role="tablist" aria-label={name}>
      {views.map((view) => (
        <button
          key={view}
          id={`tab-${view}`}
          type="button"
          role="tab"
          aria-selected={view === shown}
          {...(view === shown || view === 'talk' ? { 'aria-controls': `part-${view}` } : {})}
          tabIndex={view === shown ? 0 : -1}
          onClick={() => onShow(view)}
          onKeyDown={({ key }) => {
            if (key === 'ArrowRight') go(1)
            if (key === 'ArrowLeft') go(-1)
          }}
        >
          {labels[view]} {counts[view] > 0 && <span class="count">{t.number(counts[view])}</span>}
        </button>
      ))}
    </div>
  )
}
