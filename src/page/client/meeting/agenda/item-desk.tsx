import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { Down, Up } from '../../kit/icons.tsx'
import { minutesAddress } from '../addresses.ts'
import type { ItemPatch } from '../assembly/protocol.ts'
import { DecisionFields, withKind } from '../assembly/question-fields.tsx'
import { reviewOf } from '../assembly/review.tsx'
import { Select } from '../assembly/select.tsx'
import { words as ofAssembly } from '../assembly/words.ts'
import { CandidatesDesk } from '../election/candidates-desk.tsx'
import { isToCome } from '../election/candidates.tsx'
import { useStart, useTools } from '../hooks.ts'
import type { Draft } from '../protocol.ts'
import { isChair, isUnderWay } from '../state.ts'
import type { State } from '../state.ts'
import { t } from '../texts.ts'
import { usualAnswers } from '../words.ts'
import type { AgendaDeskProps } from './desk.tsx'
import type { Item } from './items.ts'
import { nameOf, Tag, TextField } from './strip.tsx'
import { TypedField } from './typed-field.tsx'
import { words } from './words.ts'

type ItemProps = AgendaDeskProps & { item: Item }
type DraftProps = { draft: Draft; onPrepare: (draft: Draft | null) => void }

const hasAmendmentsToOrder = ({ id }: Item, { agenda }: State): boolean =>
  agenda.filter(
    ({ parent, kind, state, voted }) =>
      parent === id && kind === 'amendment' && !voted && (state === 'planned' || state === 'now'),
  ).length > 1

/** Shows one agenda item at the desk, with its actions. */
export function ItemDesk({ item, state, onAsk }: ItemProps): JSX.Element {
  const { client } = useTools()
  const { id, parent, proposed } = item
  const { draft, onPrepare } = useDraft(item, state)
  const isConnected = state.phase.type === 'in'
  const isNow = item.state === 'now'
  const fields = useRef<HTMLDetailsElement>(null)
  const isDue = isNow || item.amended
  // Fields in use stay open, because somebody else may begin the next item.
  useLayoutEffect(() => {
    const { current } = fields
    if (current && (isDue || !current.querySelector(':is(input, textarea):focus'))) current.open = isDue
  }, [isDue])
  const canGo = isConnected && state.meeting?.state === 'open' && !state.poll && !isUnderWay(state, 'goto')
  const change = (patch: ItemPatch): void => {
    if (isConnected) client.give({ type: 'item', item: id, ...patch })
  }
  return (
    <li class={parent === null ? '' : 'under'} aria-current={isNow ? 'step' : undefined}>
      <p>
        <bdi>{nameOf(item)}</bdi> <Tag item={item} />
      </p>
      <div class="row">
        {!proposed && (
          <button
            type="button"
            class={item.state === 'planned' ? 'main' : ''}
            aria-disabled={!canGo}
            aria-label={isNow ? undefined : words.beginIt(item.title)}
            onClick={() => canGo && client.give({ type: 'goto', item: isNow ? null : id })}
          >
            {isNow ? words.close : words.begin}
          </button>
        )}
        {isChair(state) && draft.question !== '' && !proposed && item.state !== 'withdrawn' && (
          <PutIt item={item} draft={draft} state={state} onAsk={onAsk} />
        )}
        {proposed && item.state === 'planned' && (
          <button type="button" class="main" onClick={() => change({ state: 'planned' })}>
            {words.takeUp}
          </button>
        )}
        <Order item={item} state={state} onMove={(before) => change({ before })} />
      </div>
      {hasAmendmentsToOrder(item, state) && <p class="hint">{words.amendmentOrder}</p>}
      {isToCome(item, state) && <CandidatesDesk item={item} state={state} />}
      <details ref={fields}>
        <summary>{words.more}</summary>
        <ItemFields item={item} state={state} onChange={change} draft={draft} onPrepare={onPrepare} />
      </details>
    </li>
  )
}

