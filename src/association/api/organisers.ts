import * as v from 'valibot'
import type { LogEntry } from '../data.ts'
import { filledLine } from '../fields.ts'
import { Address } from '../mail/mail-server.ts'
import { linkOrganiser, listOrganisers, organiserLink, refuseTakenName, storeAddress } from '../organisers.ts'
import { Refusal } from '../refusal.ts'
import { baseUrl } from '../settings.ts'
import { type Api, type ApiDeps, idOf, newApi, readJson } from './api.ts'

const shownEntries = 500

/** Who may act for the association, and what they have done with members' links. */
export function organiserRoutes({ sql, transaction, config }: ApiDeps): Api {
  const api = newApi()
  const linkOf = async (secret: string) => ({ link: organiserLink(await baseUrl(sql, config), secret) })
  api.get('/organisers', async (c) => c.json(await listOrganisers(sql)))
  api.post('/organisers', async (c) => {
    const { name, email } = await readJson(
      c,
      v.object({ name: filledLine(100), email: v.nullish(Address, null) }),
    )
    const secret = await transaction(async (tx) => {
      await refuseTakenName(tx, name)
      const made = await linkOrganiser(tx, name)
      await storeAddress(tx, name, email)
      return made
    })
    return c.json(await linkOf(secret))
  })
  api.post('/organisers/:organiser{[0-9]+}/link', async (c) => {
    const secret = await transaction(async (tx) => {
      const [known] = await tx<{ name: string }[]>`
        select name from plenum.organiser where id = ${idOf(c, 'organiser')} for update`
      if (!known) throw new Refusal(404, 'noOrganiser', 'there is no such organiser')
      return await linkOrganiser(tx, known.name)
    })
    return c.json(await linkOf(secret))
  })
  api.delete('/organisers/:organiser{[0-9]+}', async (c) => {
    const id = idOf(c, 'organiser')
    if (id === c.var.organiser.id) throw new Refusal(409, 'oneself', 'only another organiser can remove you')
    await transaction((tx) => tx`delete from plenum.organiser where id = ${id}`)
    return c.json({})
  })
  api.get('/log', async (c) =>
    c.json(
      await sql<LogEntry[]>`
        select l.id::int, to_json(l.done_at) as at, l.action, m.name meeting, p.fullname member, l.members, l.organiser
        from plenum.link_log l left join membership_meeting m on m.id = l.meeting_id
          left join membership_member p on p.user_id = l.member_id
        order by l.id desc limit ${shownEntries}`,
    ),
  )
  return api
}
