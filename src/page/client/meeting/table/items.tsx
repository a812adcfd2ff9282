import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import type { MinutesFacts, MinutesPoll } from '../../../../meeting/minutes/facts.ts'
import { Text } from '../../forms/terms/fields.tsx'
import { t as ofDesk } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import { useSend } from '../../live/send.ts'
import type { State } from '../../live/state.ts'
import { annulling } from '../desk/actions.ts'
import { Standing } from '../desk/standing.tsx'
import { ActionButton } from '../desk/buttons.tsx'
import { t } from './texts.ts'
import { withoutRepeatedTitles } from '../../../../meeting/parts/agenda/joint-words.ts'
import { shownTitle } from '../../ballot/shown-title.ts'
import { motionVerdict } from '../../ballot/verdict.ts'
import { t as ofVotes } from '../../ballot/texts.ts'
import { t as ofMembers } from '../../proceedings/texts.ts'
import { OutcomeWords } from '../../proceedings/outcome.tsx'
import { placeUnder } from '../../forms/prepare/placing.ts'
import { RelationField } from '../../forms/prepare/sub-item-form.tsx'
import { hasClauses, itemWith } from '../desk/order.ts'
import { usualWords } from '../desk/review.ts'
import { canReplace, isTypingUp } from './change.ts'
import { needsDesk, type TypedDecision } from './decision.tsx'
import type { Relation } from '../../../../meeting/parts/agenda/standing/data.ts'
import { outcomeTexts } from '../../ballot/texts.ts'

type RowProps = {
  item: Item
  indent: string
  isOpen: boolean
  onOpen: () => void
  onFocus: (target: EventTarget | null) => void
  children: ComponentChildren
}

export function ItemRow({ item, indent, isOpen, onOpen, onFocus, children }: RowProps): JSX.Element {
  const { label, outcome, state, proposed } = item
  const title = shownTitle(item)
  const isNotable = outcome !== undefined || proposed || state === 'withdrawn' || state === 'postponed'
  return (
    <li class={indent}>
      <h2>
        <button type="button" aria-expanded={isOpen} onClick={onOpen}>
          <bdi>{label === '' ? title : `${label}${label.includes('.') ? '' : '.'} ${title}`}</bdi>{' '}
          {isNotable && <Standing item={item} />} {!isOpen && <OutcomeWords item={item} />}
        </button>
      </h2>
      {isOpen && (
        <div class="table-item" onFocusIn={({ target }) => onFocus(target)}>
          {children}
        </div>
      )}
    </li>
  )
}

type DecidedProps = {
  state: State
  item: Item
  facts: MinutesFacts | undefined
  isChanging: boolean
  onChange: (entry: TypedDecision) => void
}

/** An entry as it was typed. Hands that were all in favour need no count. */
function asTyped({ id, question, tally, decision }: MinutesPoll, item: Item, state: State): TypedDecision {
  const { items, correction, text, outcome, census, majority } = decision ?? {}
  const wasCounted = !outcome?.declared && census && outcome?.yes !== census.present + census.represented
  const isWhole = text && !items && !correction && hasClauses(state.agenda, item)
  return {
    replaces: id,
    question,
    ...(decision?.isMajorityChosen && majority && { majority }),
    ...(items && { items }),
    ...(correction && { correction }),
    ...(wasCounted && tally && { hands: tally }),
    ...(isWhole && { whole: { text, base: usualWords(state, item) ?? '' } }),
  }
}

/** Takes one's own last entry into the fields, or empties them again. */
function ChangeButton({
  state,
  item,
  poll,
  isChanging,
  onChange,
}: Omit<DecidedProps, 'facts'> & { poll: MinutesPoll }): JSX.Element | null {
  const { result, you } = state
  // A tally with votes in advance is more than was entered.
  const isEntered =
    (result?.manner === 'hands' || result?.manner === 'declared') && !result.census?.advanceVotes
  const isOwnLast = canReplace(state, poll.id) && poll.by.id === you?.id
  if (!isEntered || !isOwnLast || result.purpose === 'side' || needsDesk(item, state)) return null
  return (
    <button
      type="button"
      class="link"
      onClick={({ detail }) => detail < 2 && onChange(isChanging ? {} : asTyped(poll, item, state))}
    >
      {isChanging ? ofDesk('do.leaveSo') : t('change')}
    </button>
  )
}

