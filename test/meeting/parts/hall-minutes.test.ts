import assert from 'node:assert/strict'
import { test } from 'node:test'
import { presets } from '../../../src/meeting/assembly/presets.ts'
import { readAssembly } from '../../../src/meeting/store/assembly.ts'
import { ask, houseRules, toldOf } from '../../support/assembly.ts'
import { LongVote } from '../../support/long-vote.ts'
import { give } from '../../support/officers.ts'
import { motion, RealMeeting } from '../../support/real-meeting.ts'
import { until } from '../../support/until.ts'
import { sealedAgain, signer, verifyBoth } from '../../support/verifiers.ts'
import { sharedAssociation } from '../../support/shared-association.ts'

const meeting = await RealMeeting.foundIn(await sharedAssociation(), 7, 'Sue')
const { club, ids } = meeting
const agenda = [motion('Roof', 'The roof is mended.'), motion('Fence', 'The fence is painted.')]
const mistake = (name: string) => ({ type: 'checkin', user: ids[name], way: null, wasMistake: true })
const flat = (text: string): string => text.replaceAll(/\s+/g, ' ')

const count = (poll: number, tally: number[]) => [
  { type: 'papercount', poll, totals: { papers: tally.reduce((sum, hands) => sum + hands), tally } },
  { type: 'confirmcount', poll, version: 1 },
]

async function askDoor(search: string) {
  await meeting.give({ type: 'door', search })
  return (await meeting.desk.next('door')).data
}

test('the minutes add the hall’s hands to the votes by name, and no verifier lets anybody be among both', async () => {
  await meeting.call(agenda)
  const phone = await club.join(meeting.id, ids.Ada)
  await meeting.give({ type: 'mandate', principal: ids.Eli, holder: ids.Bo })
  await meeting.open('Bo', 'Cleo', 'Dag')
  const outcome = await meeting.put('Roof', { hallTotals: true }, async (poll) => {
    await give(phone, { type: 'vote', poll, question: 'Roof', vote: 1 })
    await meeting.give(...count(poll, [3, 0, 1]))
  })
  assert.deepEqual(
    [outcome.tally, outcome.hall.tally],
    [
      [3, 1, 1],
      [3, 0, 1],
    ],
  )
  const { short, text, facts, vote } = await meeting.finish()
  assert.equal(facts.format, 'plenum-minutes-6')
  assert.match(
    flat(short),
    /Votes were open, and cast electronically or by hand\..* 3 for, 1 against, 1 abstained/,
  )
  assert.match(flat(text), /Votes by hand: 4 of 4\..*Online By hand Total.* Yes 0 3 3 No 1 0 1 /)
  assert.match(flat(text), /No: Ada Could vote by hand, counted without names: Bo, Cleo, Dag, Eli/)
  assert.doesNotMatch(text, /Did not vote:/)

  const file = JSON.parse((await vote.minutes('minutes.json')).text)
  // This line would give away that the record was sealed again.
  for (const line of file.lines) if (line.text.startsWith('Digest up to here')) line.text = '-'
  file.facts.key = signer.sign('').key
  const twice = sealedAgain(file, ({ polls: [poll] }) =>
    Object.assign(poll.votes[0], { id: ids.Bo, name: 'Bo' }),
  )
  const { status, texts } = await verifyBoth(twice)
  assert.equal(status, 1)
  for (const said of texts) assert.match(said, /the votes in the hall are not those of who could vote there/)
})

test('a mistaken check-in is no presence, but the minutes say that it made the quorum', async () => {
  await meeting.call(agenda, { quorum: { ...houseRules.quorum, need: [1, 2], atLeast: true } })
  await meeting.open('Ada', 'Bo', 'Cleo', 'Dag')
  await meeting.give({ type: 'checkin', user: ids.Dag, way: 'device' })
  await meeting.put('Roof', { manner: 'hands' }, (poll) =>
    meeting.give(mistake('Dag'), ...count(poll, [3, 0, 0])),
  )
  const { short, text, vote } = await meeting.finish()
  assert.match(flat(short), /Present: Ada \(chair\), Bo, Cleo\. /)
  assert.match(
    flat(short),
    /4 of 7.* That count included one person whose check-in was later undone as a mistake\./,
  )
  assert.match(flat(short), /1 did not vote Dag was counted as present/)
  assert.match(flat(text), /Check-ins undone as mistakes.* Dag .*Undone by Sue\./)
  assert.doesNotMatch(text, /Dag +yes/)
  assert.doesNotMatch((await vote.minutes('minutes.csv')).text, /Dag/)
})

