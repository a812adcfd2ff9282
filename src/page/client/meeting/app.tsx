import type { JSX } from 'preact'
import { useCallback, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { originRefused } from '../kit/door-errors.ts'
import { Connection, Header, Toggle } from '../kit/header.tsx'
import { Bell, BellOff, Door, Speech, SpeechOff } from '../kit/icons.tsx'
import { useMedia } from '../kit/media.ts'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { recordAddress } from './addresses.ts'
import { Announcer } from './announcer.tsx'
import { useAssembly } from './assembly/load.ts'
import { Asking } from './asking.tsx'
import { keptVotes } from './ballot/types.ts'
import { DeskView } from './desk-view.tsx'
import type { Ask } from './desk-view.tsx'
import { useKept, useNow, useTools } from './hooks.ts'
import { PendingView } from './pending-view.tsx'
import { PeopleView } from './people-view.tsx'
import { PollView, ResultView } from './poll-view.tsx'
import { lastSaid } from '../kit/talk/log.ts'
import { elsewhereCode, finishedCode, isForGood, kickedCode } from './protocol.ts'
import type { Draft, Person } from './protocol.ts'
import { isStuck } from '../kit/talk/command-queue.ts'
import { explain } from './refusal.ts'
import { answerOf, currentResult, isChair, isInLobby, ownVote, pendingVote } from './state.ts'
import type { Phase, State } from './state.ts'
import { TalkView } from './talk-view.tsx'
import { t } from './texts.ts'
import { goneWords } from './words.ts'

type View = 'talk' | 'people' | 'desk'
const noAdmins: readonly number[] = []

/** The page of a meeting. */
export function App({ sound, onSound }: { sound: boolean; onSound: (on: boolean) => void }): JSX.Element {
  const { client, vault } = useTools()
  const [state, set] = useState(client.state)
  const [view, setView] = useState<View>('talk')
  const [ask, setAsk] = useState<Ask | null>(null)
  const [refused, setRefused] = useState<Draft | null>(null)
  const [hiddenResult, hideResult] = useKept('closedResult', 0)
  const [isSoundOn, setSound] = useState(sound)
  const [readsLines, setReadsLines] = useKept('readsLines', true)
  const isWide = useMedia('(min-width: 60rem)')
  useEffect(() => {
    client.watch(set)
    set(client.state)
  }, [])
  const askKick = useCallback(({ id, name }: Person) => setAsk({ type: 'kick', user: id, name }), [])

  const [wantsRules, wantRules] = useState(false)
  // A finished meeting lets nobody in, but its ballots can still be checked.
  const [hasBallots] = useState(() => keptVotes(vault).length > 0)
  const { part, isMissing } = useAssembly(state.assembly !== null || wantsRules || hasBallots)

  const { meeting, you, phase, poll, people } = state
  const result = currentResult(state)
  const chair = isChair(state)
  const isGone = phase.type === 'ended' || phase.type === 'left'
  const canWrite = state.wasIn && !isGone && meeting?.state !== 'closed'
  const views: View[] = [
    ...(isWide ? [] : (['talk'] as const)),
    'people',
    ...(chair ? (['desk'] as const) : []),
  ]
  const shown: View = views.includes(view) ? view : chair && isWide ? 'desk' : isWide ? 'people' : 'talk'
  const admins = meeting?.admins ?? noAdmins
  const isVoteStuck = state.queue.some((entry) => entry.command.type === 'vote' && isStuck(entry))
  const labels: Record<View, string> = {
    talk: ofTalk('talk'),
    people: t('present'),
    desk: isWide ? t('desk') : t('deskShort'),
  }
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
      <TalkView
        state={state}
        canWrite={canWrite}
        onEditPoll={(draft) => {
          setRefused(draft)
          setView('desk')
        }}
      />
    </div>
  )

  return (
    <div class={`page${state.wasIn ? '' : ' outside'}${chair && isWide ? ' with-desk' : ''}`}>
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
      <Header
        title={meeting?.name ?? t('meeting')}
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
              onToggle={(on) => {
                setSound(on)
                onSound(on)
              }}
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
          <a class="link" href={recordAddress} target="_blank" rel="noopener">
            {t('record')}
          </a>
        )}
        <HowConnected phase={phase} wasIn={state.wasIn} />
      </Header>
      {part && state.assembly && !isGone && <part.Strips state={state} assembly={state.assembly} />}
      <main>
        {part && isGone && <part.Recounts state={state} />}
        {isGone && <Gone phase={phase} wasIn={state.wasIn} />}
        {part && state.seal && (isGone || meeting?.state !== 'open') && (
          <part.SealView state={state} seal={state.seal} />
        )}
        {!isGone && !state.wasIn && (
          <p class="empty">
            {state.isOriginRefused
              ? originRefused()
              : phase.type === 'waiting'
                ? t('unreached')
                : ofTalk('connecting')}
          </p>
        )}
        {!isGone && state.wasIn && meeting?.state === 'pending' && <PendingView chair={chair} />}
        {isMissing && (
          <p class="trouble" role="alert">
            {t('partMissing')}
          </p>
        )}
        {!isGone && poll && poll.number === undefined && (
          <PollView
            key={poll.id}
            poll={poll}
            endsAt={state.pollEndsAt}
            own={ownVote(state)}
            pending={answerOf(pendingVote(state))}
            showsSums={chair}
            isConnected={phase.type === 'in'}
            isStuck={isVoteStuck}
            takesScreen={state.assembly !== null}
          />
        )}
        {!isGone && part && poll && poll.number !== undefined && (
          <part.QuestionView
            key={poll.id}
            state={state}
            poll={poll}
            showsSums={chair}
            isStuck={isVoteStuck}
          />
        )}
        {!isGone && !poll && result && result.id !== hiddenResult && (
          <ResultView
            key={result.id}
            result={result}
            spoken={lastSaid(state.log)}
            Verdict={result.outcome ? part?.OutcomeView : undefined}
            onClose={() => hideResult(result.id)}
          />
        )}
        {state.wasIn && (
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
                  <DeskView
                    state={state}
                    onAsk={setAsk}
                    refused={refused}
                    onTaken={() => setRefused(null)}
                    assembly={part}
                    onRules={() => wantRules(true)}
                  />
                </section>
              ) : (
                <section aria-label={t('present')}>
                  {part && state.assembly && <part.MemberViews state={state} onAsk={setAsk} />}
                  <PeopleView
                    people={people}
                    here={state.here}
                    present={state.present}
                    admins={admins}
                    you={you?.id ?? null}
                    voted={poll?.voted ?? null}
                    onRemove={chair && phase.type === 'in' ? askKick : null}
                  />
                </section>
              )}
            </div>
          </div>
        )}
      </main>
      <Announcer readsLines={readsLines} spokenResult={part?.spokenResult} />
      {ask && !isGone && <Asking ask={ask} state={state} onClose={() => setAsk(null)} />}
    </div>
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

