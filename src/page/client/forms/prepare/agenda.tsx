import type { JSX } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { State } from '../../live/state.ts'
import { AddItems } from './add-items.tsx'
import { AgendaTable } from './agenda-table.tsx'
import { ItemForm } from './item-form.tsx'
import { Panel, type PanelProps } from './panel.tsx'
import { KeptPolls, Overtaken, Proposals } from './proposals.tsx'
import { clausesOf } from '../../../../meeting/parts/agenda/standing/relations.ts'
import { t } from '../rules/texts.ts'
import { useSend } from '../../live/send.ts'
import type { Drafts } from '../../kit/drafts/store.ts'
import { placeOfForm } from '../unsaved/form-names.ts'
import { LeftDrafts } from '../unsaved/left-drafts.tsx'
import { useMeetingDrafts } from '../unsaved/meeting-drafts.ts'

type Agenda = {
  /** The form that is in use in place of the table. */
  form: JSX.Element | null
  table: JSX.Element
  addButton: JSX.Element
  add: () => void
}

/** The form in which something was typed last, and not saved. */
function formWithDraft(drafts: Drafts): number | 'new' | null {
  for (const { form } of drafts.list()) {
    const place = placeOfForm(form)
    if (place?.kind === 'newItems') return 'new'
    if (place?.kind === 'item' || place?.kind === 'subItem' || place?.kind === 'offices') return place.item
  }
  return null
}

/** The agenda's table, and the forms that are opened from it. */
export function useAgenda(state: State): Agenda {
  const drafts = useMeetingDrafts()
  const isPending = state.meeting?.state === 'pending'
  const [open, setOpen] = useState(() => (isPending ? formWithDraft(drafts) : null))
  const last = useRef(open)
  // The chair goes on where they were in a long table.
  useLayoutEffect(() => {
    if (open === null && last.current !== null) document.getElementById(`edit-item-${last.current}`)?.focus()
    last.current = open
  }, [open])
  const item = state.agenda.find(({ id }) => id === open)
  const props = { state, onClose: () => setOpen(null) }
  const withClauses = state.agenda
    .filter((one) => isPending && clausesOf(state.agenda, one).length > 0)
    .map(({ label, title }) => `${label} ${title}`)
  const add = (): void => setOpen('new')
  return {
    add,
    form:
      open === 'new' ? (
        <AddItems {...props} />
      ) : item ? (
        <ItemForm key={item.id} {...props} item={item} />
      ) : null,
    addButton: (
      <button type="button" id="edit-item-new" onClick={add}>
        {t('paste')}
      </button>
    ),
    table: (
      <>
        <LeftDrafts state={state} />
        <Proposals state={state} />
        <Overtaken state={state} />
        <KeptPolls state={state} />
        {withClauses.length > 0 && <p role="status">{t('agenda.clauses', { items: t.list(withClauses) })}</p>}
        {state.agenda.some(({ proposed }) => !proposed) ? (
          <>
            <AgendaTable state={state} onEdit={setOpen} />
            <p class="hint">{t('agenda.more')}</p>
          </>
        ) : (
          <p class="hint">{t('agenda.empty')}</p>
        )}
      </>
    ),
  }
}

export function AgendaPanel({ state, onClose }: PanelProps): JSX.Element {
  const { form, table, addButton } = useAgenda(state)
  const { send, isBusy } = useSend(state, onClose)
  const isCopy = state.details.unseen?.includes('agenda') === true
  const instead = {
    label: t('agenda.isRight'),
    disabled: isBusy,
    onPress: () => send({ type: 'details', seen: 'agenda' }),
  }
  return (
    form ?? (
      <Panel title={t('agenda')} tools={addButton} onClose={onClose} {...(isCopy && { instead })}>
        {isCopy && <p>{t('agenda.isCopy')}</p>}
        {table}
      </Panel>
    )
  )
}
