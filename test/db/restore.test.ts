import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { freePort } from '../../demo/port.ts'
import { prepareMeeting, signedMinutes } from '../support/advance.ts'
import { Association, openAssociation } from '../support/association.ts'
import { makeElection, tellersOf } from '../support/election.ts'
import { answersOf, LongVote, makeLongVote } from '../support/long-vote.ts'
import { openMailServer, trustingMail } from '../support/mail-server.ts'
import { connect } from '../support/meeting-client.ts'
import { backUp, confirmReal, restore } from '../support/restore.ts'
import { until } from '../support/until.ts'
import { signingFlags } from '../releases/evening.ts'
import { verifyBoth } from '../support/verifiers.ts'
import { ask as give } from '../support/assembly.ts'

const flags = ['-bus', 'postgres', ...(await signingFlags())]
const club = await openAssociation({ after }, flags, trustingMail)
const smtp = await openMailServer({ after })
const names = ['Ada', 'Ben', 'Cem', 'Dora', 'Eva']
const [ada, ben, cem, dora, eva] = await club.addMembers(
  names.map((name) => ({ name, email: `${name.toLowerCase()}@example.org` })),
)
const [yes, no] = [0, 1]
const titled = (title: string, more = {}) => ({ chair: ada, meeting: { title }, ...more })
const incidentsOf = async ({ id }) =>
  (await club.db.sql`select incident from plenum.long_incident where meeting_id = ${id} order by id`).map(
    ({ incident }) => incident,
  )
const typesOf = async (vote) => (await incidentsOf(vote)).map(({ type }) => type)
const health = (node = club) => node.request('GET', '/healthz', {})

async function minutesOf(vote): Promise<string> {
  const { status, texts } = await verifyBoth((await vote.minutes()).json)
  assert.equal(status, 0, texts.join('\n'))
  return (await vote.minutes('minutes.txt')).text.replaceAll(/\s+/g, ' ')
}

async function beingCounted(title: string) {
  const tellers = [ben, cem, dora]
  const people = await makeElection(club, titled(title, { keys: tellersOf(tellers) }))
  await people.step(...tellers, ...tellers, ...tellers)
  await people.vote.reaches('open')
  await people.cast(eva, yes)
  await people.vote.timeUp()
  await people.reaches('decrypting')
  return people
}

const counted = await beingCounted('Counted')
const secret = await makeElection(club, titled('Secret'))
const download = await backUp(club, 'organiser')

