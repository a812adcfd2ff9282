import assert from 'node:assert/strict'
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { houseRules } from '../support/assembly.ts'
import type { Association } from '../support/association.ts'
import { decisionsOf } from '../support/decisions.ts'
import { makeElection } from '../support/election.ts'
import { election, makeLongVote, motion } from '../support/long-vote.ts'
import { give } from '../support/officers.ts'
import { enterPost, totals } from '../support/postal.ts'
import { presenceFolder } from '../support/presence-client.ts'
import { connectProgram } from '../support/program.ts'
import { motion as item, RealMeeting, report, subItems } from '../support/real-meeting.ts'
import { until } from '../support/until.ts'
import {
  schemaOf050,
  schemaOf060,
  schemaOf070,
  schemaOf080,
  schemaOf090,
  schemaOf0100,
  schemaOf0110,
} from './saved-votes.ts'
import { enterForm } from './running-votes.ts'
import { readStanding } from './statements.ts'

// What an association has settled before an upgrade: its voters, approved minutes and published results.
// settled-suite.ts names what may differ in the dumps of all releases, so add meetings here and change none.

const [yes, no] = [0, 1]

/** Father and son share a name and a mailbox. */
const list = `Name,Email,Joined
Ada Berg,ada@example.org,2019-03-15
Bo Lind,lind@example.org,1990-03-15
Bo Lind,lind@example.org,2021-06-20
Cy Holm,cy@example.org,2019-03-15
Di Nash,di@example.org,2019-03-15
Ed Olsen,ed@example.org,2019-03-15
Fay Gill,fay@example.org,2019-03-15
Gus Ek,gus@example.org,2019-03-15
`

/** Members' ids by their first names. */
type Ids = Record<string, number>

/** `key` is the chair's. */
export type Settled = Readonly<{ id: number; title: string; key: string; isApproved: boolean }>

/** Imports the unchanged list, as a timer does each night. */
export async function importList(club: Association): Promise<void> {
  const file = join(await presenceFolder(), 'members.csv')
  await writeFile(file, list)
  const { code, stdout, stderr } = await club.run('import', file, '-max-gone', '0')
  assert.equal(code, 0, stdout + stderr)
}

const invite = (club: Association, id: number) => club.ok('GET', `/meetings/${id}/invitations/links.csv`)

/** The minutes' moments have whole seconds, and their notes say what came before what. */
const nextSecond = () => sleep(1100)

/** Two proxies that came by letter carry a fee. A member is struck off before the last vote. */
async function closeMeeting(club: Association, { Ada, Bo, Cy, Di, Ed, Fay, Gus }: Ids): Promise<number> {
  const id = await club.schedule(Ada, { title: 'Fees', zone: 'UTC' })
  const [ada, bo, cy, di, ed] = await Promise.all([Ada, Bo, Cy, Di, Ed].map((one) => club.join(id, one)))
  async function put(item: number, question: string, votes, terms = {}): Promise<void> {
    await give(ada, {
      type: 'newpoll',
      kind: 'motion',
      purpose: 'motion',
      item,
      question,
      minutes: 5,
      ...terms,
    })
    for (const [by, vote, principal] of votes)
      await give(by, { type: 'vote', question, vote, for: principal })
    await ada.next('pollend', ({ data }) => data.question === question)
  }
  const byProxy = [
    [ada, yes, Fay],
    [cy, yes, Gus],
  ]
  const all = [...byProxy, [ada, yes], [cy, yes], [bo, no], [di, no], [ed, no]]
  await give(
    ada,
    { type: 'rules', rules: { ...houseRules, quorum: null } },
    { type: 'item', ...item('Fee', 'The fee is 50 euros.') },
    { type: 'item', ...item('Lease', 'The shed is let to a member.') },
  )
  await invite(club, id)
  await give(
    ada,
    { type: 'mandate', principal: Fay, holder: Ada },
    { type: 'mandate', principal: Gus, holder: Cy },
  )
  await nextSecond()
  await give(ada, { type: 'open' }, { type: 'goto', item: 1 })
  await put(1, 'Raise the fee?', all)
  await give(
    ada,
    { type: 'item', item: 1, notes: 'After this vote the treasurer thanked the meeting.' },
    { type: 'goto', item: 2 },
  )
  await put(2, 'Let the shed?', all)
  await nextSecond()
  await give(
    ada,
    { type: 'annul', item: 2, reason: 'Di is the tenant' },
    { type: 'roll', user: Ed, entitled: false, reason: 'Ed has resigned' },
  )
  await put(2, 'Let the shed after all?', [...byProxy, [ada, no], [cy, yes], [bo, no]], { barred: [Di] })
  await give(ada, { type: 'finish' })
  return id
}

