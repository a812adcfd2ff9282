// What a partial chair can do at the desk, and what the members and the minutes learn of it.
import assert from 'node:assert/strict'
import { test } from 'node:test'
import { signedMinutes } from '../../../support/advance.ts'
import { ask, enroll, houseRules } from '../../../support/assembly.ts'
import { fee, inviteToMeeting, treasurer } from '../../../support/chairs-acts.ts'
import { homeOf } from '../../../support/decisions.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import { openServerFixture } from '../../../support/server-fixture.ts'
import { until } from '../../../support/until.ts'

const mailing = await openMailingClub(['-rate', '0'])
const { club, members, mails } = mailing
const [ada, bo, cy, di, ed] = members

const recipientsOf = (all: string, told: RegExp): string[] =>
  all
    .split('\n')
    .flatMap((mail) => (told.test(mail) ? mail.split('@', 1) : []))
    .sort()

async function finish({ give, vote }) {
  await give({ type: 'finish' })
  const { file, text } = await signedMinutes(vote)
  const incidents = file.facts.incidents ?? []
  const differences = incidents.flatMap(({ type, what, before, after }) =>
    type === 'putDiffers' ? [[what, before, after]] : [],
  )
  return { text, incidents, differences, format: file.format }
}

const putFee = { type: 'newpoll', kind: 'motion', question: 'Fee', item: 1, majority: 'statutes', minutes: 5 }
const elect = (answers: string[]) => ({ type: 'newpoll', ...treasurer.draft, answers, item: 2, minutes: 5 })

test("members' own acts and the meeting's amendments are no incidents", async () => {
  const meeting = await inviteToMeeting(mailing)
  const { give, pages } = meeting
  await give({ type: 'open' })
  assert.equal(await ask(pages.get(di), { type: 'stand', item: 2, accept: false }), 'done')
  assert.equal(await ask(pages.get(bo), { type: 'stand', item: 2 }), 'done')
  await give(
    { type: 'amend', item: 1, text: 'The fee is 12.' },
    {
      ...putFee,
      question: 'Twelve?',
      item: 3,
      purpose: 'amendment',
      majority: null,
      declared: { result: 'carried' },
    },
    { type: 'item', item: 1, text: 'The fee is 12.' },
    putFee,
    { type: 'endpoll' },
    { ...elect(['Cy', 'Bo']), declared: { result: 'elected', winners: [0] } },
    { type: 'accept', item: 2, name: 'Cy', accepts: true },
  )
  assert.deepEqual((await finish(meeting)).incidents, [])
  assert.equal(await mails(), '')
})

test('members who are removed before the opening are told, and still get the minutes', async () => {
  const meeting = await inviteToMeeting(mailing)
  const { id, give, vote } = meeting
  await give({ type: 'kick', user: bo, canrejoin: false }, { type: 'kick', user: cy, canrejoin: true })
  const told = await mails()
  assert.deepEqual(recipientsOf(told, /meeting.*Ada removed Bo from the meeting, with no way back/), [
    'bo',
    'ed',
  ])
  assert.deepEqual(recipientsOf(told, /concerns the meeting.*Ada removed Cy from the meeting\./), ['cy'])
  await give({ type: 'open' })
  assert.equal((await club.request('GET', `${await vote.pathOf(bo)}/record`, {})).status, 404)
  const { text, format } = await finish(meeting)
  assert.match(text, /Ada removed Bo from the meeting, with no way back in\. Bo was the proxy of Ed\./)
  assert.equal(format, 'plenum-minutes-6')
  assert.equal((await club.request('GET', `${await vote.pathOf(bo)}/minutes.txt`, {})).status, 200)
  assert.equal((await club.request('GET', `${await homeOf(club, bo)}&minutes=${id}`, {})).status, 303)
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toReport' })
  assert.deepEqual(recipientsOf(await mails(), /Here are the minutes/), ['ada', 'bo', 'cy', 'di', 'ed'])
})

