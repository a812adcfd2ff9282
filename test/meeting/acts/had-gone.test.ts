// What members read of a vote at whose end the chair was asked who had gone.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { toldOf } from '../../support/assembly.ts'
import { openAsClerk } from '../../support/officers.ts'
import { flat, openSociety } from '../../support/society.ts'
import { motion } from '../../support/real-meeting.ts'
import { sealedAgain, verifyBoth } from '../../support/verifiers.ts'

const { club, ids, names, takeMails, call } = await openSociety(['-grace', '0'])
const quorumOf = (persons: number) => ({ quorum: { persons, at: 'vote', represented: true } })
const ofPresent = { base: 'present', need: [2, 3], atLeast: true, tie: 'fails' }

/** Seven are online. Hal and Ida are checked in with their phones, which are not connected. */
async function meet(rules: object) {
  const items = ['Lights', 'Boat'].map((title) => motion(title, `${title} it is.`))
  const { meeting, cast, open, finish } = await call({ online: names.slice(0, 7), items, rules })
  for (const name of ['Hal', 'Ida']) await meeting.give({ type: 'checkin', user: ids[name], way: 'device' })
  const hold = (title: string, votes: string, ending: object, terms = {}) =>
    meeting.put(title, terms, async (poll) => {
      await cast(poll, votes, title)
      await meeting.give({ type: 'endpoll', poll, ...ending })
    })
  async function read() {
    const minutes = await finish()
    const { json } = await minutes.vote.minutes()
    const { status, texts } = await verifyBoth(json)
    assert.equal(status, 0, texts.join('\n'))
    return { ...minutes, json, texts, full: flat((await minutes.vote.minutes('minutes.txt')).text) }
  }
  return { meeting, open, hold, read }
}