/** A paper answer decides, a voter is struck off, one candidate withdraws and the winner declines. */
async function closeVote(club: Association, { Ada, Bo, Cy, Di, Fay, Gus }: Ids): Promise<number> {
  const questions = [motion('Buy a boat?'), election('Captain', ['Pia', 'Quin', 'Rae'], 'approval')]
  const meeting = { title: 'Boat' }
  const vote = await makeLongVote(club, { chair: Ada, meeting, questions, terms: { holdDays: 7 } })
  await invite(club, vote.id)
  await vote.desk('elector', { member: Gus, entitled: false, reason: 'Two years of fees unpaid' })
  await vote.desk('withdrawal', { item: 2, answer: 2, stands: false, reason: 'She is in hospital' })
  await vote.desk('notice', { text: 'Ed is ill, so ring Cy.' })
  for (const member of [Ada, Bo]) await vote.cast(member, yes, [1, 1, 0])
  for (const member of [Cy, Di]) await vote.cast(member, no, [1, 0, 0])
  await enterForm(vote, Fay, yes, [1, 1, 0])
  await vote.close()
  await vote.reaches('counted')
  await vote.desk('passover', { item: 2, name: 'Pia', cause: 'declined', reason: 'She is getting divorced' })
  await vote.desk('announce', {})
  await vote.reaches('over')
  return vote.id
}

/** A paper answer decides, one candidate wins two offices, and no invitation is on record. */
async function uninvitedVote(club: Association, { Ada, Bo, Fay }: Ids): Promise<number> {
  const questions = [
    motion('Paint the shed?'),
    election('Warden', ['Pia', 'Quin']),
    election('Cox', ['Pia', 'Rae'], 'approval'),
  ]
  const vote = await makeLongVote(club, {
    chair: Ada,
    meeting: { title: 'Shed' },
    questions,
    terms: { oneOffice: true },
  })
  await vote.cast(Ada, yes, [1, 0], [1, 1])
  await vote.cast(Bo, no, [1, 0], [1, 1])
  await enterForm(vote, Fay, yes, [1, 0], [1, 0])
  await vote.end()
  return vote.id
}

const rival = { relation: 'rival' }

const nestedAgenda = [
  item('Statutes', 'The statutes are replaced.'),
  ...subItems(item('Clause 1', 'Members pay yearly.'), item('Clause 2', 'The board has five seats.')),
  item('Party', 'Up to 2,000 euros are spent on a party.'),
  report('Name'),
  ...subItems(item('Club', 'We are a club.', rival), item('Society', 'We are a society.', rival)),
  item('Membership application of Kim Lark', 'The application is refused.'),
  item('Gate', 'The gate is locked at night.'),
  item('Hens', 'Hens are allowed.'),
  report('Juniors'),
  ...subItems(item('Budget', 'The juniors get 300 euros.')),
  report('Seniors'),
  ...subItems(item('Budget', 'The seniors get 900 euros.')),
]

