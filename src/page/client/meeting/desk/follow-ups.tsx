// An item's tasks and timed notes, at the desk and at the table.

import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { canStayOpen, keptOpenAs } from '../../../../meeting/parts/agenda/still-open.ts'
import { t } from '../../forms/terms/texts.ts'
import type { Item } from '../../live/assembly/items.ts'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { OwnerLine } from '../../proceedings/open-badge.tsx'
import { GiveButton } from './buttons.tsx'
import { KeepOpenForm, NoteForm, TaskForm } from './follow-up-forms.tsx'
import { itemNow, itemWith, nameOf } from './order.ts'
import { unsavedEntryAt } from './unsaved-entries.tsx'
import { useMeetingDrafts } from '../../forms/unsaved/meeting-drafts.ts'
import './follow-ups.css'

/** Without an `item` they are those between items. `children` are further rare acts, which are folded with its own. */
type FollowUpProps = { state: State; item: Item | undefined; children?: ComponentChildren }

const tasksUnder = ({ agenda }: State, id: number | null): Item[] =>
  agenda.filter((one) => one.isTask && (one.parent === id || one.id === id) && one.state !== 'withdrawn')

function TaskTick({ state, task }: { state: State; task: Item }): JSX.Element {
  const { client } = useTools()
  const isDone = task.followUp?.status === 'done'
  return (
    <label class="choice">
      <input
        type="checkbox"
        aria-label={t('follow.isDone', { title: task.title })}
        checked={isDone}
        disabled={state.phase.type !== 'in' || state.meeting?.state !== 'open'}
        onChange={() => client.give({ type: 'keepopen', item: task.id, status: isDone ? 'open' : 'done' })}
      />
      <span>
        <bdi>{task.title}</bdi> <OwnerLine item={task} />
      </span>
    </label>
  )
}

/** The tasks of the desk's step, to be ticked off. */
export const StepTasks = ({ state, item }: { state: State; item: Item }): JSX.Element => (
  <>
    {tasksUnder(state, item.id).map((task) => (
      <TaskTick key={task.id} state={state} task={task} />
    ))}
  </>
)

export function FollowUps({ state, item, children }: FollowUpProps): JSX.Element {
  const { client } = useTools()
  const drafts = useMeetingDrafts()
  const id = item?.id ?? null
  const [form, showForm] = useState<string | null>(() => {
    const kept = unsavedEntryAt(drafts.list(), id)
    if (!kept) return null
    return kept.entry === null ? kept.kind : `${kept.kind} ${kept.entry}`
  })
  const panel = { state, onClose: () => showForm(null) }
  const notes = (state.timedNotes ?? []).filter((note) => note.item === id && note.text !== '')
  const mayAct = form === null && state.meeting?.state === 'open'
  function openForm(name: string): void {
    // The press itself keeps the item open. Its form only adds to that.
    if (name === 'keep' && item && !keptOpenAs(item))
      client.give({ type: 'keepopen', item: item.id, status: 'open' })
    showForm(name)
  }
  const opener = (name: string, label: string): JSX.Element | false =>
    mayAct && (
      <button type="button" class="link" onClick={() => openForm(name)}>
        {label}
      </button>
    )
  const rare = (
    <>
      {item &&
        !item.isTask &&
        canStayOpen(item) &&
        opener('keep', t(item.voted ? 'follow.keep' : 'do.postpone'))}
      {opener('note', t('follow.addNote'))}
    </>
  )
  const task = state.agenda.find((one) => form === `task ${one.id}`)
  const note = state.timedNotes?.find((one) => form === `note ${one.id}`)
  return (
    <div class="follow-ups">
      {item && !item.isTask && <OwnerLine item={item} />}
      {tasksUnder(state, id).map((one) => (
        <div key={one.id} class="follow-up">
          <TaskTick state={state} task={one} />
          {opener(`task ${one.id}`, t('follow.change'))}
        </div>
      ))}
      {notes.map(({ id: number, text, hands }) => (
        <div key={`note ${number}`} class="follow-up">
          <bdi>{hands ? `${text} ${hands.yes}–${hands.no}` : text}</bdi>
          {hands ? (
            <GiveButton
              state={state}
              command={{ type: 'minute', note: number, text: '' }}
              says={t('follow.strike')}
              look="link"
            />
          ) : (
            opener(`note ${number}`, t('follow.change'))
          )}
        </div>
      ))}
      {(task || form === 'task') && <TaskForm {...panel} parent={id} {...(task && { task })} />}
      {(note || form === 'note') && <NoteForm {...panel} item={id} {...(note && { note })} />}
      {form === 'keep' && item && <KeepOpenForm {...panel} item={item} />}
      <div class="follow-links">
        {opener('task', t('follow.addTask'))}
        {children ? (
          <details>
            <summary>{t('more.acts')}</summary>
            <div class="follow-links">
              {rare}
              {children}
            </div>
          </details>
        ) : (
          rare
        )}
      </div>
    </div>
  )
}

/** It stays on its item while the chair goes on. */
export function FollowUpPanel({ state }: { state: State }): JSX.Element {
  const { agenda } = state
  const [id, choose] = useState(itemNow(agenda)?.id ?? 0)
  return (
    <>
      <h2 class="step-title">{t('follow.title')}</h2>
      <select
        aria-label={t('follow.item')}
        value={id}
        onChange={({ currentTarget }) => choose(Number(currentTarget.value))}
      >
        <option value={0}>{t('follow.between')}</option>
        {agenda
          .filter(({ label, isTask }) => label !== '' && !isTask)
          .map((item) => (
            <option key={item.id} value={item.id}>
              {nameOf(item)}
            </option>
          ))}
      </select>
      <FollowUps key={id} state={state} item={itemWith(agenda, id)} />
    </>
  )
}

export function MinuteHands({ state }: { state: State }): JSX.Element {
  const { question, yes, no } = state.floor?.hands ?? {}
  const { text, hands } = state.timedNotes?.at(-1) ?? {}
  if (text === question && hands?.yes === yes && hands?.no === no)
    return (
      <span role="status" class="hint">
        {t('follow.minuted')}
      </span>
    )
  return <GiveButton state={state} command={{ type: 'minute', hands: true }} says={t('follow.hands')} />
}
