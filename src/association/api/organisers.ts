import * as v from 'valibot'
import type { LogEntry } from '../data.ts'
import { filledLine } from '../fields.ts'
import { Address } from '../mail/mail-server.ts'
import { linkOrganiser, listOrganisers, organiserLink, refuseTakenName, storeAddress } from '../organisers.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl } from '../settings.ts'
import { route } from './route.ts'

const shownEntries = 500

/** Who may act for the association, and what they have done with members' links. */
export const organiserRoutes = [
  route({
    method: 'GET',
    path: '/organisers',
    summary: 'Lists the organisers.',
    allows: ['organiser'],
    handle: ({ sql }) => listOrganisers(sql),
  }),
  route({
    method: 'POST',
    path: '/organisers',
    summary: 'Adds an organiser, and gives their link.',
    allows: ['organiser'],
    body: v.object({ name: filledLine(100), email: v.nullish(Address, null) }),
    async handle({ sql, config, transaction, body: { name, email } }) {
      const secret = await transaction(async (tx) => {
        await refuseTakenName(tx, name)
        const made = await linkOrganiser(tx, name)
        await storeAddress(tx, name, email)
        return made
      })
      return { link: organiserLink(await baseUrl(sql, config), secret) }
    },
  }),
  route({
    method: 'POST',
    path: '/organisers/:organiser/link',
    summary: "Replaces an organiser's link, and ends their sessions.",
    allows: ['organiser'],
    async handle({ sql, config, transaction, params }) {
      const secret = await transaction(async (tx) => {
        const [known] = await tx<{ name: string }[]>`
        select name from plenum.organiser where id = ${params.organiser} for update`
        if (!known) throw new Refusal(404, 'noOrganiser', 'there is no such organiser')
        return await linkOrganiser(tx, known.name)
      })
      return { link: organiserLink(await baseUrl(sql, config), secret) }
    },
  }),
  route({
    method: 'DELETE',
    path: '/organisers/:organiser',
    summary: 'Removes another organiser.',
    allows: ['organiser'],
    async handle({ transaction, caller, params: { organiser: id } }) {
      if (id === caller.id) throw new Refusal(409, 'oneself', 'only another organiser can remove you')
      await transaction((tx) => tx`delete from plenum.organiser where id = ${id}`)
    },
  }),
  route({
    method: 'GET',
    path: '/log',
    summary: "Lists what was last done with members' links.",
    allows: ['organiser'],
    handle: ({ sql }): Promise<LogEntry[]> => sql<LogEntry[]>`
        select l.id::int, to_json(l.done_at) as at, l.action, m.name meeting, p.fullname member, l.members, l.organiser
        from plenum.link_log l left join membership_meeting m on m.id = l.meeting_id
          left join membership_member p on p.user_id = l.member_id
        order by l.id desc limit ${shownEntries}`,
  }),
] as const