/** Results that depend on each other. Only a release from 0.5.0 on can hold this meeting. */
async function nestedMeeting(club: Association, ids: Ids): Promise<number> {
  const meeting = new RealMeeting(club, ids)
  await meeting.call(nestedAgenda, {}, { title: 'Assembly', zone: 'UTC' })
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Fay', 'Gus')
  await meeting.hands('Clause 1', [6, 1, 0])
  await meeting.hands('Clause 2', [5, 2, 0])
  await meeting.hands('Statutes', [4, 3, 0], { majority: 'statutes' })

  const text = 'Up to 1,500 euros are spent on a party.'
  await meeting.take('Party')
  await meeting.on('Party', 'amend', {
    original: meeting.item('Party').text,
    text,
    title: 'Less',
    mover: 'Cy',
  })
  await meeting.hands('Less', [5, 1, 1])
  await meeting.on('Party', 'item', { text })
  await meeting.hands('Party', [6, 1, 0])
  await meeting.on('Party', 'minute', { text: 'After this vote there was a recess.' })

  const answers = ['Club', 'Society']
  await meeting.hands('Name', [2, 5], {
    kind: 'choice',
    answers,
    items: answers.map((one) => meeting.item(one).id),
  })
  await meeting.declare('Membership application of Kim Lark', { result: 'carried', words: 'unanimously' })
  await meeting.hands('Gate', [3, 4, 0])
  const repeats = meeting.desk.frames.findLast(({ type }) => type === 'pollend').data.id
  await meeting.hands('Gate', [5, 2, 0], { question: 'Gate, once more', purpose: 'motion', repeats })

  await meeting.take('Hens')
  await meeting.on('Hens', 'newpoll', { kind: 'motion', manner: 'hands', question: 'Hens', minutes: 5 })
  await meeting.give({ type: 'abortpoll' })

  const { data } = await meeting.desk.next('agenda', ({ data }) => data.items.length >= nestedAgenda.length)
  const [juniors, seniors] = data.items.filter(({ title }) => title === 'Budget')
  await meeting.give(
    ...[
      { item: juniors.id, declared: { result: 'carried' } },
      { item: seniors.id, declared: { result: 'rejected' } },
    ].flatMap((terms) => [
      { type: 'goto', item: terms.item },
      { type: 'newpoll', kind: 'motion', question: 'Budget', minutes: 5, ...terms },
    ]),
    { type: 'finish' },
  )
  return meeting.id
}

const relatedAgenda = [
  item('Jetty', 'We build a jetty.'),
  ...subItems(
    item('Oak', 'It is made of oak.', { relation: 'clause' }),
    item('Lamps', 'It has lamps.', { relation: 'clause' }),
  ),
  item('Sauna', 'We build a sauna.'),
  ...subItems(
    item('Stove', 'It burns wood.', { relation: 'clause' }),
    item('Survey', 'The shore is surveyed.', { relation: 'independent' }),
  ),
  report('Oars'),
  ...subItems(
    item('Red', 'The oars are red.', { relation: 'rival' }),
    item('Blue', 'The oars are blue.', { relation: 'rival' }),
  ),
]

/** Questions with purposes, and minutes that are edited into `plenum-minutes-7`. This needs a release from 0.6.0 on. */
async function editedMeeting(club: Association, ids: Ids): Promise<number> {
  const meeting = new RealMeeting(club, ids)
  await meeting.call(relatedAgenda, {}, { title: 'Harbour', zone: 'UTC' })
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Fay')
  await meeting.hands('Oak', [5, 1, 0], { purpose: 'clause' })
  await meeting.hands('Lamps', [2, 4, 0], { purpose: 'clause' })
  await meeting.hands('Jetty', [4, 1, 1], { purpose: 'motion' })
  await meeting.hands('Stove', [4, 2, 0], { purpose: 'clause' })
  await meeting.hands('Survey', [6, 0, 0], { purpose: 'motion' })
  await meeting.hands('Sauna', [2, 4, 0], { purpose: 'motion' })
  const answers = ['Red', 'Blue']
  const items = answers.map((one) => meeting.item(one).id)
  await meeting.hands('Oars', [2, 4], { kind: 'choice', purpose: 'choice', answers, items })
  const { facts } = await meeting.finish()

  const jetty = meeting.item('Jetty').id
  await editMinutes(club, meeting.id, ids.Ada, {
    place: 'The boathouse',
    [`name-${ids.Cy}`]: 'Cyril Holm',
    [`presence-${ids.Gus}`]: 'present',
    [`task-under${jetty}`]: 'Order the timber',
    [`owner-under${jetty}`]: 'Ed Olsen',
    [`correction-${facts.polls[2].id}`]: 'The jetty is the one at the north shore.',
  })
  return meeting.id
}

