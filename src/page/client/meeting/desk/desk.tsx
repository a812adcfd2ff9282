import type { JSX } from 'preact'
import { useCallback, useLayoutEffect, useMemo, useRef, useState } from 'preact/hooks'
import { Contained } from '../../kit/contained.tsx'
import { useMedia } from '../../kit/media.ts'
import { useKey, useStepBack } from '../../live/hooks.ts'
import type { Common } from '../member/page.tsx'
import { AreYouBack, isAskedIfBack } from '../member/back.tsx'
import { useTalk } from '../member/talk.ts'
import { stepsOf } from '../../forms/prepare/steps.ts'
import { usePrepare } from '../prepare/index.ts'
import { ballotKey } from '../../live/results.ts'
import { isChair, type State } from '../../live/state.ts'
import { Recounts } from '../question/index.ts'
import { type Action, actionsOf, opening, undoOpening } from './actions.ts'
import { AgendaColumn } from './agenda-column.tsx'
import { ActionButton } from './buttons.tsx'
import { foldLinks } from './fold.ts'
import { Demanded, RecordDemand } from './demands.tsx'
import { StepTasks } from './follow-ups.tsx'
import { MainButtons, type Tab, Tabs } from './foot.tsx'
import { AskAboutAdvance, Refusals, Unconfirmed } from '../../forms/prepare/refusals.tsx'
import { Asleep, watchesSleepers } from './asleep.tsx'
import { Head } from './head.tsx'
import { CountWriting } from './hall.tsx'
import { Middle } from './middle.tsx'
import { More, needsWayBack, officesPanel, subItemPanel, type Panel } from './more.tsx'
import { Notes } from './notes.tsx'
import { itemNow, itemWith } from './order.ts'
import { type Local, momentOf, offersConvening, phaseOf } from './phase.ts'
import { useLocal } from './use-local.ts'
import { ReviewBoxes } from './review-boxes.tsx'
import { useHiddenSide } from './side.ts'
import { Speakers } from './speakers.tsx'
import { t } from '../../forms/terms/texts.ts'
import { Footer } from '../../ballot/footer.tsx'
import { takeLinkedSheet } from '../member/sheets.ts'
import { NoChair } from './no-chair.tsx'
import { takesSubItems } from '../../live/assembly/items.ts'
import { mayLeaveForms } from '../../kit/leave-warning.ts'
import { StepDrafts } from './step-drafts.tsx'
import { useTimeUp } from '../../ballot/time-up.ts'
import { WaitingProposals } from './proposals.tsx'
import { MailOwnLink } from './mail-own-link.tsx'

/** `onTable` is null unless the meeting can be held on one page. `broughtItem` is the item for which that page was left. */
type DeskProps = Common & { state: State; onTable: (() => void) | null; broughtItem: number | null }

/** On its day, a meeting that needs no more preparing begins at its opening. */
function firstLocal(state: State): Local {
  const isReady = !opening(state).ask && stepsOf(state, []).every(({ isDone }) => isDone)
  return isReady ? { at: momentOf(state), isPrepared: true } : { at: '' }
}

