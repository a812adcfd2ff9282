import { withBase } from '../../../../hub/base-stamps.ts'
import { reconcile } from '../../kit/reconcile.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type { Command } from '../../live/protocol.ts'
import { t } from './texts.ts'

type Movers = Readonly<{ mover?: string; seconder?: string }>

/** `seen` has each name as it was stored when the typing began. */
export type TypedMovers = Movers & Readonly<{ seen?: Movers }>

/** The commands that store typed names. Null if another has changed them, and this writer has gone back. */
export async function moverCommands(
  item: Item,
  { mover, seconder, seen = {} }: TypedMovers,
): Promise<Command[] | null> {
  const names = { ...(mover !== undefined && { mover }), ...(seconder !== undefined && { seconder }) }
  if (item.voted || Object.keys(names).length === 0) return []
  const merged = await reconcile(seen, names, item, {
    mover: [t('mover'), item.mover],
    seconder: [t('seconder'), item.seconder],
  })
  return merged && [{ type: 'item', item: item.id, ...withBase(merged, item) }]
}