test('two who had gone home make no quorum, and every document says so', async () => {
  const { meeting, open, hold, read } = await meet(quorumOf(8))
  await open()
  const outcome = await hold('Lights', 'yyyyynn', { gone: [ids.Hal, ids.Ida] })
  assert.deepEqual([outcome.electors, outcome.attendance.census.quorate], [7, false])
  assert.equal(meeting.item('Lights').outcome.lacksQuorum, true)
  const { json, texts, full, short, boxes, forPublic } = await read()
  assert.equal(json.format, 'plenum-minutes-10')
  assert.deepEqual([json.facts.polls[0].decision.census.present, json.facts.polls[0].present], [9, 7])
  for (const text of texts) assert.match(text, /without 2 who had gone, and without a quorum/)
  assert.match(full, /Quorum: There was a quorum at the opening, but none at vote 1\./)
  assert.match(full, /Decisions .*Carried: 5 for, 2 against.* There was no quorum at this vote\..* Agenda/)
  assert.match(
    full,
    /before the vote: Hal and Ida\. Attendance at this vote: 7 present, of 16\. There is no quorum/,
  )
  assert.match(short, /Hal \(until .*At one vote there was none\..*Not present for this: Hal and Ida/)
  assert.match(
    boxes.join(),
    /two people were counted as absent.* Olga found that Hal and Ida had gone before the vote\./,
  )
  assert.match(forPublic, /There was no quorum at this vote/)
  assert.doesNotMatch(forPublic, /Hal|Ida/)

  const forgeries = [
    (outcome) => (outcome.attendance.census.quorate = true),
    (outcome) => (outcome.attendance.census.present = 8),
    (outcome) => outcome.attendance.gone.push(ids.Ada),
    (outcome) => delete outcome.attendance,
  ]
  for (const forge of forgeries) {
    const forged = await sealedAgain(json, (facts) => forge(facts.polls[0].decision.outcome))
    assert.equal((await verifyBoth(forged)).status, 1, String(forge))
  }
})

test('marks that turn a verdict are mailed to those members, and a proxy goes with its holder', async () => {
  const { meeting, open, hold, read } = await meet({})
  await meeting.give(
    { type: 'mandate', principal: ids.Bo, holder: ids.Hal },
    { type: 'mandate', principal: ids.Kit, holder: ids.Hal },
  )
  await open()
  const outcome = await hold('Lights', 'yyyyynn', { gone: [ids.Hal, ids.Ida] }, { majority: ofPresent })
  assert.deepEqual([outcome.carried, outcome.of], [true, 7])
  const { short, boxes } = await read()
  assert.match(short, /Kit \(by Hal, until .*Not present for this: Hal, Ida,? and Kit/)
  assert.equal(boxes.length, 1)
  const told = await club.db.sql`
    select incident from plenum.long_incident where meeting_id = ${meeting.id} and incident ->> 'type' = 'takenOut' order by id`
  assert.deepEqual(
    told.map(({ incident }) => [incident.name, incident.represented]),
    [
      ['Hal', ['Kit']],
      ['Ida', undefined],
    ],
  )
})

test('the minutes say whether the chair found the silent present, if the quorum depends on them', async () => {
  const { open, hold, read } = await meet(quorumOf(8))
  await open()
  await hold('Lights', 'yyyyynn', { gone: [] })
  await hold('Boat', 'yyyyynn', {})
  const { json, short, boxes } = await read()
  assert.equal(json.format, 'plenum-minutes-6')
  assert.match(
    short,
    /Hal and Ida, who cast no vote; Olga found them present\..*Boat.*nobody confirmed that they were there\./,
  )
  assert.deepEqual(boxes, [])
})

test('a show of hands is counted without those whom the chair marks with its confirmation', async () => {
  const { meeting, open, finish } = await call({ rules: quorumOf(5) })
  await open('Ada', 'Bo', 'Cy', 'Di', 'Ed')
  await meeting.put('Lights', { manner: 'hands' }, (poll) =>
    meeting.give(
      { type: 'papercount', poll, totals: { papers: 4, tally: [3, 1, 0] } },
      { type: 'confirmcount', poll, version: 1, gone: [ids.Ed] },
    ),
  )
  const { vote, short } = await finish()
  assert.match(short, /There was no quorum at this vote/)
  assert.equal((await verifyBoth((await vote.minutes()).json)).status, 0)
  const told = (await takeMails()).filter((mail) =>
    flat(mail.text).includes('had gone before the vote on “Lights”'),
  )
  assert.equal(told.length, 1)
  assert.match(flat(told[0].text), /Olga found that Ed had gone/)
})

test('a restart forgets neither a sign nor a mark', async () => {
  const { meeting, phones, open, finish } = await call({ online: ['Ada', 'Bo'] })
  await meeting.give(...['Bo', 'Hal'].map((name) => ({ type: 'checkin', user: ids[name], way: 'device' })))
  await open('Cy', 'Di')
  await meeting.take('Lights')
  await meeting.on('Lights', 'newpoll', { kind: 'motion', question: 'Lights', minutes: 5 })
  const { poll } = await toldOf(meeting.desk, 'papercount')
  await meeting.give(
    { type: 'papercount', poll, votes: [{ member: ids.Cy, answer: 0 }] },
    { type: 'confirmcount', poll, version: 1, gone: [ids.Di] },
  )
  await club.plenum.kill()
  for (const name of Object.keys(phones)) delete phones[name]
  await club.start(['-rate', '0', '-grace', '0'])
  meeting.desk = (await openAsClerk(club, meeting.id)).desk
  await meeting.give({ type: 'endpoll', poll, gone: [ids.Bo, ids.Hal] })
  const { json } = await (await finish()).vote.minutes()
  const [{ electors, decision }] = json.facts.polls
  assert.deepEqual(
    electors.map(({ name }) => name),
    ['Ada', 'Bo', 'Cy'],
  )
  assert.deepEqual(decision.outcome.attendance.gone, [ids.Di, ids.Hal])
  assert.equal((await verifyBoth(json)).status, 0)
})

test('the desk proposes to bar those who have lately left the board, and that gets no note', async () => {
  for (const board of [
    ['Ada', 'Bo'],
    ['Ada', 'Cy'],
  ])
    await club.ok('PUT', '/board', { members: board.map((name) => ids[name]) })
  const title = 'Discharge of the board'
  const { meeting, open, finish } = await call({ items: [motion(title, 'It is discharged.')] })
  await open(...names.slice(0, 6))
  const { board } = await toldOf(meeting.desk, 'details', (details) => details.board?.length === 3)
  assert.deepEqual(board, [ids.Ada, ids.Bo, ids.Cy])
  await meeting.hands(title, [2, 1, 0], { purpose: 'motion', barred: board })
  const { acts, boxes } = await finish()
  assert.deepEqual(boxes, [])
  assert.deepEqual(
    acts.filter(({ name, toldAt }) => name === 'Bo' && toldAt),
    [],
  )
})
