import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { ask, toldOf } from '../support/assembly.ts'
import { openAssociation, somePlan } from '../support/association.ts'
import { openMailServer, trustingMail } from '../support/mail-server.ts'
import { until } from '../support/until.ts'

const club = await openAssociation({ after }, [], trustingMail)
const [ada] = await club.addMembers([{ name: 'Ada Müller' }, { name: 'Bo Ek' }])
const isKnown = async (name: string) =>
  (await club.db.sql`select from membership_member where fullname = ${name}`).length > 0

test('a guest is invited to one meeting like a member, and is in no list of members', async (t) => {
  const [id, other] = [await club.schedule(ada), await club.schedule(ada)]
  const path = `/meetings/${id}`
  const { id: greta } = await club.ok('POST', `${path}/guests`, {
    name: 'Greta Gast',
    email: 'greta@example.org',
  })
  await club.addMembers([{ name: 'Cy New' }])
  assert.deepEqual([(await club.keys(id)).has(greta), (await club.keys(other)).has(greta)], [true, false])
  assert.equal((await club.ok('GET', path)).invited, 3)
  for (const list of ['/members', '/people'])
    assert.doesNotMatch((await club.call('GET', list)).text, /Greta/)
  assert.doesNotMatch((await club.run('members')).stdout, /Greta/)
  assert.match((await club.run('links', String(id))).stdout, /^"","Greta Gast","greta@example.org","http/m)

  const smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  await club.ok('POST', `${path}/invitations/mails`, { whom: 'toInvite' })
  await until('the mail', async () => (await club.ok('GET', `${path}/invitations`)).counts.sent === 1)
  const letter = await club.call('GET', `${path}/invitations/print?form=letters&member=${greta}`)
  assert.match(letter.text, /invited as a guest/)

  await club.ok('DELETE', path)
  assert.equal(await isKnown('Greta Gast'), false)
})

test('a guest chairs a meeting alone, and stays listed once it is open', async () => {
  const id = await club.schedule(ada)
  const path = `/meetings/${id}`
  const { id: manager } = await club.ok('POST', `${path}/guests`, { name: 'Max Manager', isChair: true })
  await club.ok('PUT', path, { ...somePlan, chairs: [manager] })
  assert.equal((await club.call('DELETE', `${path}/guests/${manager}`)).json.error, 'onlyChair')
  const chair = await club.join(id, manager)
  await toldOf(chair, 'guest')
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  assert.equal((await chair.next('assembly', ({ data }) => data !== null && !data.forecast)).data?.present, 0)
  assert.equal((await club.call('DELETE', `${path}/guests/${manager}`)).json.error, 'guestStays')
  assert.equal(await ask(chair, { type: 'finish' }), 'done')
  assert.equal((await club.call('POST', `${path}/guests`, { name: 'Late' })).json.error, 'over')
})

test('bad guests are refused, and a removed one leaves nothing behind', async () => {
  const id = await club.schedule(ada)
  const path = `/meetings/${id}/guests`
  const { id: guest } = await club.ok('POST', path, { name: 'Gil' })
  const keys = await club.keys(id)
  const refusals = await Promise.all([
    club.call('POST', path, { name: ' ' }),
    club.call('POST', path, { name: 'Hal', email: 'hal@' }),
    club.call('POST', path, { name: 'Gil' }),
    club.call('POST', '/meetings/9999/guests', { name: 'Hal' }),
    club.call('DELETE', `${path}/${ada}`),
    club.call('DELETE', `/members/${guest}`),
  ])
  assert.deepEqual(
    refusals.map(({ json }) => json.values.field ?? json.error),
    ['name', 'email', 'guestTwice', 'noMeeting', 'noGuest', 'noMember'],
  )
  assert.deepEqual(await club.keys(id), keys)
  await club.ok('DELETE', `${path}/${guest}`)
  assert.deepEqual([(await club.keys(id)).has(guest), await isKnown('Gil')], [false, false])
})
