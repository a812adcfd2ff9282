// Tasks, timed notes and the details of open items that are typed but not saved. The browser keeps one for each item.

import type { JSX } from 'preact'
import { t } from '../../forms/terms/texts.ts'
import type { Vault } from '../../kit/vault.ts'
import type { OwnerAndDay } from '../../live/assembly/protocol.ts'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { entryPrefix } from '../../forms/unsaved/names.ts'
import { Warning } from './heading.tsx'
import { nameOf } from './order.ts'

export type UnsavedEntry = {
  form: 'task' | 'note' | 'keep'
  text: string
  status?: 'open' | 'reading' | 'done'
  owner?: OwnerAndDay
  /** The saved entry that it changes, with the text from which the writer began. */
  base?: { id: number; text: string } | undefined
}

const storedName = (item: number | null): string => `${entryPrefix}${item ?? 'between'}`

export const readUnsaved = (vault: Vault, item: number | null): UnsavedEntry | null =>
  vault.read(storedName(item), null)

/** What is kept for this very form. Another tab may have begun a different entry under the same item. */
export function readKept(
  vault: Vault,
  item: number | null,
  form: UnsavedEntry['form'],
  id?: number,
): UnsavedEntry | null {
  const kept = readUnsaved(vault, item)
  return kept?.form === form && kept.base?.id === id ? kept : null
}

export function keepUnsaved(vault: Vault, item: number | null, entry: UnsavedEntry | null): void {
  const isChanged = entry?.text !== entry?.base?.text || Object.keys(entry?.owner ?? {}).length > 0
  vault.write(storedName(item), isChanged && entry?.text.trim() ? entry : null)
}

/** Says before the end of a meeting where an entry would be lost. */
export function UnsavedWarning({ state: { agenda } }: { state: State }): JSX.Element | null {
  const { vault } = useTools()
  const places = agenda.filter(({ id }) => readUnsaved(vault, id)).map(nameOf)
  if (readUnsaved(vault, null)) places.push(t('follow.between'))
  return places.length > 0 ? <Warning>{t('follow.unsaved', { items: t.list(places) })}</Warning> : null
}