test('a check-in that is undone before the first vote is not in the quorum', async () => {
  await meeting.call(agenda, { quorum: { ...houseRules.quorum, need: [1, 2], atLeast: true } })
  await meeting.open('Ada', 'Bo', 'Cleo', 'Dag', 'Eli')
  await meeting.give(mistake('Eli'))
  await meeting.put('Roof', { manner: 'hands' }, (poll) => meeting.give(...count(poll, [4, 0, 0])))
  const { short } = await meeting.finish()
  assert.match(flat(short), /With 4 of 7 there was a quorum/)
  assert.doesNotMatch(flat(short), /mistake/)
})

test('those who took part include somebody who came after the first vote', async () => {
  await meeting.call(agenda)
  await meeting.open('Ada', 'Bo')
  await meeting.hands('Roof', [2, 0, 0])
  await meeting.arrive('Cleo')
  await meeting.hands('Roof', [3, 0, 0], { question: 'A break?', purpose: 'side' })
  assert.match(flat((await meeting.finish()).short), /3 of 7 voting members took part/)
})

test('a quorum that holds since the opening is still said to rest on such a check-in', async () => {
  await meeting.call(agenda, { quorum: { ...houseRules.quorum, at: 'opening', need: [1, 2], atLeast: true } })
  await meeting.open('Ada', 'Bo', 'Cleo', 'Dag')
  await meeting.give(mistake('Dag'))
  await meeting.put('Roof', { manner: 'hands' }, (poll) => meeting.give(...count(poll, [3, 0, 0])))
  assert.match(
    flat((await meeting.finish()).short),
    /4 of 7 there was a quorum\. That count included one person/,
  )
})

test('somebody whose vote was counted stays present, and an earlier stay is not undone', async () => {
  await meeting.call(agenda)
  await meeting.open('Ada', 'Bo', 'Cleo', 'Eli')
  await meeting.leave('Eli')
  await meeting.count('Roof', {}, { votes: [{ member: ids.Bo, answer: 0 }] })
  await meeting.give(mistake('Bo'), mistake('Cleo'))
  await meeting.arrive('Dag')
  await meeting.hands('Fence', [1, 0, 0])
  await meeting.arrive('Eli')
  await meeting.give(mistake('Dag'), mistake('Eli'))
  const { short, text, facts } = await meeting.finish()
  assert.match(flat(short).replaceAll(/ \(.*?\)/g, ''), /Present: Ada, Bo, Dag, Eli\. /)
  assert.equal(flat(text).split('Still listed as present').length - 1, 2)
  assert.deepEqual(
    facts.attendance.find(({ name }) => name === 'Eli').stays.map(({ undone }) => undone),
    [undefined, { by: 'Sue' }],
  )
})

test('a note tells of a phone and a proxy that lost their votes through a mistaken check-in', async () => {
  await meeting.call(agenda, { mandates: { ...houseRules.mandates, presence: 'revokes', until: 'end' } })
  await club.join(meeting.id, ids.Ada)
  await meeting.give({ type: 'mandate', principal: ids.Eli, holder: ids.Bo })
  await meeting.open('Bo', 'Cleo', 'Dag')
  await meeting.arrive('Eli')
  // Somebody who has given a proxy can hold none.
  await meeting.give({ type: 'mandate', principal: ids.Bo, holder: ids.Cleo }, mistake('Eli'))
  await meeting.put('Roof', { hallTotals: true }, async (poll) => {
    await meeting.arrive('Ada')
    await toldOf(meeting.desk, 'papercount', (told) => told?.voters.some(({ name }) => name === 'Ada'))
    await meeting.give(mistake('Ada'), ...count(poll, [2, 1, 0]), { type: 'endpoll', poll })
  })
  const { short } = await meeting.finish()
  assert.match(flat(short), /Ada was unable to vote online, because of a check-in that Sue undid/)
  assert.match(flat(short), /The proxy of Eli ended through a check-in that Sue undid/)
})