/** Holds an item's prepared question, which can be edited or put even while it is being saved. */
function useDraft(item: Item, state: State): DraftProps {
  const { client } = useTools()
  const [changed, change] = useState<Draft | null>(null)
  const isSaving = isUnderWay(state, 'item')
  useEffect(() => {
    if (!isSaving) change(null)
  }, [isSaving])
  return {
    draft: changed ?? draftIn(item, state, usualAnswers()),
    onPrepare(draft) {
      if (state.phase.type !== 'in') return
      change(draft)
      client.give({ type: 'item', item: item.id, draft })
    },
  }
}

/** Puts an item's prepared question according to the rules. An election uses the standing candidates. */
function PutIt({ item, draft, state, onAsk }: ItemProps & Pick<DraftProps, 'draft'>): JSX.Element {
  const start = useStart()
  const hasNames =
    !draft.election || item.candidates.length === 0
      ? draft.answers.length > 0
      : item.candidates.some(({ stands }) => stands)
  const canPut =
    state.phase.type === 'in' &&
    state.meeting?.state === 'open' &&
    !state.poll &&
    !isUnderWay(state, 'newpoll') &&
    hasNames
  return (
    <button
      type="button"
      aria-disabled={!canPut}
      aria-label={words.putItOf(item.title)}
      onClick={() => canPut && onAsk(reviewOf({ ...draft, item: item.id }, start, true))}
    >
      {words.putIt}
    </button>
  )
}

/** The title of an item that is there to be voted on is its question, until somebody words another. */
const usualQuestion = ({ kind, title }: Item): string => (kind === 'other' || kind === 'report' ? '' : title)

/** Returns an item's draft question. `answers` are the defaults for a new one. */
function draftIn(item: Item, { assembly }: State, answers: readonly string[]): Draft {
  const known: Draft = {
    question: usualQuestion(item),
    answers: [...answers],
    minutes: 5,
    kind: 'motion',
    // Only the desk can have written the draft, and the server validates it when the question is put.
    ...(item.draft as Partial<Draft> | null),
  }
  // The item's kind may have changed since the draft was written.
  const isElection = item.kind === 'election'
  const fits = usualQuestion(item) === '' || isElection === (known.kind === 'election')
  return fits || !assembly
    ? known
    : withKind(known, isElection ? 'election' : 'motion', assembly.rules, answers)
}

/** Moves an item among its siblings. A motion takes its amendments along. */
function Order({
  item,
  state,
  onMove,
}: Pick<ItemProps, 'item' | 'state'> & { onMove: (before: number | null) => void }): JSX.Element {
  const like = state.agenda.filter(({ parent }) => parent === item.parent)
  const at = like.indexOf(item)
  return (
    <span class="tools">
      <button
        type="button"
        class="bare"
        aria-label={words.up(item.title)}
        aria-disabled={at <= 0}
        onClick={() => at > 0 && onMove(like[at - 1]?.id ?? null)}
      >
        <Up />
      </button>
      <button
        type="button"
        class="bare"
        aria-label={words.down(item.title)}
        aria-disabled={at === like.length - 1}
        onClick={() => at < like.length - 1 && onMove(like[at + 2]?.id ?? null)}
      >
        <Down />
      </button>
    </span>
  )
}

type FieldsProps = { item: Item; state: State; onChange: (patch: ItemPatch) => void }

function ItemFields({ item, state, onChange, draft, onPrepare }: FieldsProps & DraftProps): JSX.Element {
  const { id, kind, voted } = item
  const isOver = item.state === 'withdrawn' || item.state === 'postponed'
  // The chair should see a question's terms before putting it.
  const isPutFirst = usualQuestion(item) !== '' && isChair(state)
  const question = <QuestionToPut item={item} state={state} draft={draft} onPrepare={onPrepare} />
  return (
    <div class="person-form">
      {isPutFirst && question}
      <TypedField
        id={`item-notes-${id}`}
        label={words.notes}
        stored={item.notes ?? ''}
        limit={20_000}
        isLong
        onSave={(notes) => onChange({ notes })}
      />
      {state.meeting?.state === 'open' && (
        <p>
          <a href={minutesAddress} target="_blank" rel="noopener">
            {words.draftMinutes}
          </a>
        </p>
      )}
      {!voted && <Wording item={item} onChange={onChange} />}
      {!isPutFirst && question}
      {kind === 'motion' && !voted && <AmendmentForm item={item} />}
      {!voted && (
        <div class="row">
          {isOver ? (
            <button type="button" onClick={() => onChange({ state: 'planned' })}>
              {words.takeUp}
            </button>
          ) : (
            (['postponed', 'withdrawn'] as const).map((next) => (
              <button key={next} type="button" onClick={() => onChange({ state: next })}>
                {next === 'postponed' ? words.postpone : words.withdraw}
              </button>
            ))
          )}
        </div>
      )}
    </div>
  )
}

