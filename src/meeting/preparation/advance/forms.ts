// Each version of the form for votes in advance that was printed, so that an answer on it is entered for what it asked.

import type { ISql } from 'postgres'
import { hashOf } from '../../../edge/tokens/secret.ts'
import { type AskedItem, readAskedItems } from './items.ts'
import { type RulesInAdvance, wordingOf } from '../../voting/asked.ts'
import { readRules } from '../rules.ts'

export type Printed = Readonly<{ items: readonly AskedItem[]; rules: RulesInAdvance }>

/** What a form would ask now; null if the rules allow no votes in advance. */
export async function readPresentForm(sql: ISql, meeting: number): Promise<Printed | null> {
  const { advance, majorities = {} } = (await readRules(sql, meeting)) ?? {}
  return advance ? { items: await readAskedItems(sql, meeting), rules: { advance, majorities } } : null
}

export const formCode = ({ items, rules }: Printed): string =>
  hashOf(items.map((one) => `${one.item} ${wordingOf(one, rules).version}`).join())
    .slice(0, 6)
    .toUpperCase()

/** Records that this form is printed, and returns the version that it has to name. */
export async function keepForm(sql: ISql, meeting: number, printed: Printed): Promise<string> {
  const code = formCode(printed)
  await sql`
    insert into plenum.advance_form (meeting_id, code, printed)
    values (${meeting}, ${code}, ${JSON.stringify(printed)}::text::jsonb) on conflict do nothing`
  return code
}

/** Earlier releases kept neither their forms nor the terms and papers of an answer. Call this before those can change. */
export async function completeEarlier(tx: ISql, meeting: number): Promise<void> {
  const present = await readPresentForm(tx, meeting)
  const wordings =
    present?.items.map((one) => ({ item: one.item, ...wordingOf(one, present.rules).asked })) ?? []
  await tx`
    update plenum.advance_form set printed = ${JSON.stringify(present)}::text::jsonb
    where meeting_id = ${meeting} and printed is null`
  await tx`
    update plenum.advance_question q set asked = asked || (to_jsonb(n) - 'item')
    from jsonb_to_recordset(${JSON.stringify(wordings)}::text::jsonb) n(item integer, papers jsonb, terms jsonb, needs jsonb)
    where meeting_id = ${meeting} and asked -> 'terms' is null and exists (
      select from plenum.written_vote where meeting_id = q.meeting_id and version = q.version and item_id = n.item)`
}