test('the minutes tell of votes that had been entered when their check-ins were undone', async () => {
  await meeting.call(agenda)
  await meeting.give({ type: 'mandate', principal: ids.Eli, holder: ids.Bo })
  await meeting.open('Ada', 'Bo', 'Cleo', 'Dag')
  const { tally } = await meeting.put('Roof', {}, async (poll) => {
    const entry = (...against: string[]) => ({
      type: 'papercount',
      poll,
      votes: [{ member: ids.Ada, answer: 0 }, ...against.map((name) => ({ member: ids[name], answer: 1 }))],
    })
    // Dag has handed in nothing. Cleo's vote is first left out of a new entry, which must not hide it.
    await meeting.give(entry('Bo', 'Cleo', 'Eli'), mistake('Dag'), mistake('Bo'))
    await meeting.give(entry(), entry(), mistake('Cleo'), entry())
    await meeting.give({ type: 'confirmcount', poll, version: 4 })
    await ask(meeting.desk, { type: 'endpoll', poll })
  })
  assert.deepEqual(tally, [1, 0, 0])
  await meeting.hands('Fence', [1, 0, 0])
  const { short, text, facts } = await meeting.finish()
  assert.match(
    flat(short),
    /The votes of Bo, Eli, and Cleo had already been entered, and could be seen, when Sue took them out/,
  )
  assert.equal(flat(short).split('had already been entered').length - 1, 1)
  assert.match(flat(text), /The vote of Eli on “Roof” had already been entered/)
  assert.deepEqual(
    facts.incidents.flatMap(({ type, name }) => (type === 'enteredVoteDropped' ? name : [])),
    ['Bo', 'Eli', 'Cleo'],
  )
})

test('a name that an officer takes out of their own entry is no incident', async () => {
  await meeting.call(agenda)
  await meeting.open('Ada', 'Bo', 'Cleo')
  await meeting.put('Roof', {}, async (poll) => {
    const entry = (...names: string[]) => ({
      type: 'papercount',
      poll,
      votes: names.map((name) => ({ member: ids[name], answer: 0 })),
    })
    await meeting.give(entry('Ada', 'Bo', 'Cleo'), entry('Ada'), entry('Ada', 'Cleo'))
    await meeting.give({ type: 'confirmcount', poll, version: 3 })
    await ask(meeting.desk, { type: 'endpoll', poll })
  })
  const { facts } = await meeting.finish()
  assert.deepEqual(facts.incidents, undefined)
})

test('the minutes list as represented only those whose holder stood in for them', async () => {
  await meeting.call(agenda)
  await meeting.give(
    { type: 'mandate', principal: ids.Eli, holder: ids.Bo },
    { type: 'mandate', principal: ids.Dag, holder: ids.Ada },
  )
  await meeting.open('Ada', 'Bo')
  await meeting.give(mistake('Bo'))
  await meeting.hands('Fence', [2, 0, 0])
  assert.match(flat((await meeting.finish()).short), /Represented: Dag \(by Ada\)\./)
})

test('a phone and a proxy vote after their check-ins are undone, and the minutes verify', async () => {
  await meeting.call(agenda, { mandates: { ...houseRules.mandates, presence: 'revokes' } })
  const phone = await club.join(meeting.id, ids.Ada)
  await meeting.give({ type: 'mandate', principal: ids.Eli, holder: ids.Ada })
  await meeting.give({ type: 'mandate', principal: ids.Dag, holder: ids.Bo })
  await meeting.open('Bo', 'Dag')
  await meeting.leave('Dag')
  await meeting.arrive('Dag')
  const { tally } = await meeting.put('Roof', { hallTotals: true }, async (poll) => {
    await meeting.arrive('Eli', 'Ada')
    await meeting.give({ type: 'checkin', user: ids.Eli, way: 'device' })
    const { parts } = await readAssembly(club.db.sql, meeting.id)
    assert.deepEqual(parts.displaced, [{ principal: ids.Eli, holder: ids.Ada }])
    await meeting.give(mistake('Ada'), mistake('Eli'))
    for (const member of [ids.Ada, ids.Eli])
      await give(phone, { type: 'vote', poll, question: 'Roof', vote: 1, for: member })
    await meeting.give(...count(poll, [1, 1, 0]))
  })
  assert.deepEqual(tally, [1, 3, 0])
  const { short } = await meeting.finish()
  assert.doesNotMatch(flat(short), /unable to vote|ended through/)
  assert.match(flat(short).replaceAll(/ \(.*?\)/g, ''), /Present: Ada, Bo, Dag\. /)
})