/** A background, and words that are corrected into `plenum-minutes-8`. This needs a release from 0.7.0 on. */
async function rewordedMeeting(club: Association, ids: Ids): Promise<number> {
  const meeting = new RealMeeting(club, ids)
  const agenda = [
    item('We buy rope for £30', ''),
    item('Buoys', 'We buy two buoys.', { background: 'The old ones leak.' }),
  ]
  await meeting.call(agenda, {}, { title: 'Stores', zone: 'UTC', table: { items: [] } })
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Ed')
  for (const { title } of agenda) await meeting.hands(title, [4, 1, 0], { purpose: 'motion' })
  const { facts } = await meeting.finish()
  await editMinutes(club, meeting.id, ids.Ada, { [`wording-${facts.polls[0].id}`]: 'We buy rope for £80' })
  return meeting.id
}

/** A chosen majority, an amended amount, a counter-motion and a side question. This needs a release from 0.8.0 on. */
async function contestedMeeting(club: Association, ids: Ids): Promise<number> {
  const meeting = new RealMeeting(club, ids)
  const agenda = [
    item('Roof', 'The roofer is paid 1 200 euros.'),
    item('Flag', 'The flag is green.'),
    ...subItems(item('Other flag', 'The flag is white.', { relation: 'rival' })),
  ]
  await meeting.call(agenda, {}, { title: 'Clubhouse', zone: 'UTC' })
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Fay')
  const chosen = (majority: string) => ({ purpose: 'motion', majority, isMajorityChosen: true })
  const text = 'The roofer is paid 1 400 euros.'
  await meeting.take('Roof')
  await meeting.on('Roof', 'amend', { original: meeting.item('Roof').text, text, title: 'More', mover: 'Cy' })
  await meeting.hands('More', [4, 2, 0], { purpose: 'amendment' })
  await meeting.on('Roof', 'item', { text })
  await meeting.hands('Roof', [4, 2, 0], chosen('statutes'))
  await meeting.give({
    type: 'newpoll',
    kind: 'motion',
    purpose: 'side',
    question: 'We take a break.',
    minutes: 5,
    declared: { result: 'carried' },
  })
  await meeting.hands('Flag', [2, 4, 0], chosen('ordinary'))
  await meeting.hands('Other flag', [5, 1, 0], chosen('ordinary'))
  await meeting.finish()
  return meeting.id
}

/** A video call, a ballot on paper, and the chair's question on an amended motion. This needs a release from 0.9.0 on. */
async function onlineMeeting(club: Association, ids: Ids): Promise<number> {
  const meeting = new RealMeeting(club, ids)
  const agenda = [item('Fee of 40', 'The fee is 40 euros.'), item('Discharge', '')]
  const plan = { title: 'Winter', zone: 'UTC', place: '', call: 'https://call.example.org/winter' }
  await meeting.call(agenda, { secretVotes: true }, plan)
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Fay')
  const terms = { purpose: 'motion', majority: 'ordinary', isMajorityChosen: true }
  const text = 'The fee is 35 euros.'
  await meeting.take('Fee of 40')
  await meeting.on('Fee of 40', 'amend', { original: agenda[0].text, text, title: 'Less', mover: 'Cy' })
  await meeting.hands('Less', [4, 2, 0], { purpose: 'amendment' })
  await meeting.on('Fee of 40', 'item', { text })
  await meeting.hands('Fee of 40', [3, 2, 1], { ...terms, question: 'Is the lower fee adopted?' })
  await meeting.hands('Discharge', [5, 1, 0], { ...terms, manner: 'paper' })
  await meeting.finish()
  return meeting.id
}

