// Meetings whose first votes 0.9.0 has stored without a purpose. The dump is purposeless-163.

import assert from 'node:assert/strict'
import type { Association } from '../support/association.ts'
import { LongVote } from '../support/long-vote.ts'
import { motion, RealMeeting, report, subItems } from '../support/real-meeting.ts'
import { importList } from './settled.ts'

type OpenMeetings = { evening: number; running: number; answered: number }

const present = ['Ada', 'Bo', 'Cy', 'Di', 'Ed']
const carried = [4, 1, 0]
const rejected = [1, 4, 0]

const agenda = [
  motion('Boat', 'We buy a boat.'),
  motion('Hut', 'We sell the hut.'),
  motion('Pond', 'We dig a pond.'),
  ...subItems(motion('Loan', 'We borrow 20,000.')),
  motion('Roof', 'We mend the roof.'),
  ...subItems(motion('Tiles', 'We buy tiles.')),
  motion('Travel', 'We pay 200 euros. We go by train.'),
  report('Name'),
  ...subItems(motion('Club', 'We are a club.'), motion('Society', 'We are a society.')),
  report('Accounts'),
  motion('Fee', 'The fee is 50.'),
  motion('Gate', 'We lock the gate.'),
  motion('Van', 'We buy a van.'),
  ...subItems(motion('Bike', 'We buy a bike.')),
  motion('Shed', 'We build a shed.'),
]

async function meetingOf(club: Association): Promise<RealMeeting> {
  const { members } = await club.ok('GET', '/members')
  return new RealMeeting(club, Object.fromEntries(members.map(({ id, name }) => [name.split(' ')[0], id])))
}

/** Ends while a vote runs. */
async function beginEvening(meeting: RealMeeting): Promise<number> {
  await meeting.call(agenda)
  await meeting.open(...present)
  await meeting.hands('Boat', carried, { question: 'Shall we?' })
  await meeting.hands('Hut', rejected, { question: 'Postpone?' })
  await meeting.hands('Loan', carried)
  await meeting.hands('Tiles', carried)
  await meeting.hands('Roof', rejected)
  await meeting.hands('Travel', carried, { question: 'The money', text: 'We pay 200 euros.' })
  await meeting.hands('Travel', rejected, { question: 'The train', text: 'We go by train.' })
  const items = ['Club', 'Society'].map((title) => meeting.item(title).id)
  await meeting.hands('Name', [2, 1, 1, 1], {
    kind: 'choice',
    answers: ['Club', 'Society', 'Both', 'None'],
    items,
  })
  await meeting.hands('Accounts', carried, { question: 'We accept them.' })
  await meeting.on('Fee', 'amend', { text: 'The fee is 40.', title: 'Less', mover: 'Cy' })
  await meeting.hands('Less', carried, { question: 'Amend it?' })
  await meeting.declare('Gate', { result: 'carried' })
  await meeting.hands('Van', rejected)
  await meeting.take('Shed')
  await meeting.on('Shed', 'newpoll', { kind: 'motion', manner: 'hands', question: 'Do we?', minutes: 5 })
  return (await meeting.desk.next('poll', ({ data }) => data?.question === 'Do we?')).data.id
}

/** Fay answers a sub-item that is not offered, as it inherits secrecy. */
async function beginAnswered(meeting: RealMeeting): Promise<void> {
  const advance = {
    days: null,
    quorum: true,
    replacedBy: 'voting',
    byHolder: true,
    amended: 'lapse',
    otherNames: 'lapse',
  }
  const staff = report('Staff', { draft: { question: '', mode: 'secret' } })
  await meeting.call([staff, ...subItems(motion('Pay', 'The pay rises.'))], { advance, secretVotes: true })
  const vote = new LongVote(meeting.club, meeting.id, '')
  const { status } = await vote.as(meeting.ids.Fay, 'answers', { answers: [{ item: 2, choice: 0 }] })
  assert.equal(status, 200)
  await meeting.open(...present)
}

export async function beginMeetings(club: Association): Promise<OpenMeetings> {
  await importList(club)
  const [evening, answered] = [await meetingOf(club), await meetingOf(club)]
  await beginAnswered(answered)
  return { running: await beginEvening(evening), evening: evening.id, answered: answered.id }
}

async function resume(club: Association, id: number): Promise<RealMeeting> {
  const meeting = Object.assign(await meetingOf(club), { id })
  // The organiser's commands are in the dump, and would be taken for repeated ones.
  meeting.desk = await club.join(id, meeting.ids.Ada)
  await meeting.desk.next('agenda')
  return meeting
}

async function decidedBy(meeting: RealMeeting) {
  const { facts } = await meeting.finish()
  const decisions = await meeting.club.db.sql`
    select subject, verdict, wording from plenum.decision where meeting_id = ${meeting.id} order by place`
  return {
    decisions: [...decisions],
    standings: facts.standings,
    tallies: facts.polls.map(({ decision }) => decision.outcome.tally),
  }
}

/** Holds the other votes, still without purposes, and returns what each meeting has decided. */
export async function finishMeetings(club: Association, open: OpenMeetings): Promise<object[]> {
  const evening = await resume(club, open.evening)
  await evening.give(
    { type: 'papercount', poll: open.running, totals: { papers: 5, tally: carried } },
    { type: 'confirmcount', poll: open.running, version: 1 },
  )
  await evening.desk.next('pollend', ({ data }) => data.id === open.running)
  await evening.hands('Hut', carried)
  await evening.on('Fee', 'item', { text: 'The fee is 40.' })
  await evening.hands('Fee', carried)
  await evening.hands('Gate', rejected)
  await evening.on('Bike', 'item', { relation: 'independent' })
  await evening.hands('Bike', carried)

  const answered = await resume(club, open.answered)
  await answered.add(report('Later'))
  await answered.hands('Pay', [2, 2, 0])
  return [await decidedBy(evening), await decidedBy(answered)]
}