test('after a vote, a restart does not bring back the proxy that a check-in has ended', async () => {
  await meeting.call(agenda, { mandates: { ...houseRules.mandates, presence: 'revokes' } })
  await meeting.give({ type: 'mandate', principal: ids.Eli, holder: ids.Bo })
  await meeting.open('Ada', 'Bo')
  await meeting.arrive('Eli')
  const countDisplaced = async () => (await readAssembly(club.db.sql, meeting.id)).parts.displaced.length
  assert.equal(await countDisplaced(), 1)
  await meeting.put('Roof', { hallTotals: true }, (poll) => meeting.give(...count(poll, [2, 1, 0])))
  assert.equal(await countDisplaced(), 0)
  await meeting.finish()
})

test('two mistaken check-ins stay present if the totals need one of their hands', async () => {
  await meeting.call(agenda)
  await meeting.open('Ada', 'Bo', 'Cleo', 'Dag')
  await meeting.put('Roof', { manner: 'hands' }, (poll) =>
    meeting.give(mistake('Cleo'), mistake('Dag'), ...count(poll, [2, 1, 0])),
  )
  const { text } = await meeting.finish()
  assert.equal(flat(text).split('Still listed as present').length - 1, 2)
})

test('a check-in is stored also where it gives a vote in advance back, or cancels it again', async () => {
  await meeting.call(agenda, { advance: { ...presets['fr-copro'].advance, replacedBy: 'attending' } })
  const answers = [{ item: meeting.item('Roof').id, choice: 1 }]
  for (const name of ['Dag', 'Eli'])
    assert.equal((await new LongVote(club, meeting.id, '').as(ids[name], 'answers', { answers })).status, 200)
  await meeting.open('Bo', 'Cleo', 'Dag', 'Eli')
  const { tally } = await meeting.put('Roof', { hallTotals: true }, async (poll) => {
    await meeting.give(mistake('Dag'), mistake('Eli'))
    await meeting.arrive('Dag')
    await meeting.give(...count(poll, [3, 0, 0]))
  })
  assert.deepEqual(tally, [3, 1, 0])
  const { short, facts } = await meeting.finish()
  assert.match(flat(short), /Present: Bo, Cleo, Dag\. /)
  assert.deepEqual(
    facts.attendance.find(({ name }) => name === 'Dag').stays.map(({ undone }) => undone?.by),
    ['Sue', undefined],
  )
})

test('a new member can be checked in at once before the opening, and after it once the chair has listed them', async () => {
  await meeting.call(agenda)
  ;[ids.Nina] = await club.addMembers([{ name: 'Nina' }])
  await toldOf(meeting.desk, 'assembly', (told) => told?.entitled === 8)
  await meeting.open('Ada', 'Nina')

  ;[ids.Otto] = await club.addMembers([{ name: 'Otto' }])
  await until('the door knows of Otto', async () => (await askDoor('ott')).unlisted)
  assert.deepEqual(await askDoor('ott'), { count: 0, people: [], unlisted: [{ id: ids.Otto, name: 'Otto' }] })
  assert.notEqual(await ask(meeting.desk, { type: 'checkin', user: ids.Otto, way: 'paper' }), 'done')
  await meeting.give({ type: 'members', search: 'ott' })
  assert.deepEqual((await meeting.desk.next('members')).data.people, [{ id: ids.Otto, name: 'Otto' }])
  await meeting.give({ type: 'roll', user: ids.Otto, entitled: true, reason: 'Joined last week' })
  await meeting.arrive('Otto')
  assert.equal((await askDoor('ott')).unlisted, undefined)
  await meeting.hands('Roof', [2, 1, 0])
  const { short, facts } = await meeting.finish()
  assert.deepEqual([facts.opening.entitled, facts.entitled], [8, 9])
  assert.match(flat(short), /During the meeting Sue gave Otto a vote\./)
})