/** Competing amendments, a recommendation, a break and a substitute. This needs a release from 0.10.0 on. */
async function congress(club: Association, ids: Ids): Promise<number> {
  const meeting = new RealMeeting(club, ids)
  const original = 'The course has 10 places. It is held in May.'
  const agenda = [item('Course', original), item('Regatta', 'We hold a regatta.')]
  await meeting.call(agenda, {}, { title: 'Congress', zone: 'UTC' })
  const withPlaces = (places: number) => original.replace('10', String(places))
  await meeting.on('Course', 'amend', { original, text: withPlaces(20), title: 'Twenty', mover: 'Cy' })
  await meeting.on('Course', 'amend', { original, text: withPlaces(15), title: 'Fifteen', mover: 'Di' })
  await meeting.on('Regatta', 'item', { recommends: 'reject', recommendedBy: 'the board' })
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Fay')
  await meeting.give({ type: 'roll', user: ids.Gus, entitled: false, reason: 'He is a substitute' })
  await meeting.hands('Twenty', [4, 2, 0], { purpose: 'amendment' })
  await meeting.on('Course', 'item', { text: withPlaces(20) })
  await meeting.on('Fifteen', 'fall')
  await meeting.hands('Course', [5, 1, 0], { purpose: 'motion' })
  await meeting.give({ type: 'adjourn' })
  await nextSecond()
  await meeting.give({ type: 'resume' }, { type: 'roll', user: ids.Gus, entitled: true, replaces: ids.Fay })
  await meeting.arrive('Ada', 'Bo', 'Cy', 'Di', 'Gus')
  await meeting.hands('Regatta', [3, 2, 0], { purpose: 'motion' })
  await meeting.finish()
  return meeting.id
}

/** An office under its item, a present wording, and somebody who had gone, in `plenum-minutes-10`. This needs a release from 0.11.0 on. */
async function boardMeeting(club: Association, ids: Ids): Promise<number> {
  const meeting = new RealMeeting(club, ids)
  const statutes = item('Notice', 'The notice is four weeks.', { presentWording: 'The notice is two weeks.' })
  await meeting.call([{ kind: 'election', title: 'Board' }, statutes], {}, { title: 'Autumn', zone: 'UTC' })
  const treasurer = { kind: 'election', title: 'Treasurer', people: { candidates: [ids.Cy] } }
  await meeting.give({ type: 'items', parent: meeting.item('Board').id, items: [treasurer] })
  await meeting.give({ type: 'checkin', user: ids.Gus, way: 'device' })
  await meeting.open('Ada', 'Bo', 'Cy', 'Di', 'Ed', 'Fay')
  const oneName = { kind: 'election', answers: ['Cy Holm'], election: { method: 'each', seats: 1 } }
  await meeting.declare('Treasurer', { result: 'elected', winners: [0] }, oneName)
  await meeting.accept('Treasurer', 'Cy Holm')
  const { attendance } = await meeting.put('Notice', { purpose: 'motion', hallTotals: true }, (poll) =>
    meeting.give(
      { type: 'papercount', poll, totals: { papers: 6, tally: [4, 2, 0] } },
      { type: 'confirmcount', poll, version: 1 },
      { type: 'endpoll', poll, gone: [ids.Gus] },
    ),
  )
  assert.deepEqual(attendance.gone, [ids.Gus])
  await meeting.finish()
  return meeting.id
}

/** Two postal ballots in the box decide, in `plenum-minutes-9`. This needs a release from 0.10.0 on. */
async function postalVote(club: Association, { Ada, Bo, Cy, Di, Ed, Fay, Gus }: Ids): Promise<number> {
  const people = await makeElection(club, {
    chair: Ada,
    meeting: { title: 'Trailer' },
    questions: [motion('Buy a trailer?')],
    terms: { byPost: true },
  })
  const { vote } = people
  await invite(club, vote.id)
  for (const member of [Ada, Bo]) await people.cast(member, yes)
  for (const member of [Cy, Di, Ed]) await people.cast(member, no)
  const version = await enterPost(vote, [Fay, Gus], totals([2, 0, 0]))
  await vote.desk('postconfirm', { version })
  await vote.reaches('over')
  return vote.id
}

