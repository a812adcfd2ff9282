import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { OldAndNew } from '../../kit/changes.tsx'
import { Background, Recommendation } from '../../ballot/background.tsx'
import { t as ofDesk } from '../../forms/terms/texts.ts'
import { indentOf, type Item, takesSubItems, textBelow } from '../../live/assembly/items.ts'
import { useKept, useTools } from '../../live/hooks.ts'
import { fold } from '../../live/prepared.ts'
import { useUnrecorded } from '../desk/unrecorded.tsx'
import { isUnderWay, type State } from '../../live/state.ts'
import { aftermathOf } from '../desk/aftermath.ts'
import { EndStep, UndecidedWholes } from '../desk/end-step.tsx'
import { AskAboutAdvance, Refusals, Unconfirmed } from '../../forms/prepare/refusals.tsx'
import { Door, ToOverview } from '../desk/head.tsx'
import { Warning, Wording } from '../desk/heading.tsx'
import { FollowUps } from '../desk/follow-ups.tsx'
import { Notes } from '../desk/notes.tsx'
import { titleOf } from '../../../../meeting/parts/agenda/standing/wording.ts'
import { awaitsElection, isHalfDecided, itemAfterResult, itemNow, itemWith, nameOf } from '../desk/order.ts'
import { isTieOpen } from '../desk/phase.ts'
import { Tie } from '../desk/result-step.tsx'
import { ConvenedPanel, useConvening } from '../prepare/convened-panel.tsx'
import { isTextField } from '../desk/writing.ts'
import { Papers } from '../papers.tsx'
import { Attendance, useSeating } from './attendance.tsx'
import { canReplace, withLastAnnulled } from './change.ts'
import { Decision, type DecisionProps, needsDesk, type TypedDecision } from './decision.tsx'
import { useFetched } from '../desk/fetched.ts'
import { AskToFinish, itemsLeft } from './finish.tsx'
import { AddItem, Annulments, Decided, ItemRow } from './items.tsx'
import { Miscounted } from './miscounted.tsx'
import { useShowOfHands } from './show-of-hands.ts'
import { t } from './texts.ts'
import { AskDialog } from '../../kit/dialog.tsx'
import { HelpLink } from '../../kit/help.tsx'
import { NoChair } from '../desk/no-chair.tsx'
import { AsMoved } from '../../proceedings/outcome.tsx'
import { ancestorsOf } from '../../../../meeting/parts/agenda/tree.ts'
import { ChangedSinceSent } from '../desk/approval.tsx'
import { minutesAddress } from '../../live/addresses.ts'
import { OpenButtons, TypingUp } from './opening.tsx'
import { Silence } from './silence.tsx'
import { RareActs } from './rare-acts.tsx'
import { decisionWords } from '../../forms/unsaved/desk-values.ts'
import { LeftDrafts } from '../../forms/unsaved/left-drafts.tsx'
import { useDeskValue, useRestored } from '../../forms/unsaved/meeting-drafts.ts'
import { DraftNotice } from '../../kit/drafts/notice.tsx'
import { lacksInvitation } from '../desk/uninvited.tsx'
import './table.css'

type TableProps = { state: State; connection: ComponentChildren; onDesk: (item: number | null) => void }
type TypedByItem = Readonly<Record<number, TypedDecision>>

export const unfoldedItemKey = 'table.item'

const nothingTyped: TypedByItem = {}
const noItems: readonly number[] = []
const ignore = (): void => undefined

/** Any vote but a show of hands on a motion needs the desk. */
export const hasVoteForDesk = ({ poll, agenda }: State): boolean =>
  poll !== null && (poll.manner !== 'hands' || poll.kind !== 'motion' || agenda.length === 0)

