import { readMember } from '../../src/association/members/store.ts'
import type { Association } from './association.ts'

/** Adds an organiser, and returns the association as they see it. */
export async function addOrganiser(club: Association, fields: object): Promise<Association & { id: number }> {
  const { link } = await club.ok('POST', '/organisers', fields)
  const { id } = (await club.ok('GET', '/organisers')).at(-1)
  return Object.assign(Object.create(club), { id, link, cookie: await club.signIn(link) })
}

/** Changes some fields of a member, as their form does. */
export async function changeMember(club: Association, id: number, changes: object): Promise<void> {
  await club.ok('PUT', `/members/${id}`, { ...(await readMember(club.db.sql, id)), ...changes })
}
