import type { ISql } from 'postgres'
import type { ActOnItem } from './types.ts'
import type { NomineeAct } from './data.ts'

/** A name that only the desk has typed may be a slip, and is no withdrawal. */
export async function isOnlyTyped(tx: ISql, meeting: number, item: number, name: string): Promise<boolean> {
  const steps = await tx<{ act: NomineeAct }[]>`
    select act from plenum.item_act where meeting_id = ${meeting} and item_id = ${item} and act ->> 'name' = ${name}`
  return steps.length > 0 && !steps.some(({ act }) => act.isOwn ?? act.proposer)
}

/** Returns whether it was such a name. */
async function forgetTypedName(tx: ISql, meeting: number, item: number, name: string): Promise<boolean> {
  if (!(await isOnlyTyped(tx, meeting, item, name))) return false
  await tx`delete from plenum.item_act where meeting_id = ${meeting} and item_id = ${item} and act ->> 'name' = ${name}`
  return true
}

/**
 * Of an item's late changes only the first of each type is kept. A nominee's repeated step takes the place of its
 * earlier twin, so that nobody can fill the minutes by standing and withdrawing.
 */
export async function writeItemActs(tx: ISql, meeting: number, acts: readonly ActOnItem[]): Promise<void> {
  for (const { item, member, act, isPlanning } of acts) {
    const json = JSON.stringify(act)
    const isStep = 'name' in act
    if (isStep && isPlanning && (await forgetTypedName(tx, meeting, item, act.name))) continue
    if (isStep)
      await tx`delete from plenum.item_act where meeting_id = ${meeting} and item_id = ${item} and act = ${json}::text::jsonb`
    await tx`
      insert into plenum.item_act (meeting_id, item_id, member_id, act)
      select ${meeting}::bigint, ${item}::int, ${member}::bigint, ${json}::text::jsonb
      where ${isStep || 'number' in act} or not exists (
        select from plenum.item_act where meeting_id = ${meeting} and item_id = ${item} and act ->> 'type' = ${act.type})`
  }
}

/** An opening that is taken back has made nothing late. */
export async function forgetLateChanges(tx: ISql, meeting: number): Promise<void> {
  await tx`delete from plenum.item_act where meeting_id = ${meeting} and act ->> 'type' in ('added', 'reworded', 'undivided')`
}
