import type { ComponentChildren, ComponentType, JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { Contained } from '../../kit/contained.tsx'
import { useMedia } from '../../kit/media.ts'
import { MemberHeader } from '../../kit/member-header.tsx'
import { useStepBack } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { usePart } from '../use-part.ts'
import { Ballot } from '../../ballot/ballot.tsx'
import { MainButton } from '../../ballot/step.tsx'
import { FloorAnnouncer, FloorBar, hasFloor } from './floor.tsx'
import { focusBallot, useFront, useIsToVote } from './front.ts'
import { arrivingMs } from '../../../../meeting/model/arriving.ts'
import { wallNow } from '../../kit/clock.ts'
import { AreYouBack, isAskedIfBack } from './back.tsx'
import { Notices } from './notices.tsx'
import { Now } from './now.tsx'
import { Awaited } from '../../kit/awaited.tsx'
import { proxiesOf } from './proxies.tsx'
import { QuorumAnnouncer } from '../../proceedings/quorum.tsx'
import { takeLinkedSheet, type Sheet } from './sheets.ts'
import { type Tab, Tabs } from './tabs.tsx'
import { usePassages } from './wording.tsx'
import { useTalk } from './talk.ts'
import { t } from '../../proceedings/texts.ts'
import { CallToHall, HallDuties, hasHallDuty } from './hall.tsx'
import { isInHall } from '../hall/in-hall.ts'

/** What every meeting's page has, and so need not be loaded a second time. */
export type Common = {
  connection: ComponentChildren
  /** Sound, reading out, and leaving. */
  settings: ComponentChildren
  Talk: ComponentType<{ state: State; children: ComponentChildren }>
}

/** A member's page of an assembly. The current step fills it; the talk is a tab, or beside it on a wide screen in an online meeting. */
export function MemberPage({ state, connection, settings, Talk }: Common & { state: State }): JSX.Element {
  const { poll, meeting, you } = state
  const hasSide = useMedia('(min-width: 60rem)') && !isInHall(state)
  const [wanted, setTab] = useState<Tab>('now')
  const [asked, open] = useState<Sheet | null>(takeLinkedSheet)
  const isAhead = meeting?.state === 'pending' && (state.details.begins ?? 0) - wallNow() > arrivingMs
  const passages = usePassages(state.agenda)
  const { part: forms } = usePart(
    'forms',
    asked !== null || isAhead || wanted === 'agenda' || wanted === 'people',
  )
  const sheet = forms && asked
  const tabs: Tab[] = hasSide ? ['now', 'agenda', 'people'] : ['now', 'agenda', 'talk', 'people']
  if (hasHallDuty(state)) tabs.push('hall')
  const tab = tabs.includes(wanted) ? wanted : 'now'
  const show = (next: Tab): void => {
    open(null)
    setTab(next)
  }
  useStepBack(sheet ? () => open(null) : tab === 'now' ? null : () => show('now'))
  const isToVote = useIsToVote(state)
  const isAsked = isAskedIfBack(state)
  useLayoutEffect(() => {
    if (isAsked) setTab('now')
  }, [isAsked])
  useFront(state, isToVote, () => show('now'))
  const declared = state.result?.declared && state.result.id
  useLayoutEffect(() => {
    // The time to demand a count is short. Somebody who is writing, or on duty in the hall, is not moved.
    const isBusy = asked !== null || tab === 'hall' || document.activeElement?.matches('textarea, input')
    if (declared && !isBusy) show('now')
  }, [declared])
  const isTurn = hasFloor(state)
  useLayoutEffect(() => {
    // Whoever is called in a written debate needs the talk.
    if (isTurn && tab !== 'talk') show('now')
  }, [isTurn])
  useLayoutEffect(() => {
    const { classList } = document.documentElement
    classList.add('for-member')
    return () => classList.remove('for-member')
  }, [])
  const talk = useTalk(state)
  useLayoutEffect(() => window.scrollTo(0, 0), [tab, sheet])
  const proxies = proxiesOf(state).filter(({ counts }) => counts).length
  const panel = (name: Tab): object => ({
    id: `panel-${name}`,
    class: 'panel',
    role: 'tabpanel',
    'aria-labelledby': `tab-${name}`,
    hidden: tab !== name || sheet !== null || (name === 'now' && isAsked),
  })
  const toVote = (): void => {
    show('now')
    focusBallot()
  }
  // In a low window the header makes way, unless it tells of a lost connection.
  const isBallotFirst = poll !== null && tab === 'now' && state.phase.type === 'in'
  const backToVote = isToVote ? <MainButton label={t('toVote')} onPress={toVote} /> : null
  return (
    <div
      class={`member${hasSide ? ' with-side' : ''}${tab === 'talk' && !sheet ? ' talking' : ''}${isBallotFirst ? ' ballot-first' : ''}`}
    >
      <MemberHeader association={state.details.association} title={meeting?.name}>
        <p class="who" dir="auto">
          <span>{state.isGuest ? t('who.guest', { name: you?.name ?? '' }) : you?.name}</span>{' '}
          {proxies > 0 && <span>{t('who.proxies', { n: proxies })}</span>}
        </p>
        {connection}
      </MemberHeader>
      <Tabs tabs={tabs} shown={tab} unread={talk.unseen} isToVote={isToVote} onShow={show} />
      <main>
        <div class="stage">
          <Contained until={poll?.id}>
            <Notices state={state} isToVote={isToVote} hasForm={Boolean(sheet)} />
          </Contained>
          <div role="status">
            {tab !== 'hall' && !isToVote && <CallToHall state={state} onGo={() => show('hall')} />}
          </div>
          {isAsked && <AreYouBack state={state} />}
          {forms && <forms.LeaveIfForgotten />}
          {forms && sheet && (
            <Contained key={JSON.stringify(sheet)}>
              <forms.Form state={state} sheet={sheet} onClose={() => open(null)} />
            </Contained>
          )}
          {/* A ballot stays mounted behind other tabs: it keeps its marks, and a teller's page goes on signing. */}
          <div {...panel('now')}>
            {poll ? (
              <Ballot key={poll.id} state={state} poll={poll} marks={passages} />
            ) : (
              <Contained until={state.agenda}>
                <Now state={state} open={open} />
              </Contained>
            )}
          </div>
          <div {...panel('agenda')}>
            {tab === 'agenda' && !forms && <Awaited />}
            {tab === 'agenda' && forms && (
              <Contained>
                <forms.Agenda state={state} open={open} instead={backToVote} />
              </Contained>
            )}
          </div>
          {tabs.includes('hall') && (
            <div {...panel('hall')}>
              {tab === 'hall' && (
                <Contained>
                  <HallDuties state={state} />
                </Contained>
              )}
            </div>
          )}
          <div {...panel('people')}>
            {tab === 'people' && !forms && <Awaited />}
            {tab === 'people' && forms && (
              <Contained>
                <forms.People state={state} open={open} settings={settings} instead={backToVote} />
              </Contained>
            )}
          </div>
        </div>
        {/* The talk stays mounted, so that it keeps its place. */}
        <div {...(hasSide ? {} : panel('talk'))} class="member-talk">
          {(!hasSide || poll) && (
            <Contained>
              <FloorBar state={state} />
            </Contained>
          )}
          <Talk state={talk}>
            {isToVote && (
              <button type="button" class="main to-vote" onClick={toVote}>
                {t('toVote')}
              </button>
            )}
          </Talk>
        </div>
        <Contained instead="">
          {state.assembly && <QuorumAnnouncer assembly={state.assembly} />}
          {state.floor && <FloorAnnouncer floor={state.floor} you={you?.id} />}
        </Contained>
      </main>
    </div>
  )
}