/** Shows the connection state. The text for screen readers does not change every second. */
function HowConnected({ phase, wasIn }: { phase: Phase; wasIn: boolean }): JSX.Element {
  const isLost = phase.type === 'waiting' || (phase.type === 'connecting' && phase.again)
  return (
    <Connection words={connectionWords(phase, wasIn)} isWell={!isLost}>
      {phase.type === 'waiting' && <Retry until={phase.until} />}
    </Connection>
  )
}

function connectionWords(phase: Phase, wasIn: boolean): string {
  switch (phase.type) {
    case 'in':
      return ofTalk('connected')
    case 'connecting':
      return phase.again ? `${ofTalk('lost')}. ${ofTalk('tryingNow')}` : ofTalk('connecting')
    case 'waiting':
      return wasIn ? `${phase.offline ? ofTalk('offline') : ofTalk('lost')}.` : ''
    case 'left':
    case 'ended':
      return ''
  }
}

function Retry({ until }: { until: number }): JSX.Element {
  const { client } = useTools()
  const now = useNow(500)
  return (
    <>
      <span class="wide-only">
        {ofTalk('tryingIn', { seconds: Math.max(1, Math.ceil((until - now) / 1000)) })}
      </span>
      <button type="button" class="link" onClick={() => client.retryNow()}>
        {ofTalk('tryNow')}
      </button>
    </>
  )
}

/** The view shown after the user has left or the connection has ended permanently. */
function Gone({ phase, wasIn }: Pick<State, 'phase' | 'wasIn'>): JSX.Element {
  const { client } = useTools()
  const heading = useRef<HTMLHeadingElement>(null)
  useLayoutEffect(() => {
    // The focused element was removed along with the meeting view.
    if (wasIn && document.activeElement === document.body) heading.current?.focus()
  }, [])
  const code = phase.type === 'ended' ? phase.code : 0
  const isWaiting = isInLobby(phase)
  const [words, more] = isWaiting
    ? [t('gone.waiting'), t('gone.waitingMore')]
    : (goneWords(code) ?? [phase.type === 'ended' ? explain(phase.text) : '', ''])
  return (
    <section class="gone" role="alert">
      <h2 ref={heading} tabIndex={-1}>
        {words}
      </h2>
      {more !== '' && <p>{more}</p>}
      {code === finishedCode && (
        <p>
          <a href={recordAddress}>{t('record')}</a>
        </p>
      )}
      {!isForGood(code) && !isWaiting && (
        <button type="button" class="main" onClick={() => client.comeBack()}>
          {code === 0 || code === kickedCode
            ? t('gone.comeBack')
            : code === elsewhereCode
              ? t('gone.useThis')
              : t('gone.tryAgain')}
        </button>
      )}
    </section>
  )
}