test('the minutes say that the operator has let a removed member back in', async () => {
  const meeting = await inviteToMeeting(mailing)
  await meeting.give({ type: 'open' }, { type: 'kick', user: cy, canrejoin: false })
  assert.equal((await club.run('unban', String(meeting.id), 'Cy')).code, 0)
  assert.match((await finish(meeting)).text, /removed Cy.*operator allowed Cy back/)
})

test('each proxy that the chair enters, moves or ends is an incident, and its member gets one mail', async () => {
  const meeting = await inviteToMeeting(mailing)
  for (const [command, member, told] of [
    [{ principal: di, holder: bo }, 'di', /entered on your behalf/],
    [null, '', /$/],
    [{ principal: ed, holder: ada }, 'ed', /Ada moved the proxy of Ed to Ada/],
    [{ principal: di, holder: null }, 'di', /Ada ended the proxy of Di for Bo/],
    [{ principal: cy, holder: 'chair' }, 'cy', /Ada entered a proxy of Cy for Ada/],
    [{ principal: di, holder: ada, waiver: 'By letter' }, 'di', /against the rules/],
  ] as const) {
    await meeting.give(command ? { type: 'mandate', ...command } : { type: 'open' })
    const own = (await mails()).split('\n').filter((mail) => mail.startsWith(`${member}@`))
    assert.deepEqual(
      own.map((mail) => told.test(mail)),
      command ? [true] : [],
      own.join('\n'),
    )
  }
  const { incidents } = await finish(meeting)
  assert.deepEqual(
    incidents.map(({ type, name, how }) => `${name} ${how ?? type}`),
    ['Di entered', 'Ed moved', 'Di ended', 'Cy entered', 'Di proxyException'],
  )
})

test('a motion that is rewritten after the opening, and put by a lower majority, differs', async () => {
  const meeting = await inviteToMeeting(mailing)
  await meeting.give(
    { type: 'open' },
    { type: 'item', item: 1, text: 'The fee is 100.', draft: null },
    { ...putFee, majority: 'ordinary' },
    { type: 'endpoll' },
  )
  const { differences, text } = await finish(meeting)
  assert.deepEqual(differences, [
    ['words', 'The fee is 10.', 'The fee is 100.'],
    ['majority', 'at least 2/3', 'more than 1/2'],
  ])
  assert.match(
    text,
    /Ada put vote 1 with other words than planned: “The fee is 100.” instead of “The fee is 10.”/,
  )
})

test('what the opening has recorded is not recorded again', async () => {
  const meeting = await inviteToMeeting(mailing)
  await meeting.give({ type: 'item', item: 1, text: 'The fee is 100.' }, { type: 'open' }, putFee, {
    type: 'endpoll',
  })
  assert.deepEqual(
    (await finish(meeting)).incidents.map(({ type }) => type),
    ['changed'],
  )
})

test('a declaration differs if it drops the majority, the secret ballot and the barred members', async () => {
  const meeting = await inviteToMeeting(mailing, {
    ...fee,
    draft: { ...fee.draft, mode: 'secret', barred: [ada] },
  })
  await meeting.give(
    { type: 'open' },
    { type: 'item', item: 1, draft: null },
    { ...putFee, majority: 'ordinary', declared: { result: 'carried' } },
  )
  assert.deepEqual((await finish(meeting)).differences, [
    ['majority', 'at least 2/3', 'more than 1/2'],
    ['majority', 'secret ballot', 'no secret ballot'],
    ['voters', 'everybody except Ada', 'everybody'],
  ])
})

test('a candidate is told if the chair withdraws them, or records that they decline', async () => {
  const meeting = await inviteToMeeting(mailing)
  await meeting.give(
    { type: 'open' },
    { type: 'stand', item: 2, user: di, accept: false },
    { ...elect(['Cy']), declared: { result: 'elected', winners: [0] } },
    { type: 'accept', item: 2, name: 'Cy', accepts: false },
  )
  const told = await mails()
  assert.deepEqual(recipientsOf(told, /Ada recorded that Di no longer stands in “Treasurer”/), ['di'])
  assert.deepEqual(recipientsOf(told, /Ada recorded that Cy declines the election/), ['cy'])
  const { differences, text } = await finish(meeting)
  assert.deepEqual(differences, [['candidates', 'Cy, Di', 'Cy']])
  assert.match(text, /Ada recorded that Cy declines/)
})

