import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import { withBase } from '../../../../hub/base-stamps.ts'
import { canBeReadAgain } from '../../../../meeting/parts/agenda/still-open.ts'
import type { TimedNote } from '../../../../meeting/parts/timed-notes/data.ts'
import { MemberPicker } from '../../forms/member-picker.tsx'
import { Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import { reconcile } from '../../kit/reconcile.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type { OwnerAndDay } from '../../live/assembly/protocol.ts'
import { useTools } from '../../live/hooks.ts'
import type { Command } from '../../live/protocol.ts'
import { type PanelProps, useSend } from '../../forms/prepare/panel.tsx'
import { keepUnsaved, readKept, type UnsavedEntry } from './unsaved-entries.tsx'

type FormProps = PanelProps & {
  /** Null while the form is incomplete. It gives no commands if the writer has gone back. */
  commands: (() => Command[] | Promise<Command[]>) | null
  strike?: Command | undefined
  /** What is typed is kept until it is sent or given up. */
  unsaved: { item: number | null; entry: UnsavedEntry }
  children: ComponentChildren
}

function SmallForm({ state, onClose, commands, strike, unsaved, children }: FormProps): JSX.Element {
  const { vault } = useTools()
  const { send, isBusy, isSent } = useSend(state, close)
  const form = useRef<HTMLFormElement>(null)
  useLayoutEffect(() => {
    form.current?.scrollIntoView({ block: 'nearest' })
    form.current?.querySelector('input')?.focus()
  }, [])
  const keep = (isKept: boolean): void => keepUnsaved(vault, unsaved.item, isKept ? unsaved.entry : null)
  // What is under way would be entered twice if it were offered again.
  useLayoutEffect(() => keep(!isSent), [unsaved.entry.text, unsaved.entry.owner, isSent])
  function close(): void {
    keep(false)
    onClose()
  }
  async function save(): Promise<void> {
    const given = isBusy || !commands ? [] : await commands()
    if (given.length > 0) send(...given)
  }
  return (
    <form
      ref={form}
      class="card follow-ups"
      onSubmit={(event) => {
        event.preventDefault()
        void save()
      }}
    >
      {children}
      <div class="row">
        <button aria-disabled={isBusy || !commands}>{t('follow.save')}</button>
        <button type="button" onClick={close}>
          {t('do.back')}
        </button>
        {strike && (
          <button type="button" class="link" onClick={() => isBusy || send(strike)}>
            {t('follow.strike')}
          </button>
        )}
      </div>
    </form>
  )
}

type OwnerProps = Pick<PanelProps, 'state'> & {
  item: Item | undefined
  changed: OwnerAndDay
  onChange: (changed: OwnerAndDay) => void
}

/** Only what is `changed` is sent, so that the rest stays as another officer may have saved it. */
function OwnerFields({ state, item, changed, onChange }: OwnerProps): JSX.Element {
  const { owner, due } = { ...item?.followUp, ...changed }
  const { user: _, ...withoutUser } = changed
  return (
    <>
      {owner ? (
        <p class="row">
          {t('follow.owner')}
          <button
            type="button"
            aria-label={t('follow.noOwner', { name: owner })}
            onClick={() => onChange({ ...withoutUser, owner: '' })}
          >
            <bdi>{owner}</bdi> ×
          </button>
        </p>
      ) : (
        <MemberPicker
          state={state}
          label={t('follow.owner')}
          mustPick
          onPick={({ id, name }) => onChange({ ...changed, user: id, owner: name })}
          onName={(name) => onChange({ ...withoutUser, owner: name })}
        />
      )}
      <div class="field">
        <label for="follow-due">{t('follow.due')}</label>
        <input
          id="follow-due"
          type="date"
          min="1900-01-01"
          max="2999-12-31"
          value={due ?? ''}
          onInput={({ currentTarget }) => onChange({ ...changed, due: currentTarget.value || null })}
        />
      </div>
    </>
  )
}

export function TaskForm({
  parent,
  task,
  ...panel
}: PanelProps & { parent: number | null; task?: Item }): JSX.Element {
  const { vault } = useTools()
  const [kept] = useState(() => readKept(vault, parent, 'task', task?.id))
  const [seen] = useState({ title: kept?.base?.text ?? task?.title ?? '' })
  const base = task && { id: task.id, text: seen.title }
  const [title, write] = useState(kept?.text ?? seen.title)
  const [changed, change] = useState<OwnerAndDay>(kept?.owner ?? {})
  async function commands(): Promise<Command[]> {
    if (!task) return [{ type: 'task', parent, title, ...changed }]
    const merged = await reconcile(seen, { title }, task)
    if (!merged) return []
    return [
      { type: 'item', item: task.id, ...withBase(merged, task) },
      { type: 'keepopen', item: task.id, status: task.followUp?.status ?? 'open', ...changed },
    ]
  }
  return (
    <SmallForm
      {...panel}
      unsaved={{ item: parent, entry: { form: 'task', text: title, owner: changed, base } }}
      commands={title.trim() === '' ? null : commands}
      strike={task && { type: 'item', item: task.id, state: 'withdrawn' }}
    >
      <Text id="follow-task" label={t('follow.task')} value={title} onWrite={write} />
      <OwnerFields state={panel.state} item={task} changed={changed} onChange={change} />
    </SmallForm>
  )
}

export function KeepOpenForm({ item, ...panel }: PanelProps & { item: Item }): JSX.Element {
  const { vault } = useTools()
  const [kept] = useState(() => readKept(vault, item.id, 'keep'))
  const stored = item.followUp?.status === 'reading' ? 'reading' : 'open'
  const [chosen, choose] = useState(kept?.status ?? stored)
  const [changed, change] = useState<OwnerAndDay>(kept?.owner ?? {})
  const text = chosen !== stored || Object.keys(changed).length > 0 ? t(`follow.${chosen}`) : ''
  const choices = (['open', 'reading', 'done'] as const).filter(
    (one) => one !== 'reading' || canBeReadAgain(item),
  )
  // An item that began in this meeting needs no mark to be closed.
  const status = chosen === 'done' && !item.origin ? null : chosen
  return (
    <SmallForm
      {...panel}
      unsaved={{ item: item.id, entry: { form: 'keep', text, status: chosen, owner: changed } }}
      commands={() => [{ type: 'keepopen', item: item.id, status, ...changed }]}
    >
      {choices.map((one) => (
        <label key={one} class="choice">
          <input type="radio" name="status" checked={one === chosen} onChange={() => choose(one)} />
          {t(`follow.${one}`)}
        </label>
      ))}
      {chosen !== 'done' && (
        <OwnerFields state={panel.state} item={item} changed={changed} onChange={change} />
      )}
    </SmallForm>
  )
}

export function NoteForm({
  item,
  note,
  ...panel
}: PanelProps & { item: number | null; note?: TimedNote }): JSX.Element {
  const { vault } = useTools()
  const [kept] = useState(() => readKept(vault, item, 'note', note?.id))
  const [seen] = useState({ text: kept?.base?.text ?? note?.text ?? '' })
  const base = note && { id: note.id, text: seen.text }
  const [text, write] = useState(kept?.text ?? seen.text)
  async function commands(): Promise<Command[]> {
    if (!note) return [{ type: 'minute', item, text }]
    const merged = await reconcile(seen, { text }, note)
    return merged ? [{ type: 'minute', note: note.id, ...withBase(merged, note) }] : []
  }
  return (
    <SmallForm
      {...panel}
      unsaved={{ item, entry: { form: 'note', text, base } }}
      commands={text.trim() === '' ? null : commands}
      strike={note && { type: 'minute', note: note.id, ...withBase({ text: '' }, seen) }}
    >
      <Text id="follow-note" label={t('follow.note')} value={text} onWrite={write} />
    </SmallForm>
  )
}