test('a backup is restored while votes run', async (t) => {
  const boat = await makeLongVote(club, titled('Boat'))
  const ended = await makeLongVote(club, titled('Ended'))
  const missed = await makeLongVote(club, titled('Missed', { phase: 'waiting' }))
  const draft = await makeLongVote(club, titled('Draft', { phase: 'draft' }))
  const advance = await prepareMeeting(club, titled('Advance'))
  const sitting = await prepareMeeting(club, titled('Sitting'))
  await sitting.give({ type: 'open' })
  await sitting.give({ type: 'newpoll', question: 'Tea?', answers: ['Yes', 'No'], minutes: 5 })
  for (const member of [ada, ben, cem]) await boat.cast(member, member === cem ? no : yes)
  const file = await backUp(club)
  for (const member of [ben, dora, eva]) await boat.cast(member, no)
  const printed = await restore(club, file, { flags })
  const second = new Association(club.db, `http://127.0.0.1:${await freePort()}`, club.link)
  second.env = trustingMail
  t.after(() => second.plenum?.kill())
  const since = new Date(Date.now() - 86_400_000).toISOString()

  await t.test('the command names what was under way', () => {
    assert.match(
      printed,
      /everything since \S+ is lost[^]*"Boat" \(\d+\): a vote that was open[^]*restored copy/,
    )
    for (const title of ['Counted', 'Missed', 'Draft', 'Advance', 'Sitting'])
      assert.ok(printed.includes(title))
  })

  await t.test('the backup of a copy has lost as much as the copy', async () => {
    await club.db.sql`update plenum.restore set lost_since = ${since}`
    await club.db.sql`update plenum.long_clock set seen_at = ${since}`
    await club.db
      .sql`update plenum.long_vote set opened_at = opened_at - interval '2 days' where meeting_id = ${ended.id}`
    assert.ok((await restore(club, await backUp(club), { flags })).includes(`since ${since}`))
    second.db = club.db
    await second.start(flags)
  })

  await t.test('no node of the copy mails, takes or counts anything, and each says why', async () => {
    const { sql } = club.db
    await club.ok('PUT', '/mail', smtp.settings)
    await club.ok('POST', `/meetings/${boat.id}/invitations/mails`, { whom: 'toInvite' })
    assert.equal((await club.call('POST', '/mail/test', { to: 'a@example.org' })).json.error, 'restoredCopy')
    await sql`update membership_meeting set dateandtime = now() - interval '9 hours' where id = ${missed.id}`
    await sql`
      update plenum.long_vote set until = now() - interval '1 hour', planned_at = ${since}
      where meeting_id in (${ended.id}, ${missed.id})`
    for (const { json } of [
      await boat.as(dora, 'answers', { answers: answersOf([no]) }),
      await advance.vote.as(dora, 'answers', { answers: answersOf([no]) }),
      await secret.vote.as(dora, 'ballot', await secret.ballot(dora, [no])),
      await counted.asTeller(ben, await counted.nextStep(ben)),
      await boat.at(boat.officers, 'calloff', { reason: 'Trial' }),
    ])
      assert.equal(json.code, 'restoredCopy')
    const path = await boat.pathOf(ben)
    for (const node of [club, second]) {
      for (const page of [
        path,
        `${path}/vote`,
        `${path}/teller`,
        path.replace('meeting', 'join'),
        '/join?lost',
      ])
        assert.match((await node.request('GET', page, { accept: 'text/html' })).text, /<h1.*restored copy/)
      assert.match((await health(node)).text, /^not ready: this is a restored copy/)
      const member = await connect(node.plenum, `/ws${await sitting.vote.pathOf(ada)}/0`)
      assert.match(JSON.stringify(await member.next('disconnect')), /restored copy/)
    }
    await wait(1000)
    assert.deepEqual([smtp.received, await ended.phase(), await missed.phase()], [[], 'open', 'waiting'])
    assert.deepEqual((await club.request('GET', '/__meetingstatus', {})).json.meetings, [])
  })

  await t.test('only an organiser makes it real, and each vote gets one incident and no outage', async () => {
    const ask = (node, headers) =>
      node.request('POST', '/organise/api/upkeep/real', { origin: node.origin, ...headers })
    const { cookie } = club
    assert.equal((await ask(club, {})).status, 401)
    assert.equal((await ask(club, { cookie, origin: 'https://other.example' })).status, 403)
    await club.ok('DELETE', '/upkeep/restored')
    assert.deepEqual((await club.ok('GET', '/upkeep')).restored, { since, isCopy: true })
    const pressed = new Date().toISOString()
    await Promise.all([confirmReal(club), ask(second, { cookie })])
    for (const vote of [ended, missed]) await vote.reaches('interrupted')
    const [{ from, until: back }] = await incidentsOf(boat)
    assert.ok(from === since && back >= pressed)
    assert.deepEqual(await Promise.all([boat, advance, ended, missed, draft, sitting].map(typesOf)), [
      ['restored'],
      ['restored'],
      ['restored', 'held'],
      ['restored', 'late'],
      ['restoredDraft'],
      ['restoredMeeting'],
    ])
    await until('the other node is healthy', async () => (await health(second)).status === 200, 20_000)
    assert.deepEqual((await club.ok('GET', '/upkeep')).restored, { since, isCopy: false })
    await club.ok('DELETE', '/upkeep/restored')
    assert.equal((await club.ok('GET', '/upkeep')).restored, null)
  })

  await t.test('all voters are asked to check, and the count waits for an officer', async () => {
    const asked = (title) =>
      smtp.received.filter(
        ({ subject, text }) => subject.includes(title) && /check what is stored/.test(text),
      )
    await until('all are asked', () => asked('Boat').length === 5 && asked('Advance').length === 5, 20_000)
    assert.equal((await boat.as(ben, 'json')).json.notices[0].type, 'restored')
    for (const member of [ben, dora, eva]) await boat.cast(member, no)
    await boat.timeUp()
    await boat.reaches('interrupted')
    await boat.desk('count', { reason: 'All have voted again' })
    await boat.reaches('over')
    const minutes = await minutesOf(boat)
    assert.match(minutes, /restored from a backup of/)
    assert.match(minutes, /1 for, 4 against/)
  })

  await t.test('meetings go on, and their minutes tell of the restore', async () => {
    for (const { id, vote } of [advance, sitting]) {
      const chair = await club.join(id, ada)
      for (const type of [id === advance.id ? 'open' : 'abortpoll', 'finish'])
        assert.equal(await give(chair, { type }), 'done')
      assert.match(await minutesOf(vote), /restored from a backup of/)
    }
  })

  await t.test(
    'officers are told to repeat their corrections, and a meeting is told what it has lost',
    async () => {
      const told = (title: string, words: RegExp) =>
        smtp.received.filter(({ subject, text }) => subject.includes(title) && words.test(text))
      const members = () => told('Sitting', /the meeting “Sitting”.*not recorded.*ask the chair/s)
      await until(
        'all are told',
        () =>
          members().length === 5 &&
          ['Boat', 'Ended', 'Advance'].every((title) => told(title, /repeat the corrections/i).length === 1),
        20_000,
      )
      assert.equal((await club.request('GET', new URL(members()[0].link).pathname, {})).status, 200)
    },
  )

  await t.test('a count goes on, and its minutes tell of the restore', async () => {
    await counted.step(ben, cem)
    await counted.vote.reaches('over')
    assert.match(await minutesOf(counted.vote), /no vote was lost/)
    const waiting = () => club.db.sql`select from plenum.post where due_at is not null`
    await until('all mails have gone', async () => (await waiting()).length === 0, 20_000)
  })
})

