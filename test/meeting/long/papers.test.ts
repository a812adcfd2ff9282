import assert from 'node:assert/strict'
import { createHash, randomBytes } from 'node:crypto'
import { after, test } from 'node:test'
import { holdMeetingWrites } from '../../../src/meeting/preparation/meeting-tables.ts'
import { copyPapers } from '../../../src/secretariat/papers.ts'
import { signingFlags } from '../../releases/evening.ts'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { holdTransaction } from '../../support/held-transaction.ts'
import { makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { until } from '../../support/until.ts'
import { sealedAgain, signer, verifyBoth } from '../../support/verifiers.ts'

const club = await openAssociation({ after }, await signingFlags(), trustingMail)
const { sql } = club.db
const [ada, bo] = await club.addMembers([
  { name: 'Ada' },
  { name: 'Bo', email: 'bo@example.org' },
  { name: 'Cy' },
])
const [cheap, dear] = ['%PDF- £1,450', '%PDF- £4,150']
const hashOf = (text: string) => createHash('sha256').update(text).digest('hex')

/** Each of these resolves to the refusal's code, and `add` otherwise to the paper's id. */
async function add(id: number, query: string, text: string) {
  const { json } = await club.call('POST', `/meetings/${id}/papers?name=${query}`, Buffer.from(text))
  return json.error ?? json.id
}
const remove = async (id, paper) => (await club.call('DELETE', `/meetings/${id}/papers/${paper}`)).json.error
const move = async (id, paper) =>
  (await club.call('PUT', `/meetings/${id}/papers/${paper}`, { item: null })).json.error

test('the quote under vote cannot be swapped, and one that is added is in the mail, on the page and in the minutes', async (t) => {
  const mailbox = await openMailServer(t)
  await club.ok('PUT', '/mail', mailbox.settings)
  const vote = await makeLongVote(club, {
    chair: ada,
    questions: [motion('Accept the offer?')],
    phase: 'waiting',
  })
  const { id } = vote
  const offer = await add(id, 'offer.pdf&item=1', cheap)
  await vote.begin()
  for (const member of [ada, bo]) await vote.cast(member, 0)
  assert.deepEqual(
    [
      await remove(id, offer),
      await move(id, offer),
      await add(id, 'offer.pdf', dear),
      await add(id, 'Of%E2%80%8Bfer', dear),
    ],
    ['papersFixed', 'papersFixed', 'paperName', 'paperName'],
  )
  const second = await add(id, 'new offer.pdf', dear)
  const told = /added the paper “new offer.pdf” after voting had begun/
  await until(
    'Bo is told',
    () => mailbox.received.some(({ text }) => told.test(text.replaceAll(/\s+/g, ' '))),
    20_000,
  )
  assert.match((await vote.as(bo, 'json')).text, /"paperAdded"/)
  await vote.end()
  await add(id, 'scan.pdf', dear)
  const { papers } = (await vote.as(bo, 'json')).json
  assert.deepEqual(
    papers.map(({ isFiledLater }) => isFiledLater),
    [false, false, true],
  )
  const { id: copy } = await club.ok('POST', `/meetings/${id}/copy`)
  assert.equal((await club.ok('GET', `/meetings/${copy}`)).papers.length, 2)
  assert.equal(await remove(id, second), 'papersClosed')

  const { json } = await vote.minutes()
  assert.deepEqual(
    json.facts.papers.map(({ name, item, sha256, added }) => [name, item, sha256, added !== undefined]),
    [
      ['offer.pdf', 1, hashOf(cheap), false],
      ['new offer.pdf', null, hashOf(dear), true],
    ],
  )
  const { text } = await vote.minutes('minutes.txt')
  assert.match(text.replaceAll(/\s+/g, ' '), told)
  const { status, texts } = await verifyBoth(json)
  assert.equal(status, 0)
  for (const one of [text, ...texts])
    assert.ok(one.includes(hashOf(cheap)) && one.includes(hashOf(dear)), one)
  json.facts.key = signer.key
  for (const change of [({ papers }) => papers.pop(), ({ papers }) => (papers[0].sha256 = '')])
    for (const one of (await verifyBoth(sealedAgain(json, change))).texts)
      assert.match(one, /is not listed so|has no hash/)
})

test('a removal that meets the opening waits for it, and is refused', async () => {
  const vote = await makeLongVote(club, { chair: ada, phase: 'draft', meeting: { when: '2020-01-01T00:00' } })
  const paper = await add(vote.id, 'offer.pdf', cheap)
  const held = await holdTransaction(club.db.url, async (tx) => {
    await holdMeetingWrites(tx, vote.id)
    await tx`update membership_meeting set state = 1 where id = ${vote.id}`
  })
  const removing = remove(vote.id, paper)
  const waiting = () =>
    sql`select from pg_stat_activity where datname = current_database() and wait_event = 'advisory'`
  await until('the removal waits', async () => (await waiting()).length > 0)
  await held.commit()
  assert.equal(await removing, 'papersFixed')
})

test('an open meeting keeps its papers and their items, and its minutes list them', async () => {
  const id = await club.schedule(ada)
  const chair = await club.join(id, ada)
  for (const title of ['Welcome', 'Roof']) await ask(chair, { type: 'item', title })
  const offer = await add(id, 'offer.pdf&item=2', cheap)
  assert.equal(await ask(chair, { type: 'open' }), 'done')
  assert.notEqual(await ask(chair, { type: 'removeitem', item: 2 }), 'done')
  assert.deepEqual([await remove(id, offer), await add(id, 'offer.pdf', dear)], ['papersFixed', 'paperName'])
  await add(id, 'tabled.pdf', dear)
  assert.equal(await ask(chair, { type: 'finish' }), 'done')
  const scan = await add(id, 'scan.pdf', dear)
  assert.deepEqual([await remove(id, offer), await add(id, 'offer.pdf', dear)], ['papersClosed', 'paperName'])
  const { text } = await club.request('GET', `/join/${id}/${(await club.keys(id)).get(bo)}`, {})
  assert.match(text, /tabled.pdf<\/a><\/li>.*scan.pdf<\/a> \(filed after the end\)/s)
  const { json } = await club.request(
    'GET',
    `/meeting/${id}/${(await club.keys(id)).get(bo)}/minutes.json`,
    {},
  )
  assert.deepEqual(
    json.facts.papers.map(({ sha256, added }) => [sha256, added !== undefined]),
    [
      [hashOf(cheap), false],
      [hashOf(dear), true],
    ],
  )
  assert.equal((await verifyBoth(json)).status, 0)
  assert.equal(await remove(id, scan), undefined)
})

test('a vote takes no paper between its end and its result', async () => {
  const vote = await makeLongVote(club, { chair: ada, terms: { holdDays: 7 } })
  await vote.timeUp()
  assert.equal(await add(vote.id, 'late.pdf', dear), 'papersClosed')
})

test('the copy of a long paper outlives its original, and the organiser can open it', async () => {
  const [from, to] = [await club.schedule(ada), await club.schedule(ada)]
  const text = `%PDF-${randomBytes(150_000).toString('hex')}`
  const original = await add(from, 'long.pdf', text)
  await copyPapers(sql, from, to)
  await remove(from, original)
  assert.equal((await sql`select from plenum.attachment_piece where attachment_id = ${original}`).length, 0)
  const [copy] = (await club.ok('GET', `/meetings/${to}`)).papers
  const { headers } = await club.call('GET', `/meetings/${to}/visit?to=papers/${copy.id}`)
  assert.equal((await club.request('GET', new URL(headers.get('location')).pathname, {})).text, text)
  assert.equal((await club.call('GET', `/meetings/${to}/visit?to=papers/1/../../vote`)).status, 400)
})
