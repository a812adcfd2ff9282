import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { after, before, test } from 'node:test'
import { council, prepareMeeting, printedVersion, signedMinutes } from '../../../support/advance.ts'
import { ask, houseRules } from '../../../support/assembly.ts'
import { openAssociation, somePlan } from '../../../support/association.ts'
import { openMailServer, trustingMail } from '../../../support/mail-server.ts'
import { presenceFolder } from '../../../support/presence-client.ts'
import { until } from '../../../support/until.ts'
import { signedAgain, verifyBoth } from '../../../support/verifiers.ts'

const [yes, no] = [0, 1]
const roof = { kind: 'motion', title: 'New roof', text: 'Spend 100.' }
const onRoof = { type: 'newpoll', kind: 'motion', question: 'New roof: do you agree?', minutes: 5, item: 1 }
const quorum = { at: 'vote', need: [1, 2], atLeast: true, represented: true }
let club, smtp, ada, ben, cem, dora, eva
const ends = []

before(async () => {
  const t = { after: (end) => ends.push(end) }
  club = await openAssociation(t, ['-rate', '0'], trustingMail)
  smtp = await openMailServer(t)
  await club.ok('PUT', '/mail', smtp.settings)
  ;[ada, ben, cem, dora, eva] = await club.addMembers(
    ['Ada', 'Ben', 'Cem', 'Dora', 'Eva'].map((name) => ({ name, email: `${name}@example.org` })),
  )
})
after(() => Promise.all(ends.map((end) => end())))

/** A meeting in which these have voted yes on the roof. */
async function prepare(voters, amended = 'lapse', items: object[] = [roof]) {
  const rules = { quorum, majorities: houseRules.majorities }
  const meeting = await prepareMeeting(club, { chair: ada, items, advance: { amended }, rules })
  for (const member of voters) await meeting.vote.cast(member, yes)
  return meeting
}

const mailed = (name, words) =>
  until(`a mail to ${name}`, () =>
    smtp.received.some(
      ({ subject, text }) => subject.includes(name) && text.replace(/\s+/g, ' ').includes(words),
    ),
  )
const noticesOf = async (vote, member) =>
  (await vote.as(member, 'json')).json.notices.map(({ type, cause = '' }) => `${type} ${cause}`.trim())

/** The chair votes no. Returns the tally. */
async function decide({ desk, give }, terms) {
  await give(terms)
  await give({ type: 'vote', question: terms.question, vote: no })
  return (await desk.next('pollend', ({ data }) => data.question === terms.question)).data.tally
}

// This comes first, because nobody can be erased while a meeting is open.
test('each way to drop a voter can ask first and tells them, and their vote comes back with them', async () => {
  const fay = { name: 'Fay', number: null, email: 'fay@example.org', entitled: true, left: null, weight: '1' }
  const [leaver, late] = await club.addMembers([fay, { name: 'Gus' }])
  const meeting = await prepare([ben, cem, leaver, late])
  const { id, give, vote } = meeting
  await prepare([leaver])
  const list = join(await presenceFolder(), 'members.csv')
  const names = ['Ada', 'Ben', 'Cem', 'Dora', 'Eva', 'Gus']
  await writeFile(list, ['Name', ...names].join('\n'))
  const request = {
    members: names.map((name, row) => ({ name, row, entitled: true })),
    answers: {},
    keepsOthers: false,
  }
  const { stamp } = await club.ok('POST', '/members/import', request)
  for (const [method, path, body, votes] of [
    ['PUT', `/meetings/${id}`, { ...somePlan, chairs: [ada], members: [ben, cem, late] }, 1],
    ['PUT', `/members/${leaver}`, { ...fay, left: '2098-01-01' }, 2],
    ['PUT', `/members/${leaver}`, { ...fay, entitled: false, isVoteless: true }, 2],
    ['POST', '/members/import', { ...request, stamp }, 2],
  ] as const)
    assert.deepEqual(
      (await club.call(method, `${path}?advanceKnown=false`, body)).json.values,
      { votes, lapsing: votes },
      path,
    )
  assert.match((await club.run('import', list, '-advanceknown=false')).stderr, /2 would lapse.*-advanceknown/)
  const { code, stderr } = await club.run('import', list)
  assert.equal(code, 0)
  assert.match(stderr, /^warning: .* 2 have lapsed/)
  const said = 'One vote in advance on “New roof” lapsed. Those concerned are no longer invited'
  await mailed('Fay', said)
  await club.ok('PUT', `/members/${leaver}`, fay)
  assert.deepEqual(await noticesOf(vote, leaver), ['advanceLapsed voter', 'advanceRestored'])

  await club.ok('PUT', `/members/${leaver}?advanceKnown=true`, { ...fay, entitled: false })
  await club.ok('DELETE', `/members/${leaver}`)
  const gus = { ...fay, name: 'Gus', email: null, entitled: false, isVoteless: true }
  await club.ok('PUT', `/members/${late}`, gus)
  await give({ type: 'open' })
  await give({ type: 'roll', user: late, entitled: true, reason: 'He has paid' })
  assert.deepEqual(await decide(meeting, onRoof), [3, 1, 0])
  await give({ type: 'finish' })
  assert.ok((await signedMinutes(vote)).text.includes(said))
})

