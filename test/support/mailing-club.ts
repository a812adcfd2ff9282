import { after } from 'node:test'
import { openAssociation } from './association.ts'
import { openMailServer, trustingMail } from './mail-server.ts'
import { until } from './until.ts'

/** An association with the organiser Olga, five members and a mail server. `mails` takes what has arrived, a line for each. */
export async function openMailingClub(flags: string[] = []) {
  const club = await openAssociation({ after }, flags, trustingMail)
  const smtp = await openMailServer({ after })
  await club.ok('PUT', '/association', {
    name: 'Rowers',
    language: 'en',
    zone: 'UTC',
    organiser: 'Olga',
    email: 'olga@example.org',
  })
  await club.ok('PUT', '/mail', smtp.settings)
  const members = await club.addMembers(
    ['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name) => ({ name, email: `${name.toLowerCase()}@example.org` })),
  )
  async function takeMails() {
    const waiting = () => club.db.sql`
      select from plenum.post where due_at <= now() or claim is not null union all select from plenum.invitation where due_at is not null`
    await until('all mails have gone', async () => (await waiting()).length === 0, 30_000)
    return smtp.received.splice(0)
  }
  async function mails(): Promise<string> {
    return (await takeMails()).map(({ to, text }) => `${to[0]}: ${text.replace(/\s+/g, ' ')}`).join('\n')
  }
  return { club, members, mails, takeMails, smtp }
}