/** One page for whoever takes the minutes of a meeting round a table. */
export function Table({ state, connection, onDesk }: TableProps): JSX.Element {
  const { meeting, result } = state
  const seating = useSeating(state)
  const [typed, keepTyped] = useDeskValue('table.decisions', nothingTyped)
  const [isFinishing, setFinishing] = useState(false)
  const isPending = meeting?.state === 'pending'
  const isOpen = meeting?.state === 'open'
  const left = itemsLeft(state, seating)
  const [isStating, setStating] = useState(false)
  const sent = useConvening(isOpen)
  const isUninvited = lacksInvitation(state, sent)
  const askHowCalled = (isAsked: boolean): void => {
    setStating(isAsked)
    setFinishing(!isAsked)
  }
  return (
    <div class="table-page">
      <header>
        <div class="desk-head">
          <h1 dir="auto">{meeting?.name}</h1>
          <ToOverview state={state} />
          <HelpLink to="organiser/table" />
          <button type="button" class="link" onClick={() => onDesk(null)}>
            {t('toDesk')}
          </button>
          {isPending && <OpenButtons state={state} seating={seating} />}
          {isOpen && (
            <button
              type="button"
              class={left.length === 0 ? 'main' : ''}
              onClick={({ detail }) => detail < 2 && setFinishing(true)}
            >
              {t('finish')}
            </button>
          )}
        </div>
        {connection}
        {hasVoteForDesk(state) && (
          <p class="desk-warning" role="status">
            {t('voteAtDesk')}
          </p>
        )}
        <Refusals state={state} step={`${meeting?.state} ${result?.id}`} />
      </header>
      <main aria-busy={isOpen && sent === 'loading'}>
        <Unconfirmed state={state} />
        {state.lobby.length > 0 && <Door state={state} />}
        {isStating && isOpen ? (
          <ConvenedPanel state={state} onClose={() => askHowCalled(false)} />
        ) : isPending || isOpen ? (
          <>
            <LeftDrafts state={state} />
            <TypingUp state={state} />
            {state.silence ? (
              <Silence state={state} silence={state.silence} />
            ) : (
              <Attendance state={state} seating={seating} />
            )}
            <NoChair state={state} isAtTable />
            <Business state={state} typed={typed} onType={keepTyped} onDesk={onDesk} />
          </>
        ) : (
          <div class="step">
            <p class="row">
              <a class="button main" href={minutesAddress}>
                {ofDesk('do.minutes')}
              </a>
            </p>
            <EndStep state={state} />
          </div>
        )}
      </main>
      {isFinishing && (
        <AskToFinish
          state={state}
          typed={typed}
          left={left}
          onClose={() => setFinishing(false)}
          onState={isUninvited ? () => askHowCalled(true) : null}
        />
      )}
      <AskAboutAdvance state={state} />
    </div>
  )
}

type BusinessProps = Pick<TableProps, 'state' | 'onDesk'> & {
  typed: TypedByItem
  onType: (typed: TypedByItem) => void
}

/**
 * The agenda, with one item unfolded. That is this page's own choice, so that notes can be taken without a connection, and
 * another chair cannot fold it. A vote on another item unfolds that one too.
 */