test('a question with the title in its words gets neither the votes nor their quorum, and the motion does', async () => {
  const meeting = await prepare([ben, cem, dora], 'stand')
  const { desk, give, vote } = meeting
  await give({ type: 'open' })
  const question = 'Postpone New roof to next year?'
  assert.match(await ask(desk, { ...onRoof, question }), /purpose/)
  const gutter = { ...onRoof, purpose: 'motion', text: 'Only the gutter.' }
  assert.match(await ask(desk, gutter), /another question, and there are 3/)
  assert.match(await ask(desk, { ...gutter, advanceKnown: true }), /quorum/)
  assert.deepEqual(
    await decide(meeting, { ...gutter, question, advanceKnown: true, anyway: true }),
    [0, 1, 0],
  )
  assert.deepEqual(await decide(meeting, onRoof), [3, 1, 0])
  await give({ type: 'finish' })
  const { file, text } = await signedMinutes(vote)
  const said =
    '3 votes in advance on “New roof” were left out of vote 1 (“Postpone New roof to next year?”). That is not the question that was answered.'
  assert.ok(text.includes(said), text)
  await mailed('Dora', said)
  assert.deepEqual(
    [await noticesOf(vote, ben), await noticesOf(vote, eva)],
    [['advanceLeftOut question'], []],
  )
  const leftOutIn = ({ facts }) => facts.incidents.find(({ type }) => type === 'advanceLeftOut')
  for (const forge of [
    (minutes) => leftOutIn(minutes).members.pop(),
    (minutes) => leftOutIn(minutes).number++,
  ])
    assert.equal((await verifyBoth(signedAgain(file, forge))).status, 1)
})

test('pasting the agenda with a full stop asks first, and the votes that lapse make no quorum', async () => {
  const { desk, give, vote } = await prepare([ben, cem, dora, eva])
  const paste = { type: 'items', replace: true, items: [{ ...roof, title: 'New roof.' }] }
  assert.match(await ask(desk, paste), /concerns 4 votes in advance, of which 4 would lapse/)
  assert.equal((await vote.as(ben, 'json')).json.answers.length, 1)
  await give({ ...paste, advanceKnown: true })
  assert.deepEqual(
    (await vote.desk()).voters.filter(({ answered }) => answered > 0),
    [],
  )
  await give({ type: 'open' })
  await give({ type: 'finish' })
  const { file, text } = await signedMinutes(vote)
  assert.deepEqual([file.facts.opening.quorate, file.facts.opening.advance], [false, undefined])
  const said = '4 votes in advance on “New roof” lapsed. The item was removed, replaced or postponed'
  assert.ok(text.includes(said), text)
  assert.match(text, /Eva.*an answer lapsed/)
  await mailed('Eva', said)
})

