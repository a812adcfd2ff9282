import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { withBase } from '../../../../hub/base-stamps.ts'
import { canBeReadAgain } from '../../../../meeting/parts/agenda/still-open.ts'
import type { TimedNote } from '../../../../meeting/parts/timed-notes/data.ts'
import { AskForMembers, MemberPicker } from '../../forms/member-picker.tsx'
import { Text } from '../../forms/terms/fields.tsx'
import { t } from '../../forms/terms/texts.ts'
import { reconcile, type ShownField } from '../../kit/reconcile.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type { OwnerAndDay } from '../../live/assembly/protocol.ts'
import type { Command } from '../../live/protocol.ts'
import type { PanelProps } from '../../forms/prepare/panel.tsx'
import { type DraftHandle, useDraft } from '../../kit/drafts/use-draft.ts'
import { formName } from '../../forms/unsaved/form-names.ts'
import { useMeetingDrafts } from '../../forms/unsaved/meeting-drafts.ts'
import { useSendDraft } from '../../forms/unsaved/send-draft.tsx'
import { DraftNotice } from '../../kit/drafts/notice.tsx'
import { nameIn } from '../../live/assembly/names.ts'

type FormProps = PanelProps & {
  /** Null while the form is incomplete. It gives no commands if the writer has gone back. */
  commands: (() => Command[] | Promise<Command[]>) | null
  strike?: Command | undefined
  draft: DraftHandle
  children: ComponentChildren
}