/** Stores an office and the club rules. This needs a release from 0.9.0 on. */
async function storeStanding(club: Association, ids: Ids) {
  const { id } = await club.ok('POST', '/groups', { name: 'Auditors', members: [] })
  const seat = { member: ids.Fay, office: 'Auditor', since: '2025-03-01', due: 2028 }
  await club.ok('PUT', `/groups/${id}/seats`, { seats: [seat], leaving: [] })
  await club.ok('PUT', '/club-rules?name=Rules&day=2020-01-01', Buffer.from('%PDF-1.7\n% Rule 1\n%%EOF'))
  return await readStanding(club)
}

async function editMinutes(
  club: Association,
  id: number,
  chair: number,
  fields: Record<string, string>,
): Promise<void> {
  const path = `/meeting/${id}/${(await club.keys(id)).get(chair)}/minutes.write`
  const [, seen] = /name="seen" value="(\w+)"/.exec((await club.request('GET', path, {})).text)!
  const form = Buffer.from(String(new URLSearchParams({ seen, ...fields })))
  const { status, text } = await club.request('POST', path, { origin: club.origin }, form)
  assert.equal(status, 303, text)
}

export async function publish(
  club: Association,
  id: number,
  chair: number,
  isApproved: boolean,
): Promise<Settled> {
  await until('it is listed', async () => (await decisionsOf(club)).some(({ meeting }) => meeting === id))
  const key = (await club.keys(id)).get(chair)!
  if (isApproved) {
    const path = `/meeting/${id}/${key}/minutes`
    const { status, text } = await club.request('POST', path, {}, Buffer.from('kind=approval'))
    assert.equal(status, 303, text)
  }
  await decisionsOf(club)
  const { result, counts } = await club.ok('GET', `/meetings/${id}/published`)
  await club.ok('PUT', `/meetings/${id}/published`, { code: result.code, ...(counts && { hasCounts: true }) })
  return { id, title: result.title, key, isApproved }
}

/** Fills an empty association, and returns what its people have in hand. */
export async function settle(club: Association, schema: number) {
  await club.ok('PUT', '/association', {
    name: 'Rowing Club',
    language: 'en',
    zone: 'UTC',
    organiser: 'Olga',
  })
  await importList(club)
  const { members } = await club.ok('GET', '/members')
  const ids: Ids = Object.fromEntries(members.map(({ id, name }) => [name.split(' ')[0], id]))
  const meetings = [
    await publish(club, await closeMeeting(club, ids), ids.Ada, true),
    await publish(club, await closeVote(club, ids), ids.Ada, true),
    await publish(club, await uninvitedVote(club, ids), ids.Ada, false),
    ...(schema >= schemaOf050 ? [await publish(club, await nestedMeeting(club, ids), ids.Ada, true)] : []),
    ...(schema >= schemaOf060 ? [await publish(club, await editedMeeting(club, ids), ids.Ada, true)] : []),
    ...(schema >= schemaOf070 ? [await publish(club, await rewordedMeeting(club, ids), ids.Ada, true)] : []),
    ...(schema >= schemaOf080 ? [await publish(club, await contestedMeeting(club, ids), ids.Ada, true)] : []),
    ...(schema >= schemaOf090 ? [await publish(club, await onlineMeeting(club, ids), ids.Ada, true)] : []),
    ...(schema >= schemaOf0100 ? [await publish(club, await congress(club, ids), ids.Ada, true)] : []),
    ...(schema >= schemaOf0100 ? [await publish(club, await postalVote(club, ids), ids.Ada, true)] : []),
    ...(schema >= schemaOf0110 ? [await publish(club, await boardMeeting(club, ids), ids.Ada, true)] : []),
  ]
  const { token } = await connectProgram(club, 'Website')
  const standing = schema >= schemaOf090 ? await storeStanding(club, ids) : undefined
  return { link: club.link, token, meetings, standing }
}
