import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { openAssociation } from '../support/association.ts'
import { openMailServer, trustingMail } from '../support/mail-server.ts'
import { until } from '../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const { sql } = club.db
await club.ok('PUT', '/association', { name: 'Ruderverein Süd', language: 'de', zone: 'Europe/Berlin' })
const [ada, bo, cy, dan, eve] = await club.addMembers([
  { name: 'Ada Müller', email: 'ada@example.org' },
  { name: 'Bo Weiß', email: 'bo@example.org' },
  { name: 'Cy Holm' },
  { name: 'Dan Berg' },
  { name: 'Eve Roth' },
])

async function convene(t, rules = {}) {
  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  const id = await club.schedule(ada, { place: 'Bootshaus' })
  await sql`update plenum.assembly set rules = rules || ${sql.json(rules)} where meeting_id = ${id}`
  const path = `/meetings/${id}/invitations`
  const list = () => club.ok('GET', path)
  return {
    ...{ id, path, list, smtp },
    send: async (whom: unknown = 'toInvite') => {
      const before = smtp.received.length
      await club.ok('POST', `${path}/mails`, { whom })
      await until('no mail waits', async () => (await list()).counts.waiting === 0, 30_000)
      return smtp.received.slice(before)
    },
    change: async (plan) => {
      await club.ok('PUT', `/meetings/${id}`, {
        ...(await club.ok('GET', `/meetings/${id}`)),
        chairs: [ada],
        ...plan,
      })
    },
  }
}

test('who was invited when and how is kept, and held against the period of notice', async (t) => {
  const { id, path, list, smtp, send, change } = await convene(t, { noticeDays: 14 })
  smtp.refusals.set('bo@example.org', 550)
  await send()
  await club.ok('GET', `${path}/print?form=letters&member=${cy}`)
  await club.ok('POST', `${path}/link`, { member: dan })
  // In Berlin the first is the last day, and the second is the day after.
  await sql`
    update plenum.delivery set sent_at = case way when 'link' then timestamptz '2099-02-28 23:00Z' else '2099-02-28 22:59Z' end
    where meeting_id = ${id}`
  await club.ok('POST', `${path}/replace`, { member: ada })
  await club.ok('POST', `${path}/link`, { member: ada })
  const { convening, invited } = await list()
  const once = (way, day) => ({ way, members: 1, first: day, last: day })
  assert.deepEqual(convening, {
    ...{ day: '2099-03-14', today: convening.today, noticeDays: 14, lastDay: '2099-02-28', members: 5 },
    ways: [once('letter', '2099-02-28'), once('mail', '2099-02-28'), once('link', '2099-03-01')],
    ...{ unreached: 2, unreachedNames: ['Bo Weiß', 'Eve Roth'], late: 1, outdated: 0 },
  })
  const deliveriesOf = (member) =>
    invited
      .find((one) => one.id === member)
      .deliveries.map(({ at, way, address }) => [Date.parse(at), way, address])
  assert.deepEqual([ada, bo, eve].map(deliveriesOf), [
    [[Date.parse('2099-02-28T22:59Z'), 'mail', 'ada@example.org']],
    [],
    [],
  ])

  const standing = async () => list().then(({ convening: { late, outdated } }) => [late, outdated])
  await change({ when: '2099-03-14T20:00' })
  assert.deepEqual(await standing(), [1, 3])
  await change({ when: '2099-04-14T19:00' })
  assert.deepEqual(await standing(), [3, 3])
  await club.ok('GET', `${path}/print?form=letters&member=${cy}`)
  assert.deepEqual(await standing(), [2, 2])
})