function SmallForm({ state, onClose, commands, strike, draft, children }: FormProps): JSX.Element {
  const { send, isBusy } = useSendDraft(state, draft, onClose)
  const form = useRef<HTMLFormElement>(null)
  useLayoutEffect(() => {
    form.current?.scrollIntoView({ block: 'nearest' })
    form.current?.querySelector('input')?.focus()
  }, [])
  function close(): void {
    draft.discard()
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
      <DraftNotice {...draft} />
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

/** `owner` is a member's id, or a typed name. */
type Owned = { owner: number | string; due: string | null }

const ownedOf = (item: Item | undefined): Owned => ({
  owner: item?.followUp?.user ?? item?.followUp?.owner ?? '',
  due: item?.followUp?.due ?? null,
})

/** Only what is changed is sent, so that the rest stays as another officer may have saved it. */
const ownerAndDayOf = ({ owner, due }: Partial<Owned>): OwnerAndDay => ({
  ...(typeof owner === 'number' && { user: owner }),
  ...(typeof owner === 'string' && { owner }),
  ...(due !== undefined && { due }),
})

const describeOwned = ({ followUp }: Item): Record<keyof Owned, ShownField> => ({
  owner: [t('follow.owner'), followUp?.owner],
  due: [t('follow.due'), followUp?.due],
})

const entryWords = (text: string, { owner, due }: Partial<Owned>): string[] => [
  [text, typeof owner === 'string' && owner, due].filter(Boolean).join(', '),
]

type OwnerProps = Pick<PanelProps, 'state'> & {
  item: Item | undefined
  owned: Owned
  onChange: (changed: Partial<Owned>) => void
}

function OwnerFields({ state, item, owned: { owner: chosen, due }, onChange }: OwnerProps): JSX.Element {
  const nameOf = (user: number): string | undefined =>
    user === item?.followUp?.user ? item.followUp.owner : nameIn(state, user)
  const owner = typeof chosen === 'number' ? nameOf(chosen) : chosen
  return (
    <>
      {owner ? (
        <p class="row">
          <AskForMembers state={state} name="" />
          {t('follow.owner')}
          <button
            type="button"
            aria-label={t('follow.noOwner', { name: owner })}
            onClick={() => onChange({ owner: '' })}
          >
            <bdi>{owner}</bdi> ×
          </button>
        </p>
      ) : (
        <MemberPicker
          state={state}
          label={t('follow.owner')}
          mustPick
          onPick={({ id }) => onChange({ owner: id })}
          onName={(name) => onChange({ owner: name })}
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
          onInput={({ currentTarget }) => onChange({ due: currentTarget.value || null })}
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
  const stored = { text: task?.title ?? '', ...ownedOf(task) }
  const draft = useDraft(useMeetingDrafts(), formName('task', parent, task?.id), stored, (typed) =>
    entryWords(typed.text ?? stored.text, typed),
  )
  const [title, write] = draft.field('text')
  async function commands(): Promise<Command[]> {
    if (!task) return [{ type: 'task', parent, title, ...ownerAndDayOf(draft.changed) }]
    const merged = await reconcile(draft.seen, { ...draft.changed, text: title }, stored, {
      text: [t('follow.task'), task.title],
      ...describeOwned(task),
    })
    if (!merged) return []
    return [
      { type: 'item', item: task.id, ...withBase({ title: merged.text }, task) },
      { type: 'keepopen', item: task.id, status: task.followUp?.status ?? 'open', ...ownerAndDayOf(merged) },
    ]
  }
  return (
    <SmallForm
      {...panel}
      draft={draft}
      commands={title.trim() === '' ? null : commands}
      strike={task && { type: 'item', item: task.id, state: 'withdrawn' }}
    >
      <Text id="follow-task" label={t('follow.task')} value={title} onWrite={write} />
      <OwnerFields state={panel.state} item={task} owned={draft.values} onChange={draft.change} />
    </SmallForm>
  )
}

export function KeepOpenForm({ item, ...panel }: PanelProps & { item: Item }): JSX.Element {
  const stored: Owned & { status: 'open' | 'reading' | 'done' } = {
    status: item.followUp?.status === 'reading' ? 'reading' : 'open',
    ...ownedOf(item),
  }
  const draft = useDraft(useMeetingDrafts(), formName('keep', item.id), stored, (typed) =>
    entryWords(t(`follow.${typed.status ?? stored.status}`), typed),
  )
  const [chosen, choose] = draft.field('status')
  const choices = (['open', 'reading', 'done'] as const).filter(
    (one) => one !== 'reading' || canBeReadAgain(item),
  )
  // An item that began in this meeting needs no mark to be closed.
  const status = chosen === 'done' && !item.origin ? null : chosen
  async function commands(): Promise<Command[]> {
    const merged = await reconcile(draft.seen, draft.changed, stored, {
      status: [t('follow.keep'), t(`follow.${stored.status}`)],
      ...describeOwned(item),
    })
    return merged ? [{ type: 'keepopen', item: item.id, status, ...ownerAndDayOf(merged) }] : []
  }
  return (
    <SmallForm {...panel} draft={draft} commands={commands}>
      {choices.map((one) => (
        <label key={one} class="choice">
          <input type="radio" name="status" checked={one === chosen} onChange={() => choose(one)} />
          {t(`follow.${one}`)}
        </label>
      ))}
      {chosen !== 'done' && (
        <OwnerFields state={panel.state} item={item} owned={draft.values} onChange={draft.change} />
      )}
    </SmallForm>
  )
}

export function NoteForm({
  item,
  note,
  ...panel
}: PanelProps & { item: number | null; note?: TimedNote }): JSX.Element {
  const stored = { text: note?.text ?? '' }
  const draft = useDraft(useMeetingDrafts(), formName('note', item, note?.id), stored, (typed) => [
    typed.text,
  ])
  const { seen } = draft
  const [text, write] = draft.field('text')
  async function commands(): Promise<Command[]> {
    if (!note) return [{ type: 'minute', item, text }]
    const merged = await reconcile(seen, { text }, note, { text: [t('follow.note'), note.text] })
    return merged ? [{ type: 'minute', note: note.id, ...withBase(merged, note) }] : []
  }
  return (
    <SmallForm
      {...panel}
      draft={draft}
      commands={text.trim() === '' ? null : commands}
      strike={note && { type: 'minute', note: note.id, ...withBase({ text: '' }, seen) }}
    >
      <Text id="follow-note" label={t('follow.note')} value={text} onWrite={write} />
    </SmallForm>
  )
}