/** The page of a chair or a secretary: the agenda, the step under way, the speakers, and one main button. */
export function Desk({
  state: given,
  settings,
  connection,
  Talk,
  onTable,
  broughtItem,
}: DeskProps): JSX.Element {
  const { local, change, unrecorded } = useLocal(given, useState(() => firstLocal(given))[0])
  const { unstarted, unticked } = local
  const state = useMemo(() => ({ ...given, unstarted, unticked }), [given, unstarted, unticked])
  const { assembly, agenda, floor, meeting, poll } = state
  const [tab, showTab] = useState<Tab>('now')
  const [panel, openPanel] = useState<Panel | null>(() => takeLinkedSheet()?.type ?? null)
  /** The vote that has come to the front, over a panel that stays as it was. */
  const [front, setFront] = useState<number | null>(null)
  const isWide = useMedia('(min-width: 60rem)')
  const isTablet = useMedia('(min-width: 44rem) and (min-height: 30rem)') && !isWide
  const talk = useTalk(state)
  const showSide = useHiddenSide(talk)
  const preparing = usePrepare(state)
  const phase = phaseOf(state, local)
  const [isWritingCount, setWritingCount] = useState(false)
  // The buttons change at the deadline.
  useTimeUp(state)
  const due = actionsOf(state, phase)
  // The form hides the figures that would be confirmed.
  const actions: typeof due =
    isWritingCount && due.main.says === 'do.confirmCount' ? { ...due, main: { says: 'wait.hall' } } : due
  // The count's own button is then the only way on.
  const isCounting = isWritingCount && actions.main.says === 'wait.hall' && !actions.beside
  const step = `${local.at} ${phase.type} ${'item' in phase ? phase.item?.id : ''} ${poll?.id} ${poll?.phase}`
  const isPanelShown = panel !== null && front === null

  const open = (next: Panel | null): void => {
    openPanel(next)
    setFront(null)
    showTab('now')
    scrollTo(0, 0)
  }
  useStepBack(
    isPanelShown ? () => mayLeaveForms() && open(null) : tab === 'now' ? null : () => showTab('now'),
  )
  const latest = useRef({ change, open })
  latest.current = { change, open }
  const pick = useCallback((picked: number) => {
    latest.current.change({ picked })
    latest.current.open(null)
  }, [])
  useLayoutEffect(() => {
    if (broughtItem !== null) pick(broughtItem)
  }, [])
  useLayoutEffect(() => {
    if (!poll) return
    setFront(poll.id)
    for (const dialog of document.querySelectorAll<HTMLDialogElement>('dialog[open]')) dialog.close()
  }, [poll?.id, poll?.phase])
  useKey(ballotKey, () => {
    if (!poll) return
    setFront(poll.id)
    showTab('now')
    requestAnimationFrame(() =>
      document.querySelector<HTMLElement>('.desk-voting input, .desk-unfold[aria-expanded=false]')?.focus(),
    )
  })
  useLayoutEffect(() => {
    // Somebody who is writing is not moved, unless a vote begins.
    if (!poll && document.activeElement?.matches('textarea')) return
    showTab('now')
    scrollTo(0, 0)
  }, [step])

  if (!assembly) return <></>
  // The preparation has its own table of the agenda, and needs neither the talk nor a count of those present.
  const isPreparing = phase.type === 'prepare'
  const hasTabs = !isWide && !isTablet && !isPreparing
  const ofPreparing = isPreparing ? preparing.main : null
  const pane = (name: Tab): object => ({
    id: `desk-${name}`,
    hidden: isPreparing ? name !== 'now' : name === 'talk' && isWide && showSide !== null,
    ...(hasTabs && { role: 'tabpanel', 'aria-labelledby': `desk-tab-${name}`, hidden: name !== tab }),
  })
  const undo = phase.type === 'between' && undoOpening(state)
  const editable =
    'item' in phase && ['item', 'amendment', 'picked', 'nominations'].includes(phase.type) && phase.item
  const parent = phase.type === 'result' ? itemNow(agenda) : editable
  const { inView, folded } = foldLinks(actions)
  const link = (action: Action): JSX.Element => (
    <ActionButton key={action.says} action={action} state={state} onChange={change} look="link" />
  )
  const takesDemands = meeting?.state === 'open' && !poll && state.declarations.length > 0
  const hasNotes = meeting?.state === 'open'
  const notes = <Notes state={state} item={itemWith(agenda, local.picked) ?? itemNow(agenda)} />
  return (
    <div class={`desk-page at-${phase.type}${isTablet && !isPreparing ? ' on-tablet' : ''}`} tabIndex={-1}>
      <Head
        state={state}
        assembly={isPreparing ? null : assembly}
        connection={connection}
        isMoreOpen={isPanelShown}
        onMore={() => open(isPanelShown ? null : front !== null && panel !== null ? panel : 'menu')}
        onSide={isWide && !isPreparing ? showSide : null}
        onDoor={() => open('door')}
      />
      <main class="desk-middle">
        <div class="desk-stage" {...pane('now')}>
          {isAskedIfBack(state) && <AreYouBack state={state} />}
          <Recounts state={state} />
          {takesDemands && <Demanded state={state} />}
          {panel !== null && (
            <div class="step" hidden={!isPanelShown}>
              <More
                state={state}
                panel={panel}
                settings={settings}
                onOpen={open}
                onTable={onTable}
                onFinish={() => {
                  change({ isEnding: true, picked: null })
                  open(null)
                }}
              />
            </div>
          )}
          {!isChair(state) && hasNotes && (
            <div class="desk-noting" hidden={isPanelShown}>
              {notes}
            </div>
          )}
          {/* The ballot stays mounted under a panel: it may be drawing a paper. */}
          <div class="step" hidden={isPanelShown}>
            {state.presiding === null && !isPreparing && !poll && phase.type !== 'finished' && (
              <MailOwnLink />
            )}
            {isPreparing ? (
              preparing.view
            ) : (
              <CountWriting.Provider value={setWritingCount}>
                <Middle
                  state={state}
                  assembly={assembly}
                  phase={phase}
                  onChange={change}
                  onCheckIn={() => open('checkIn')}
                  onConvening={() => open('convened')}
                />
              </CountWriting.Provider>
            )}
            <StepDrafts {...{ state, phase, local, isPanelShown }} onChange={change} />
            <NoChair state={state} />
            {editable && <StepTasks state={state} item={editable} />}
            {unrecorded}
            <div class="step-links">
              {inView.map(link)}
              {undo && link(undo)}
            </div>
            {(folded.length > 0 || takesDemands || editable) && (
              <details key={step} class="desk-more-acts">
                <summary>{t('more.acts')}</summary>
                <div class="step-links">
                  {folded.map(link)}
                  {takesDemands && <RecordDemand state={state} />}
                  {editable &&
                    editable.kind === 'election' &&
                    !editable.voted &&
                    takesSubItems(agenda, editable) && (
                      <button type="button" class="link" onClick={() => open(officesPanel(editable.id))}>
                        {t('do.offices')}
                      </button>
                    )}
                  {parent && takesSubItems(agenda, parent) && (
                    <button type="button" class="link" onClick={() => open(subItemPanel(parent.id))}>
                      {t('do.addSubItem')}
                    </button>
                  )}
                  {editable && (
                    <button type="button" class="link" onClick={() => open(editable.id)}>
                      {t('do.edit')}
                    </button>
                  )}
                </div>
              </details>
            )}
            {offersConvening(state, phase) && (
              <button type="button" class="desk-convened" onClick={() => open('convened')}>
                {t('do.convened')}
              </button>
            )}
            {isChair(state) && hasNotes && (
              <details class="desk-own-notes">
                <summary>{t('notes.title')}</summary>
                {notes}
              </details>
            )}
          </div>
        </div>
        <Footer class="desk-foot">
          {isPreparing && <Unconfirmed state={state} />}
          <Refusals state={state} step={`${step} ${local.review?.terms.manner}`} />
          {isChair(state) && watchesSleepers(state, phase) && !isPanelShown && (
            <Asleep state={state} phase={phase} onRoomList={() => open('roomList')} />
          )}
          {isChair(state) && !isPanelShown && (
            <WaitingProposals agenda={agenda} phase={phase} onPick={pick} />
          )}
          {phase.type === 'review' && !isPanelShown && (
            <ReviewBoxes state={state} item={phase.item} review={phase.review} />
          )}
          <div class="desk-buttons" hidden={isPanelShown ? !needsWayBack(panel) : isCounting}>
            {isPanelShown ? (
              <button type="button" class="big" onClick={() => open(null)}>
                {t('more.back')}
              </button>
            ) : ofPreparing ? (
              <button
                type="button"
                class="big main"
                aria-disabled={ofPreparing.disabled}
                onClick={({ detail }) => !ofPreparing.disabled && detail < 2 && ofPreparing.onPress()}
              >
                {ofPreparing.label}
              </button>
            ) : (
              <MainButtons state={state} actions={actions} onChange={change} />
            )}
          </div>
          {hasTabs && <Tabs shown={tab} state={talk} onShow={showTab} />}
        </Footer>
      </main>
      <AskAboutAdvance state={state} />
      <div class="desk-side" role="complementary" aria-label={t('side')} {...pane('talk')}>
        {floor && meeting?.state === 'open' && (
          <Contained>
            <Speakers state={state} floor={floor} onAll={() => open('speakers')} />
          </Contained>
        )}
        <Talk state={talk}>{null}</Talk>
      </div>
      <div class="desk-agenda" role="navigation" aria-label={t('tab.agenda')} {...pane('agenda')}>
        <h2>{t('tab.agenda')}</h2>
        {agenda.length === 0 && <p class="hint">{t('agenda.empty')}</p>}
        <Contained until={agenda}>
          <AgendaColumn agenda={agenda} picked={local.picked ?? null} onPick={pick} />
        </Contained>
      </div>
    </div>
  )
}