test('each way to the agenda, the rules and the papers asks first, and harmless acts do not', async () => {
  const { id, desk, give, vote } = await prepare([ben], 'lapse', [roof, council])
  await vote.cast(ben, null, [1, 0, 0])
  const { rules } = await vote.desk()
  const strict = { ...rules.majorities.ordinary, need: [3, 4] }
  for (const command of [
    { type: 'removeitem', item: 1 },
    ...[
      { title: 'New Roof' },
      { state: 'withdrawn' },
      { kind: 'report' },
      { draft: { question: '', mode: 'secret' } },
      { draft: { question: '', answers: [null, {}] } },
    ].map((patch) => ({ type: 'item', item: 1, ...patch })),
    ...[
      { advance: undefined },
      { advance: { ...rules.advance, amended: 'stand' } },
      { majorities: { ordinary: strict } },
    ].map((patch) => ({ type: 'rules', rules: { ...rules, ...patch } })),
    { type: 'stand', item: 2, user: cem, advanceKnown: false },
  ])
    assert.match(await ask(desk, command), /^This concerns [12] votes in advance/, JSON.stringify(command))
  assert.match(
    await ask(await club.join(id, cem), { type: 'stand', item: 2, advanceKnown: true }),
    /only the chair/,
  )
  const agenda = join(await presenceFolder(), 'agenda.txt')
  await writeFile(agenda, 'Agenda\n1. Welcome\n2. Accounts\n3. Other business\n')
  const withoutAdvance = `${agenda}.json`
  await writeFile(withoutAdvance, JSON.stringify(houseRules))
  for (const args of [
    ['agenda', `${id}`, agenda, '-replace'],
    ['rules', `${id}`, withoutAdvance],
  ])
    assert.match((await club.run(...args)).stderr, /2 would lapse.*-advanceknown/)
  const pdf = Buffer.from('%PDF-1.4 offer')
  const paper = await club.ok('POST', `/meetings/${id}/papers?name=offer.pdf`, pdf)
  const moved = { ...somePlan, chairs: [ada], when: '2099-04-01T19:00' }
  for (const [method, path, body] of [
    ['PUT', `/papers/${paper.id}`, { item: 1 }],
    ['DELETE', `/papers/${paper.id}?advanceKnown=false`],
  ] as const)
    assert.equal(
      (await club.call(method, `/meetings/${id}${path}`, body)).json.error,
      'advanceAffected',
      path,
    )

  await give({ type: 'item', item: 1, before: null, notes: 'Ask Ben', draft: { question: onRoof.question } })
  await give({
    type: 'rules',
    rules: { ...rules, quorum: null, majorities: { ...rules.majorities, strict } },
  })
  assert.deepEqual([(await vote.as(ben, 'json')).json.answers.length, await noticesOf(vote, ben)], [2, []])
  await club.ok('PUT', `/meetings/${id}`, moved)
  assert.equal((await club.run('rules', `${id}`, withoutAdvance, '-advanceknown')).code, 0)
  assert.deepEqual(await noticesOf(vote, ben), ['advanceMoved', 'advanceLapsed rules'])
  await give({ type: 'rules', rules })
  await give({ type: 'open' })
  assert.equal(
    (await club.call('POST', `/meetings/${id}/papers?name=new.pdf&item=1`, pdf)).json.error,
    'advancePapers',
  )
  assert.match(await ask(desk, { type: 'finish', advanceKnown: false }), /2 would lapse/)
  await give({ type: 'finish' })
  assert.deepEqual((await noticesOf(vote, ben)).slice(2), ['advanceRestored', 'advanceLapsed unput'])
  await signedMinutes(vote)
})

test('a form counts for the version that it names, and never replaces an answer that was sent online', async () => {
  const meeting = await prepare([ben], 'yesLapses')
  const { give, vote } = meeting
  const old = await printedVersion(vote, cem)
  await give({ type: 'item', item: 1, text: 'Spend 900.', advanceKnown: true })
  const enter = async (member, form?) =>
    (
      await vote.at(vote.officers, 'paper', {
        member,
        form,
        receivedOn: new Date().toISOString().slice(0, 10),
        answers: [{ item: 1, choice: yes }],
      })
    ).json.code
  const present = await printedVersion(vote, dora)
  assert.deepEqual(
    [await enter(cem), await enter(cem, 'nonsense'), await enter(ben, present)],
    ['whichForm', 'whichForm', 'votedOtherWay'],
  )
  assert.deepEqual([await enter(cem, old), await enter(dora, present)], [undefined, undefined])
  assert.deepEqual(await noticesOf(vote, cem), ['advanceChanged wording'])
  // The two answers that have lapsed make no quorum.
  await vote.cast(eva, no)
  await give({ type: 'open' })
  assert.deepEqual(await decide(meeting, { ...onRoof, advanceKnown: true }), [1, 2, 0])
})