function Business({ state, typed, onType, onDesk }: BusinessProps): JSX.Element {
  const { client } = useTools()
  const { agenda, poll, result } = state
  const [picked, pick] = useKept<number | null>(unfoldedItemKey, null)
  const recorder = useShowOfHands(state)
  const isOpen = state.meeting?.state === 'open'
  const isConnected = state.phase.type === 'in'
  const votedItem = hasVoteForDesk(state) ? null : poll?.item
  const shown = itemWith(agenda, votedItem ?? picked) ?? itemNow(agenda) ?? agenda[0]
  const beside = picked === shown?.id ? undefined : itemWith(agenda, picked)
  const isUnfolded = (item: Item): boolean => item === shown || item === beside
  const draft = useFetched('minutes.json', isConnected && result ? `${result?.id} ${state.log.last}` : null)

  const unrecorded = useUnrecorded(state)
  const restored = useRestored(Object.entries(typed).flatMap(([id, one]) => (decisionWords(one) ? id : [])))
  const changing = agenda.find(({ id }) => canReplace(state, typed[id]?.replaces))

  const [dropped, setDropped] = useState<Item | undefined>()

  /** Says that this item's change is not recorded, and returns what stays typed. */
  function withoutChange(item: Item | undefined): TypedByItem {
    setDropped(item)
    if (!item) return typed
    const { question, correction, whole } = typed[item.id] ?? {}
    unrecorded.rescue([question, correction, whole?.text])
    return { ...typed, [item.id]: {} }
  }

  function unfold(item: Item | undefined): void {
    if (!item || poll) return
    if (changing && item !== changing) onType(withoutChange(changing))
    pick(item.id)
    // The first item, such as the apologies, is dealt with by going on to the second.
    const isPassed = shown === agenda[0] && item === agenda[1] && shown?.kind === 'other'
    for (const one of isPassed ? [shown, item] : [item])
      if (isOpen && isConnected && one.state === 'planned' && !one.proposed)
        client.give({ type: 'goto', item: one.id })
    requestAnimationFrame(() => document.getElementById('desk-notes')?.focus())
  }

  const [wanted, want] = useState<Item | null>(null)
  const leavesElection = (item: Item): boolean =>
    item.state === 'planned' && shown?.state === 'now' && awaitsElection(agenda, shown)

  // The first item is unfolded without being begun, and so is any while the connection is lost.
  const [written, keepWritten] = useKept('table.written', noItems)
  useLayoutEffect(() => {
    if (written.length === 0 || !isOpen || !isConnected || poll || isUnderWay(client.state, 'goto')) return
    for (const id of written) {
      const item = itemWith(agenda, id)
      if (item?.state === 'planned' && !item.proposed) client.give({ type: 'goto', item: id })
    }
    keepWritten(noItems)
  }, [written, isConnected, poll?.id, state.queue])

  const seenResult = useRef(result?.id)
  useLayoutEffect(() => {
    // A result arrives a moment before its vote goes.
    if (poll) return
    const isNew = seenResult.current !== result?.id
    seenResult.current = result?.id
    const decided = itemWith(agenda, result?.item) ?? shown
    if (!isNew || !result?.outcome || !decided) return
    if (result.purpose === 'side') return
    const { question = result.question, correction, whole, mover, seconder } = typed[decided.id] ?? {}
    unrecorded.rescue([correction, whole?.text, mover, seconder])
    const overtaken = agenda.find(({ id, voted }) => voted && id !== decided.id && typed[id]?.replaces)
    // Other words for the decision stay in their field.
    onType({
      ...withoutChange(overtaken),
      [decided.id]: fold(question) === result.question ? {} : { question },
    })
  }, [result?.id, poll?.id])

  // The button waits for the decision's line above it, which would move it.
  const isListed = draft?.facts.polls.some(({ id, ended }) => id === result?.id && ended !== null)
  const isDecided = isListed && result?.outcome && !result.annulled && !poll && !isTieOpen(state)
  const next = isDecided && !changing ? itemAfterResult(agenda, result) : undefined

  const isLeft = (motion: Item, at: Item): boolean =>
    at === shown && isHalfDecided(agenda, motion) && ![at, ...ancestorsOf(agenda, at)].includes(motion)

  const tie = result && !changing && isTieOpen(state) && aftermathOf(state, result).tie
  const isIdle = (item: Item): boolean => item.isTask === true || item.state === 'postponed'

  /** Null if the item cannot be decided on this page now. */
  function decisionProps(item: Item): DecisionProps | null {
    const isVoting = poll !== null && item === shown && !hasVoteForDesk(state)
    if (tie || (!isVoting && (isIdle(item) || needsDesk(item, state)))) return null
    const ahead = item === changing ? withLastAnnulled(state) : state
    return {
      state: ahead,
      item: itemWith(ahead.agenda, item.id) ?? item,
      recorder,
      isBesideVote: poll !== null && !isVoting,
      facts: draft?.facts,
      typed: typed[item.id] ?? {},
      onUnfold: unfold,
      onDesk: () => onDesk(item.id),
      onType: (next) => onType({ ...typed, [item.id]: next }),
    }
  }

  function decisionOn(item: Item): JSX.Element | null {
    if (tie) return <Tie tie={tie} state={state} result={result} onChange={ignore} />
    const props = decisionProps(item)
    if (props) return <Decision {...props} />
    return isIdle(item) ? null : (
      <button type="button" class="link" onClick={() => onDesk(item.id)}>
        {t(item.voted ? 'seeAtDesk' : 'needsDesk')}
      </button>
    )
  }

  function rareActsOn(item: Item): JSX.Element | null {
    const props = decisionProps(item)
    return props && <RareActs {...props} />
  }

  return (
    <ol class="card rows table-items" aria-busy={isConnected && result !== null && !draft}>
      {agenda
        .filter((item) => !item.isTask || item.parent === null || isUnfolded(item))
        .map((item) => (
          <ItemRow
            key={item.id}
            item={item}
            indent={indentOf(agenda, item)}
            isOpen={isUnfolded(item)}
            onFocus={(target) => isTextField(target) && pick(item.id)}
            onOpen={() =>
              (recorder.isBusy && isConnected) || (leavesElection(item) ? want(item) : unfold(item))
            }
          >
            {isOpen && <UndecidedWholes motions={agenda.filter((one) => isLeft(one, item))} />}
            <Wording item={textBelow(item)} />
            <OldAndNew motion={item} />
            <Recommendation item={item} />
            <Background text={item.background} isFolded />
            <AsMoved item={item} />
            <Papers state={state} item={item.id} />
            {item.approves !== undefined && <ChangedSinceSent item={item} />}
            <div onInput={() => isOpen && !written.includes(item.id) && keepWritten([...written, item.id])}>
              <Notes
                state={state}
                item={item}
                isBrief
                {...(beside && item === shown && { fieldId: 'vote-notes' })}
              />
            </div>
            <Decided
              state={state}
              item={item}
              facts={draft?.facts}
              isChanging={item === changing}
              onChange={(entry) => onType({ ...typed, [item.id]: entry })}
            />
            {item === shown && dropped && !changing && (
              <Warning>{t('change.dropped', { item: nameOf(dropped) })}</Warning>
            )}
            {item === shown && isOpen && draft && !changing && <Miscounted facts={draft.facts} />}
            {item === shown && unrecorded.notice}
            {next && item.id === result?.item && (
              <button
                type="button"
                class="main table-next"
                onClick={({ detail }) => detail < 2 && unfold(next)}
              >
                {ofDesk('do.next', { item: titleOf(next) })}
              </button>
            )}
            {restored.includes(String(item.id)) && !poll && (
              <DraftNotice found="restored" discard={() => onType({ ...typed, [item.id]: {} })} />
            )}
            {isOpen && isUnfolded(item) && decisionOn(item)}
            <FollowUps state={state} item={item}>
              {takesSubItems(agenda, item) && <AddItem state={state} parent={item.id} onAdded={ignore} />}
              <Annulments state={state} item={item} facts={draft?.facts} />
              {isOpen && isUnfolded(item) && rareActsOn(item)}
            </FollowUps>
          </ItemRow>
        ))}
      <li>
        <AddItem state={state} onAdded={() => unfold(client.state.agenda.at(-1))} />
        {wanted && (
          <AskDialog
            title={ofDesk('ask.unelected')}
            yes={ofDesk('do.skipElection')}
            no={ofDesk('do.back')}
            onYes={() => unfold(wanted)}
            onClose={() => want(null)}
          >
            <p>{ofDesk('ask.unelectedMore')}</p>
          </AskDialog>
        )}
      </li>
    </ol>
  )
}
