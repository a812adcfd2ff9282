import assert from 'node:assert/strict'
import { test } from 'node:test'
import { houseRules, toldOf } from '../support/assembly.ts'
import { openAssociation } from '../support/association.ts'
import { connect } from '../support/meeting-client.ts'
import { give, openAsClerk } from '../support/officers.ts'
import {
  assertDecided,
  election,
  memberNames,
  motion,
  occurrences,
  RealMeeting,
  report,
  subItems,
} from '../support/real-meeting.ts'
import { startPlenum } from '../support/server.ts'

const flags = ['-rate', '0', '-bus', 'postgres']

test("a clerk's acts reach another node, and each counts once when the deciding node is killed", async (t) => {
  const club = await openAssociation(t, flags)
  await club.ok('PUT', '/association', { name: 'Club', language: 'en', zone: 'UTC', organiser: 'Sue' })
  const names = memberNames(6)
  const members = await club.addMembers(names.map((name) => ({ name })))
  const ids = Object.fromEntries(names.map((name, n) => [name, members[n]]))
  const meeting = new RealMeeting(club, ids)
  await meeting.call(
    [
      election('Chair'),
      report('Kit'),
      ...subItems(motion('Oars', 'Buy oars.'), motion('Ropes', 'Buy ropes.')),
      motion('Fees', 'Ten.'),
    ],
    { mandates: { ...houseRules.mandates, perHolder: 1 } },
  )
  const second = await startPlenum({ database: club.db.url, flags })
  t.after(() => second.kill())
  async function joinSecond(path: string) {
    const joined = await connect(second, `/ws${path}/0`, { protocols: ['plenum.v1'] })
    await joined.next('welcome')
    return joined
  }
  const bo = await joinSecond(`/meeting/${meeting.id}/${(await club.keys(meeting.id)).get(ids.Bo)}`)
  meeting.desk = await joinSecond((await openAsClerk(club, meeting.id)).path)
  await meeting.open('Ada', 'Bo', 'Cleo')
  await meeting.give(
    { type: 'visitor', name: 'Vic' },
    { type: 'mandate', principal: ids.Dag, holder: 'chair' },
    { type: 'mandate', principal: ids.Eli, holder: ids.Cleo },
    { type: 'mandate', principal: ids.Fay, holder: ids.Cleo, waiver: 'Fay is ill' },
  )
  const answers = ['Bo', 'Cleo']
  for (const name of answers) await meeting.nominate('Chair', name)
  await meeting.hands('Chair', [3, 3], {
    kind: 'election',
    answers,
    election: { method: 'single', seats: 1 },
    office: 'chair',
  })
  await give(bo, { type: 'stand', item: 1, accept: false })
  await meeting.accept('Chair', 'Cleo')
  await toldOf(meeting.desk, 'presiding', ({ chair }) => chair?.name === 'Cleo')
  const items = ['Oars', 'Ropes'].map((title) => meeting.item(title).id)
  await meeting.declare('Kit', { result: 'rejected' }, { items })
  const [{ poll }] = await toldOf(bo, 'declarations')
  await give(bo, { type: 'demandcount', poll })

  const inFlight = [
    { type: 'minute', text: 'The lights failed.' },
    {
      type: 'newpoll',
      kind: 'motion',
      item: meeting.item('Fees').id,
      question: 'Fees',
      declared: { result: 'carried' },
    },
    { type: 'task', title: 'Ask for a quote', user: ids.Bo },
  ]
  for (const command of inFlight) meeting.desk.send({ ...command, id: command.type })
  await meeting.desk.next('ack', ({ data }) => data.id === 'minute')
  await club.plenum.kill()
  await meeting.desk.next('ack', ({ data }) => data.id === 'task')
  await toldOf(meeting.desk, 'declarations', (open) => open.length === 2)
  const { electors } = await meeting.hands('Kit', [4, 1, 0], { items })
  assert.equal(electors, 5, "Dag's proxy rests, and Fay's counts")
  await meeting.on('Ropes', 'keepopen', { status: 'reading' })
  await club.start(flags)

  const { text, decisions } = await meeting.finish()
  assertDecided(decisions, 'Chair | elected', 'Kit | carried', 'Fees | carried')
  assert.equal(decisions.length, 3)
  for (const words of [
    'Guests: Vic',
    'for this reason: “Fay is ill”',
    'The lights failed',
    'To do: Ask for a quote',
    'demanded by Bo',
    'Item 2.2: It needs a second',
  ])
    assert.equal(occurrences(text, words), 1, words)
})
