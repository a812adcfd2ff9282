// Takes the names of erased people out of what the meeting door has written.

import type { ISql } from 'postgres'
import { englishOf, type Said } from '../model/line-codes.ts'
import { columnOf, fieldsWith } from '../parts/agenda/item-fields.ts'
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

type Fields = Readonly<Record<string, unknown>>

const nameFields = new Set(['name', 'by', 'backer', 'principal', 'holder', 'proxy', 'for'])
const nameLists = new Set(['names', 'former', 'people', 'represented'])

/** Changes only the fields that name people. An organiser can call a member anything, such as the text of a notice. */
function withoutName(fields: Fields, name: string): Fields {
  function cleared(value: unknown): unknown {
    if (typeof value === 'object' && value !== null) return withoutName(value as Fields, name)
    return value === name ? erasedName : value
  }
  const entries = Object.entries(fields).map(([field, value]): [string, unknown] => {
    if (Array.isArray(value)) return [field, nameLists.has(field) ? value.map(cleared) : value]
    const isName = nameFields.has(field) || (field === 'former' && fields['type'] === 'candidateRenamed')
    return [field, isName ? cleared(value) : value]
  })
  return Object.fromEntries(entries)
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
  for (const role of fieldsWith('name').map(columnOf))
    await tx`update plenum.item set ${tx(role)} = '' where meeting_id = any(${coming}::int[]) and ${tx(role)} = ${name}`
  for (const role of ['owner', 'by'])
    await tx`update plenum.item set follow_up = follow_up - ${role}::text where meeting_id = any(${coming}::int[]) and follow_up ->> ${role}::text = ${name}`
  for (const field of ['name', 'by', 'proposer', 'seconder'])
    await tx`
      update plenum.item_act set act = act || jsonb_build_object(${field}::text, ${erasedName}::text)
      where meeting_id = any(${coming}::int[]) and act ->> ${field}::text = ${name}`
  const incidents = await tx<{ id: number; meeting: string; incident: Fields }[]>`
    select id, meeting_id::text meeting, incident from plenum.long_incident
    where meeting_id = any(${coming}::int[]) and strpos(incident::text, ${JSON.stringify(name)}) > 0`
  for (const { id, meeting, incident } of incidents)
    await tx`
      update plenum.long_incident set incident = ${JSON.stringify(withoutName(incident, name))}::text::jsonb
      where meeting_id = ${meeting} and id = ${id}`
  const lines = await tx<(Said & { id: string; meeting: string })[]>`
    select line_id::text id, meeting_id::text meeting, code, "values" from plenum.line
    where meeting_id = any(${coming}::int[]) and strpos("values"::text, ${JSON.stringify(name)}) > 0`
  const texts: LineText[] = []
  for (const { id, meeting, code, values } of lines) {
    const said = { code, values: withoutName(values, name) } as Said
    await tx`
      update plenum.line set "values" = ${JSON.stringify(said.values)}::text::json
      where meeting_id = ${meeting} and line_id = ${id}`
    texts.push({ id, text: englishOf(said) })
  }
  return texts
}

/** The names in the proxies that planned meetings have recorded since this time. */
export async function readProxyNames(sql: ISql, since: Date): Promise<string[]> {
  const lines = await sql<{ values: { principal?: string; holder?: string } }[]>`
    select "values" from plenum.line l join membership_meetingmessagelog said on said.id = l.line_id
    where l.meeting_id in (select id from membership_meeting where state = 0) and said.t >= ${since}`
  return lines.flatMap(({ values: { principal, holder } }) =>
    principal && holder ? [principal, holder] : [],
  )
}