/** The votes that stand under an item, as the draft minutes have them. */
function votesUnder(item: Item, facts: MinutesFacts | undefined): MinutesPoll[] {
  const replaced = facts?.standings?.votes.flatMap(({ poll, replacedBy }) => (replacedBy ? [poll] : []))
  const polls = facts?.polls.filter(({ id }) => !replaced?.includes(id)) ?? []
  return polls.filter((poll) => (poll.item ?? poll.standing?.during) === item.id && !poll.annulled)
}

export function Annulments({
  state,
  item,
  facts,
}: Pick<DecidedProps, 'state' | 'item' | 'facts'>): JSX.Element {
  const motions = votesUnder(item, facts).filter(
    ({ decision }) => decision?.kind === 'motion' && decision.outcome,
  )
  return (
    <>
      {motions.map(({ id, question, by }) => (
        <span key={id}>
          <ActionButton
            action={annulling(
              { poll: id, ...(isTypingUp(state) && by.id === state.you?.id && { isMistyped: true }) },
              question,
            )}
            state={state}
            onChange={() => undefined}
            look="link"
          />{' '}
          {motions.length > 1 && <bdi>{question}</bdi>}
        </span>
      ))}
    </>
  )
}

export function Decided({ state, item, facts, isChanging, onChange }: DecidedProps): JSX.Element {
  const own = votesUnder(item, facts)
  return (
    <>
      {item.outcome?.verdict === 'elected' && <b dir="auto">{t.list(item.outcome.names)}</b>}
      {item.outcome?.lacksQuorum && <b>{outcomeTexts('noQuorum')}</b>}
      {own.map((poll) => {
        const { id, question, decision, item: on } = poll
        if (decision?.kind !== 'motion' || !decision.outcome) return null
        const { carried, yes, no, assent, declared } = decision.outcome
        const vote = { ...decision, question, ...(on !== null && { item: on }) }
        const word =
          carried === null
            ? ofVotes('verdict.tied')
            : motionVerdict(vote, decision.outcome, state.agenda).word
        return (
          <p key={id} class="row quoted">
            <bdi>{withoutRepeatedTitles(decision.text || question, state.agenda)}</bdi>
            <b>
              {declared ? ofMembers('outcome.declared', { outcome: word }) : word}{' '}
              {!assent && !declared && `${yes}–${no}`}
            </b>
            <ChangeButton {...{ state, item, poll, isChanging, onChange }} />
          </p>
        )
      })}
    </>
  )
}

type AddProps = { state: State; parent?: number | null; onAdded: () => void }

export function AddItem({ state, parent = null, onAdded }: AddProps): JSX.Element {
  const says = parent === null ? t('addItem') : ofDesk('do.addSubItem')
  const id = `table-title-${parent}`
  const [title, write] = useState<string | null>(null)
  const above = itemWith(state.agenda, parent)
  const [relation, relate] = useState<Relation>('independent')
  // Any other sub-item is a topic, whose decision is typed when it comes up.
  const isMotion = above?.kind === 'motion' && !above.voted
  const { send, isBusy } = useSend(state, () => {
    write(null)
    onAdded()
  })
  useLayoutEffect(() => document.getElementById(id)?.focus(), [title === null])
  if (title === null)
    return (
      <button type="button" class="link" onClick={() => write('')}>
        {says}
      </button>
    )
  return (
    <form
      class="table-decision"
      onSubmit={(event) => {
        event.preventDefault()
        const motion = isMotion && { kind: 'motion' as const, ...placeUnder(state.agenda, parent, relation) }
        if (!isBusy) send({ type: 'item', title, parent, ...motion })
      }}
    >
      <Text id={id} label={t('newItem')} value={title} onWrite={write} />
      {isMotion && (
        <RelationField
          agenda={state.agenda}
          item={{ id: 0, kind: 'motion', parent, relation }}
          onChange={relate}
        />
      )}
      <div class="row">
        <button aria-disabled={isBusy}>{says}</button>
        <button type="button" onClick={() => write(null)}>
          {ofDesk('do.back')}
        </button>
      </div>
    </form>
  )
}