test('members who are struck off for one question and put back are told of both', async () => {
  const meeting = await inviteToMeeting(mailing)
  const roll = (entitled: boolean) =>
    [cy, di].map((user) => ({ type: 'roll', user, entitled, reason: 'Dues' }))
  await meeting.give({ type: 'open' }, ...roll(false), putFee, { type: 'endpoll' }, ...roll(true))
  const told = await mails()
  for (const words of [/Ada struck \w+ off/, /Ada added \w+ to/])
    assert.deepEqual(recipientsOf(told, words), ['cy', 'di'])
  assert.deepEqual(
    (await finish(meeting)).incidents.map(({ name, isEntitled }) => `${name} ${isEntitled}`),
    ['Cy false', 'Di false', 'Cy true', 'Di true'],
  )
})

test('a change of shares is an incident, but not their first entry, nor a slip among the candidates', async () => {
  const meeting = await inviteToMeeting(mailing)
  const weigh = (weight: string) => ({ type: 'weights', weights: [{ user: cy, weight }] })
  await meeting.give(
    weigh('5'),
    weigh('5.0'),
    ...[true, false].map((accept) => ({ type: 'stand', item: 2, user: bo, accept })),
  )
  assert.equal(await mails(), '')
  await meeting.give(weigh('1'), { type: 'open' })
  assert.deepEqual(recipientsOf(await mails(), /Ada changed the shares of Cy from 5 to 1/), ['cy'])
  assert.deepEqual(
    (await finish(meeting)).incidents.map(({ type }) => type),
    ['weightChanged'],
  )
})

test('the mail of the minutes tells a member that an officer has checked them in', async () => {
  const meeting = await inviteToMeeting(mailing)
  await meeting.give({ type: 'open' }, ...[ada, ed].map((user) => ({ type: 'checkin', user, way: 'paper' })))
  assert.deepEqual((await finish(meeting)).incidents, [])
  await club.ok('POST', `/meetings/${meeting.id}/invitations/mails`, { whom: 'toReport' })
  assert.deepEqual(recipientsOf(await mails(), /listed as present/), ['ed'])
})

test('a chair who hands over for a moment is still named as chair', async () => {
  const meeting = await inviteToMeeting(mailing)
  const handOver = [true, false].map((appointed) => ({ type: 'appoint', user: bo, role: 'chair', appointed }))
  await meeting.give({ type: 'open' }, ...handOver, putFee, { type: 'endpoll' })
  assert.match((await finish(meeting)).text, /Chair: [^:]*Ada/)
})

test("on a site of pgeu-system the minutes have the chair's acts, and the removed member reads them", async (t) => {
  const fixture = await openServerFixture(t)
  const [{ db }, plenum] = [fixture, await fixture.start()]
  const meeting = await createMeetingFixture(db.sql, plenum, 2)
  await enroll(db.sql, meeting, [0, 1])
  const chair = await meeting.join(0, { protocols: ['plenum.v1'] })
  await meeting.join(1)
  for (const command of [
    { type: 'rules', rules: houseRules },
    { type: 'item', ...fee },
    { type: 'open' },
    { type: 'kick', user: meeting.user(1), canrejoin: false },
    { ...putFee, majority: 'ordinary', declared: { result: 'carried' } },
    { type: 'finish' },
  ])
    assert.equal(await ask(chair, command), 'done')
  const read = () => plenum.get(`/meeting/${meeting.id}/${meeting.key(1)}/minutes.json`)
  await until('the minutes', async () => (await read()).status === 200)
  assert.deepEqual(
    JSON.parse((await read()).body).facts.incidents.map(({ type }) => type),
    ['removed', 'putDiffers'],
  )
})
