// Takes the names of erased people out of what the meeting door has written.

import type { ISql } from 'postgres'
import { englishOf, type Said } from '../model/line-codes.ts'
import type { Standing } from './questions.ts'

export type StoredNominee = Standing

/** `plenum.without_text` leaves the same in place of a name. */
const erasedName = '...'

/** Leaves out the names and statements of those nominees and backers whose ids are not `kept`. */
export function withoutErasedPeople(
  nominees: readonly StoredNominee[],
  kept: ReadonlySet<number>,
): StoredNominee[] {
  const backerOf = <Backer extends { member: number }>(backer: Backer): Backer =>
    kept.has(backer.member) ? backer : { ...backer, name: erasedName }
  return nominees.map((nominee) => {
    const { user, name, statement, proposer, seconders } = nominee
    const isErased = user ? !kept.has(user) : name === erasedName
    return {
      ...nominee,
      ...(isErased && { name: erasedName, ...(statement && { statement: '' }) }),
      ...(proposer && { proposer: backerOf(proposer) }),
      ...(seconders && { seconders: seconders.map(backerOf) }),
    }
  })
}

type LineText = Readonly<{ id: string; text: string }>

/**
 * Takes a name out of the meetings that have not been opened, where nothing is sealed yet. Returns the new texts of their
 * system lines, which the caller stores: the meeting door may only add to that table.
 */
export async function eraseNameFromComing(tx: ISql, name: string): Promise<LineText[]> {
  const coming = (await tx<{ id: number }[]>`select id from membership_meeting where state = 0`).map(
    ({ id }) => id,
  )
  for (const role of ['mover', 'seconder'])
    await tx`update plenum.item set ${tx(role)} = '' where meeting_id = any(${coming}::int[]) and ${tx(role)} = ${name}`
  await tx`
    update plenum.long_incident
    set incident = plenum.without_text(incident, ${name}) || jsonb_build_object('type', incident -> 'type')
    where meeting_id = any(${coming}::int[]) and strpos(incident::text, ${JSON.stringify(name)}) > 0`
  const lines = await tx<(Said & { id: string })[]>`
    update plenum.line set "values" = plenum.without_text("values"::jsonb, ${name})
    where meeting_id = any(${coming}::int[]) and strpos("values"::text, ${JSON.stringify(name)}) > 0
    returning line_id::text id, code, "values"`
  return lines.map((line) => ({ id: line.id, text: englishOf(line) }))
}