const usualMinutes = [1, 2, 3, 5, 10, 15, 30, 60]

/** Edits the question prepared for an item, with all its terms. */
function QuestionToPut({
  item,
  state,
  draft,
  onPrepare,
}: Omit<FieldsProps, 'onChange'> & DraftProps): JSX.Element {
  const { id } = item
  const times = Array.from(new Set([...usualMinutes, draft.minutes])).sort((a, b) => a - b)
  return (
    <>
      <TypedField
        id={`item-question-${id}`}
        label={words.question}
        stored={draft.question}
        limit={state.limits.question}
        onSave={(question) => {
          const asked = question.trim() || usualQuestion(item)
          onPrepare(asked === '' ? null : { ...draft, question: asked })
        }}
      />
      {draft.question !== '' && draft.kind !== 'plain' && (
        <>
          <DecisionFields id={`item-${id}`} state={state} draft={draft} onChange={onPrepare} />
          <Select
            id={`item-${id}-minutes`}
            label={ofAssembly.review.time}
            chosen={String(draft.minutes)}
            options={times.map((minutes) => [String(minutes), t('minutes', { n: minutes })])}
            onChoose={(minutes) => onPrepare({ ...draft, minutes: Number(minutes) })}
          />
        </>
      )}
    </>
  )
}

/** Edits an item's wording. It is sent only when complete, because everybody reads it. */
function Wording({ item, onChange }: Omit<FieldsProps, 'state'>): JSX.Element {
  const { id, amended } = item
  const [changed, change] = useState<Partial<Pick<Item, 'title' | 'text' | 'mover' | 'kind'>>>({})
  const { title, text, mover, kind } = { ...item, ...changed }
  return (
    <>
      {amended && (
        <p class="trouble" role="alert">
          {words.confirmText}
        </p>
      )}
      <TextField
        id={`item-title-${id}`}
        label={words.title}
        value={title}
        limit={200}
        onWrite={(title) => change({ ...changed, title })}
      />
      {item.kind !== 'amendment' && (
        <div class="field">
          <label for={`item-kind-${id}`}>{words.kind}</label>
          <select
            id={`item-kind-${id}`}
            value={kind}
            onChange={({ currentTarget }) =>
              change({ ...changed, kind: currentTarget.value as Item['kind'] })
            }
          >
            {Object.entries(words.kinds)
              .filter(([value]) => value !== 'amendment')
              .map(([value, name]) => (
                <option key={value} value={value}>
                  {name}
                </option>
              ))}
          </select>
        </div>
      )}
      <TextField
        id={`item-mover-${id}`}
        label={words.mover}
        value={mover}
        limit={200}
        onWrite={(mover) => change({ ...changed, mover })}
      />
      <TextField
        id={`item-text-${id}`}
        label={words.text}
        value={text}
        limit={10_000}
        isLong
        onWrite={(text) => change({ ...changed, text })}
      />
      <button
        type="button"
        class={amended ? 'main' : ''}
        onClick={() => {
          onChange({ ...changed, ...(amended && { text }) })
          change({})
        }}
      >
        {amended ? words.confirm : words.change}
      </button>
    </>
  )
}

function AmendmentForm({ item }: { item: Item }): JSX.Element {
  const { client } = useTools()
  const [title, write] = useState('')
  return (
    <div class="row">
      <TextField
        id={`item-amend-${item.id}`}
        label={words.amendmentTo(item.title)}
        value={title}
        limit={200}
        onWrite={write}
      />
      <button
        type="button"
        aria-disabled={title.trim() === ''}
        onClick={() => {
          if (title.trim() === '') return
          client.give({ type: 'item', title, kind: 'amendment', parent: item.id })
          write('')
        }}
      >
        {words.amend}
      </button>
    </div>
  )
}