test('a member is told of a lapse until they have replaced each answer that it names, or taken it back', async () => {
  const items = ['Roof', 'Boat', 'Dock'].map((title) => ({ ...roof, title }))
  const { give, vote } = await prepare([], 'lapse', items)
  const answer = async (member: number, ...answered: number[]): Promise<void> => {
    const answers = answered.map((item) => ({ item, choice: yes }))
    assert.equal((await vote.as(member, 'answers', { answers })).status, 200)
  }
  for (const member of [ben, cem, dora]) await answer(member, 1, 2, 3)
  await give({ type: 'item', item: 1, text: 'Spend 900.', advanceKnown: true })
  await answer(ben, 1)
  await vote.as(cem, 'takeback', {})
  assert.deepEqual(await Promise.all([ben, cem, dora].map((member) => noticesOf(vote, member))), [
    [],
    [],
    ['advanceLapsed wording'],
  ])
  // The answers to a deleted item are stored under another id.
  await give({ type: 'removeitem', item: 1, advanceKnown: true })
  assert.deepEqual(await noticesOf(vote, dora), ['advanceLapsed wording'])

  await answer(eva, 2, 3)
  const { rules } = await vote.desk()
  await give({
    type: 'rules',
    rules: { ...rules, advance: { ...rules.advance, amended: 'stand' } },
    advanceKnown: true,
  })
  await answer(eva, 2)
  assert.deepEqual(await noticesOf(vote, eva), ['advanceLapsed terms'])
  await answer(eva, 3)
  assert.deepEqual(await noticesOf(vote, eva), [])
  assert.equal((await vote.desk()).incidents.filter(({ type }) => type === 'advanceLapsed').length, 3)
})

test('minutes verify with one check-in undone during the vote, and one that stays', async () => {
  const { desk, give, vote } = await prepare([ben, cem])
  await give({ type: 'open' })
  for (const user of [ben, cem]) await give({ type: 'checkin', user, way: 'device' })
  await give(onRoof)
  await give({ type: 'checkin', user: ben, way: null })
  await give({ type: 'endpoll' })
  assert.deepEqual((await desk.next('pollend')).data.tally, [1, 0, 0])
  await give({ type: 'finish' })
  await signedMinutes(vote)
})

test('Borda rankings stand if a name goes, and the chair and their members are told that a new name makes them lapse', async () => {
  const draft = { ...council.draft, election: { method: 'borda', seats: 1 } }
  const items = [{ ...council, draft }]
  const { desk, give, vote } = await prepareMeeting(club, {
    chair: ada,
    items,
    advance: { otherNames: 'stand' },
  })
  await vote.cast(ben, [1, 2, 3])
  const naming = (...answers: string[]): object => ({ type: 'item', item: 1, draft: { ...draft, answers } })
  assert.match(await ask(desk, { ...naming('Ann', 'Cy'), advanceKnown: false }), /0 would lapse/)
  assert.match(await ask(desk, naming('Ann', 'Cy', 'Di')), /1 would lapse/)
  await give({ ...naming('Ann', 'Bo', 'Cy', 'Di'), advanceKnown: true })
  assert.deepEqual(await noticesOf(vote, ben), ['advanceLapsed answers'])
})

test('a program that says nothing rewords a motion only if every answer stands, and its member is told', async () => {
  const reworded = { type: 'item', item: 1, text: 'Spend 900.' }
  for (const amended of ['lapse', 'yesLapses'])
    assert.match(await ask((await prepare([ben], amended)).desk, reworded), /^This concerns 1 /, amended)
  const { desk, give, vote } = await prepare([ben], 'stand')
  assert.match(await ask(desk, { ...reworded, advanceKnown: false }), /0 would lapse/)
  await give(reworded)
  assert.deepEqual(await noticesOf(vote, ben), ['advanceChanged wording'])
})
