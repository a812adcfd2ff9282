import assert from 'node:assert/strict'
import { after, test } from 'node:test'
import { presets } from '../../../src/meeting/assembly/presets.ts'
import { ask } from '../../support/assembly.ts'
import { openAssociation } from '../../support/association.ts'
import { answersOf, election, inHours, makeLongVote, motion } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { connect } from '../../support/meeting-client.ts'
import { addOrganiser, changeMember } from '../../support/organisers.ts'

const club = await openAssociation({ after }, [], trustingMail)
const smtp = await openMailServer({ after })
await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC', organiser: 'Olga' })
const [ada, bo, cy] = await club.addMembers(
  ['Ada', 'Bo', 'Cy'].map((name) => ({ name, email: `${name.toLowerCase()}@example.org` })),
)

const said = ({ actor, sentence, details }) => [`${actor} ${sentence}`, ...details]
const log = async (query = '') => (await club.ok('GET', `/activity?${query}`)).entries.map(said)
const newest = async () => (await log())[0]

test('a withdrawal names the candidate, and says which of the two happened', async () => {
  const questions = [election('Treasurer', ['Jo Lind', 'Pia']), motion('Pay 1,450?')]
  const vote = await makeLongVote(club, { chair: ada, questions, phase: 'waiting' })
  const { plan } = await vote.desk()
  await vote.desk('plan', {
    ...plan,
    terms: {
      ...plan.terms,
      isFinal: true,
      turnout: { persons: 2 },
      majority: presets.de.majorities.statutes,
    },
    questions: [plan.questions[0], { ...motion('Pay 4,150?', { barred: [cy] }), item: 2 }],
  })
  await vote.begin()
  await vote.desk('withdrawal', { item: 1, answer: 0, reason: 'She rang' })
  assert.deepEqual(await newest(), [
    'Olga recorded that Jo Lind withdraws',
    'Reason: She rang',
    'In “Treasurer”, Jo Lind has withdrawn.',
  ])
  await vote.desk('withdrawal', { item: 1, answer: 0, stands: true, reason: 'A slip' })
  assert.deepEqual(await newest(), [
    'Olga undid the withdrawal of Jo Lind',
    'Reason: A slip',
    'In “Treasurer”, Jo Lind stands again.',
  ])
  assert.match(
    (await club.call('GET', '/activity.csv')).text,
    /"after","change"\r\n.*Jo Lind has withdrawn\./s,
  )
  await vote.desk('paper', {
    member: bo,
    receivedOn: inHours(0).slice(0, 10),
    answers: answersOf([[1, 0], 0]),
  })
  await vote.desk('elector', { member: cy, entitled: false, reason: 'Has left' })
  await vote.desk('extension', { until: `${inHours(300)}:00Z` })
})

test('a proxy names both members', async () => {
  const id = await club.schedule(ada)
  const { headers } = await club.call('GET', `/meetings/${id}/visit?to=prepare`)
  const desk = await connect(club.plenum, `/ws${new URL(headers.get('location')).pathname}/0`, {
    protocols: ['plenum.v1'],
  })
  await desk.next('welcome')
  for (const command of [
    { type: 'rules', rules: presets.de },
    { type: 'rules', rules: presets.fr },
    { type: 'details', place: 'The boathouse' },
    { type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 10' },
    { type: 'item', kind: 'election', title: 'Chair' },
    { type: 'item', item: 1, text: 'The fee is 100', before: null, state: 'postponed' },
    { type: 'stand', item: 2, name: 'Jo Lind' },
    { type: 'mandate', principal: bo, holder: cy },
  ])
    assert.equal(await ask(desk, command), 'done', command.type)
  assert.equal((await newest())[1], 'A proxy from Bo to Cy was recorded.')
  assert.equal(await ask(desk, { type: 'mandate', principal: bo, holder: null }), 'done')
  assert.equal((await newest())[1], 'The proxy from Bo was ended.')
  await club.ok('POST', `/meetings/${id}/guests`, { name: 'Greta' })
  assert.deepEqual(await newest(), ['Olga invited Greta as a guest'])
  await club.ok('PUT', `/meetings/${id}/invitations/wording`, {
    opening: 'Welcome',
    closing: '',
    signature: '',
  })
  const meeting = await club.ok('GET', `/meetings/${id}`)
  await club.ok('PUT', `/meetings/${id}`, { ...meeting, title: 'Spring', chairs: [bo], members: [ada, bo] })
})

test('no entry of an ordinary month shows a column, an id or JSON', async () => {
  await changeMember(club, bo, { email: 'bo@example.net', weight: '2', joined: '2020-03-01' })
  const { id: group } = await club.ok('POST', '/groups', { name: 'Racing', members: [ada, bo] })
  assert.deepEqual((await newest()).slice(1), [
    'The group “Racing” was made.',
    'Ada and Bo were added to the group “Racing”.',
  ])
  const pat = await addOrganiser(club, { name: 'Pat' })
  await club.ok('PUT', `/organisers/${pat.id}/role`, { role: 'groupOrganiser', group })
  await club.ok('POST', `/organisers/${pat.id}/link`)
  await club.ok('POST', '/tokens', { name: 'Website', mayWrite: false })
  await club.ok('PUT', '/mail', smtp.settings)
  await club.ok('DELETE', '/mail')
  for (const line of (await log()).flat())
    assert.doesNotMatch(line, /[{}[\]→_]|\b[a-z]+[A-Z]|Another detail|somebody|\d{4}-\d\d-\d\d/)
})