test('secret votes without their keys say so, take nothing, and can be ended', async () => {
  const ballot = await secret.ballot(dora, [no])
  assert.match(await restore(club, download, { flags, args: ['-real'] }), /"Secret".*can never be counted/)
  assert.equal((await secret.vote.as(dora, 'ballot', ballot)).json.code, 'keyLost')
  const { isKeyLost, turn } = (await counted.asTeller(ben)).json
  assert.deepEqual([isKeyLost, turn], [true, null])
  for (const [{ vote }, how] of [
    [secret, 'calloff'],
    [counted, 'abandon'],
  ] as const) {
    await vote.desk(how, { reason: 'No key' })
    await vote.reaches('over')
    assert.match(await minutesOf(vote), /lacks this vote’s key/)
  }
})

test('with nothing under way a restored server is no copy', async () => {
  await club.schedule(ada)
  assert.match(await restore(club, await backUp(club), { flags, args: [] }), /a meeting that had not begun/)
  assert.equal((await club.ok('GET', '/upkeep')).restored.isCopy, false)
})

test('those invited to a meeting are asked to check their motions, also where the rules allow no proxies', async () => {
  const id = await club.schedule(ada, { members: [ada, ben] })
  await club.ok('GET', `/meetings/${id}/invitations/print?form=letters&group=all`)
  assert.match(
    await restore(club, await backUp(club), { flags, args: [] }),
    /could submit motions.*supplements/s,
  )
  assert.equal((await club.ok('GET', '/upkeep')).restored.isCopy, true)
  await club.ok('PUT', '/mail', smtp.settings)
  await confirmReal(club)
  const find = () =>
    smtp.received.find(({ to, text }) => to[0] === 'ben@example.org' && /Any proxy or motion/.test(text))
  await until('Ben is told', () => find() !== undefined, 20_000)
  assert.ok(find()!.link.endsWith((await club.keys(id)).get(ben)!))
  const chair = await club.join(id, ada)
  for (const type of ['open', 'finish']) assert.equal(await give(chair, { type }), 'done')
  assert.match(
    (await signedMinutes(new LongVote(club, id, `/meeting/${id}/${(await club.keys(id)).get(ada)}`))).text,
    /Any proxy or motion/,
  )
})

test('an outage before the backup stays one', async () => {
  const vote = await makeLongVote(club, titled('Down'))
  await club.plenum.kill()
  await club.db
    .sql`update plenum.long_vote set opened_at = now() - interval '2 days' where meeting_id = ${vote.id}`
  await club.db.sql`update plenum.long_clock set seen_at = now() - interval '1 day'`
  await restore(club, await backUp(club), { flags, args: ['-real'] })
  const [outage, restored, ...more] = await incidentsOf(vote)
  assert.deepEqual([outage.type, outage.until, more], ['outage', restored.from, []])
})
