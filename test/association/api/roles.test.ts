import assert from 'node:assert/strict'
import { test } from 'node:test'
import { somePlan } from '../../support/association.ts'
import { decide } from '../../support/decisions.ts'
import { inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { addOrganiser } from '../../support/organisers.ts'
import { ask } from '../../support/assembly.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

// Whatever belongs to others has "Foreign" in its name.

const club = await sharedAssociation()
const [ada, bo, cy, di] = await club.addMembers(
  ['Ada', 'Bo', 'Foreign Cy', 'Foreign Di'].map((name) => ({ name })),
)
const { id: own } = await club.ok('POST', '/groups', { name: 'Racing', members: [ada, bo] })
const { id: other } = await club.ok('POST', '/groups', { name: 'Foreign group', members: [bo, cy, di] })
await club.ok('PUT', '/board', { members: [cy] })
const raj = await addOrganiser(club, { name: 'Raj', role: 'groupOrganiser', group: own })
const pat = await addOrganiser(club, { name: 'Foreign Pat', role: 'organiser' })
const foreignVote = {
  chair: cy,
  questions: [motion('Foreign boat?')],
  meeting: { title: 'Foreign vote', group: other, madeAs: 'members' },
}
const ownVote = { chair: ada, meeting: { title: 'Own vote', group: own } }
const [decided, ownDecided] = await Promise.all([
  decide(pat, foreignVote, [[cy, 0]]),
  decide(raj, ownVote, [[ada, 0]]),
])
await makeLongVote(pat, foreignVote)
const general = await pat.schedule(cy, { title: 'Foreign assembly' })
const paper = (await pat.ok('POST', `/meetings/${general}/papers?name=Foreign`, Buffer.from('%PDF-'))).id
const guest = (await pat.ok('POST', `/meetings/${general}/guests`, { name: 'Foreign guest' })).id
const ownRunning = await makeLongVote(raj, ownVote)
const ownMeeting = await raj.schedule(ada, { group: own })

const refusalOf = async (who, method: string, path: string, body?: unknown) =>
  (await who.call(method, path, body)).json?.error

test("a desk does not follow another group's id", async () => {
  const id = await raj.schedule(ada, { group: own })
  const guess = { name: 'Guess', group: other, members: [ada] }
  const draft = { kind: 'motion', question: 'Who?', class: guess, barred: [ada], barredGroup: guess }
  assert.equal(await ask(await club.join(id, ada), { type: 'item', title: 'Who?', draft }), 'done')
  const [stored] = await club.db.sql`delete from plenum.item where meeting_id = ${id} returning draft`
  await club.ok('DELETE', `/meetings/${id}`)
  assert.deepEqual([stored.draft.class, stored.draft.barred], [{ name: 'Guess', members: [ada] }, [ada]])
})

test('their desk and their precedents have nothing of others', async () => {
  assert.doesNotMatch(JSON.stringify(await ownRunning.desk()), /Foreign/)
  assert.deepEqual(await raj.ok('GET', '/precedents?kind=members'), { vote: null, meeting: ownMeeting })
})

test('their own meeting takes nobody and nothing of others', async () => {
  const plan = { ...somePlan, chairs: [ada], group: own }
  for (const change of [
    { group: other },
    { group: null },
    { group: null, members: [ada] },
    { chairs: [cy] },
  ]) {
    assert.equal(await refusalOf(raj, 'POST', '/meetings', { ...plan, ...change }), 'outsideGroup')
    assert.equal(
      await refusalOf(raj, 'PUT', `/meetings/${ownMeeting}`, { ...plan, ...change }),
      'outsideGroup',
    )
  }
  for (const source of ['copyOf', 'rulesOf'])
    assert.equal(await refusalOf(raj, 'POST', '/meetings', { ...plan, [source]: general }), 'noMeeting')
  assert.equal(
    await refusalOf(raj, 'POST', `/meetings/${ownRunning.id}/invited`, { member: cy }),
    'outsideGroup',
  )
  assert.notEqual(
    (await ownRunning.at(ownRunning.officers, 'elector', { member: cy, reason: 'Friend' })).status,
    200,
  )
  assert.equal(
    (await ownDecided.at(ownDecided.officers, 'report', { meeting: general, title: 'Ours' })).json.code,
    'noComingMeeting',
  )
  const questions = [motion('Who?', { barredGroup: { group: other, name: 'Any', members: [] } })]
  await assert.rejects(makeLongVote(raj, { ...ownVote, questions }), /noGroup/)
  const before = await pat.ok('GET', `/meetings/${general}`)
  for (const path of [`papers/${paper}`, `guests/${guest}`])
    await raj.call('DELETE', `/meetings/${ownMeeting}/${path}`)
  assert.deepEqual(await pat.ok('GET', `/meetings/${general}`), before)
})

test('a copy with a list of names stays theirs, until it is given to others', async () => {
  await ownRunning.desk('elector', { member: bo, entitled: false, reason: 'Unpaid' })
  await ownRunning.desk('calloff', { reason: 'Typo' })
  await ownRunning.reaches('over')
  const { id } = await raj.ok('POST', `/meetings/${ownRunning.id}/copy`)
  const copy = { ...(await raj.ok('GET', `/meetings/${id}`)), chairs: [ada], until: inHours(99) }
  assert.deepEqual([copy.group, copy.members], [null, [ada]])
  await raj.ok('PUT', `/meetings/${id}`, copy)
  assert.equal(
    await refusalOf(raj, 'PUT', `/meetings/${id}`, { ...copy, members: [ada, cy] }),
    'outsideGroup',
  )
  await pat.ok('PUT', `/meetings/${id}`, { ...copy, members: [ada, cy] })
  assert.equal(await refusalOf(raj, 'GET', `/meetings/${id}`), 'noMeeting')
})

test('only an administrator erases what members know of, or changes the settings', async () => {
  assert.equal(await refusalOf(pat, 'DELETE', `/meetings/${decided.id}`), 'notAllowed')
  await raj.ok('GET', `/meetings/${ownMeeting}/invitations/links.csv`)
  assert.equal(await refusalOf(raj, 'DELETE', `/meetings/${ownMeeting}`), 'notAllowed')
  await raj.ok('DELETE', `/meetings/${await raj.schedule(ada, { group: own })}`)
  assert.equal(
    await refusalOf(pat, 'PUT', '/association', { name: 'Mine', language: 'en', zone: 'UTC' }),
    'notAllowed',
  )
  await pat.ok('PUT', '/own-address', { email: 'pat@example.org' })
  const { name, organiser } = await pat.ok('GET', '/association')
  assert.deepEqual([name, organiser.email], ['', 'pat@example.org'])
})

test('the organiser of a deleted group sees nothing', async () => {
  const { id: group } = await club.ok('POST', '/groups', { name: 'Gone', members: [ada] })
  const sam = await addOrganiser(club, { name: 'Sam', role: 'groupOrganiser', group })
  await club.ok('DELETE', `/groups/${group}`)
  for (const path of ['/meetings', '/people', '/groups']) assert.deepEqual(await sam.ok('GET', path), [])
  assert.deepEqual((await sam.ok('GET', '/activity')).entries, [])
  assert.equal(
    await refusalOf(sam, 'POST', '/meetings', { ...somePlan, chairs: [ada], group: null }),
    'outsideGroup',
  )
})

test('a program that names no role adds an administrator, and one always stays', async () => {
  assert.equal(await refusalOf(club, 'PUT', '/organisers/1/role', { role: 'organiser' }), 'lastAdministrator')
  const uma = await addOrganiser(club, { name: 'Uma' })
  assert.equal((await uma.ok('GET', '/association')).role, 'administrator')
  await Promise.all([club.call('DELETE', `/organisers/${uma.id}`), uma.call('DELETE', '/organisers/1')])
  assert.equal((await club.db.sql`select from plenum.organiser where role = 'administrator'`).length, 1)
})
