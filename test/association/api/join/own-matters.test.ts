import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../../../support/advance.ts'
import { ask } from '../../../support/assembly.ts'
import { homeOf } from '../../../support/decisions.ts'
import { election, inHours, makeLongVote } from '../../../support/long-vote.ts'
import { openMailingClub } from '../../../support/mailing-club.ts'
import { resumeVotes } from '../../../../src/meeting/long/restored.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo, cy] = members

test('a mover is told of new words, their page shows motion and proxy, and the minutes keep what they moved', async () => {
  const { id, give, vote } = await prepareMeeting(club, { chair: ada })
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  assert.equal(
    await ask(await club.join(id, bo), { type: 'motion', title: 'Fee', text: 'The fee is 10.' }),
    'done',
  )
  await give({ type: 'item', item: 3, state: 'planned' })
  await give({ type: 'mandate', principal: bo, holder: cy })
  await give({ type: 'item', item: 3, text: 'The fee is 100.' })
  assert.match(await mails(), /^bo@.*was changed.*The fee is 100/m)
  const home = async (member: number) => (await club.request('GET', await homeOf(club, member), {})).text
  assert.match(await home(bo), /Cy is your proxy.*Motion on the agenda: Fee/)
  assert.doesNotMatch(await home(cy), /your proxy|Fee/)
  await give({ type: 'open' })
  await give({ type: 'finish' })
  assert.match(
    (await vote.minutes('minutes.txt')).text.replace(/\s+/g, ' '),
    /As moved: The fee is 10\..*The fee is 100/,
  )
})

test('a candidate is told when their link changes or withdraws their candidacy', async () => {
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    questions: [{ ...election('Treasurer'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await vote.stand(bo)
  assert.doesNotMatch(await mails(), /candidacy/)
  await vote.stand(bo, 'Vote for Cy')
  assert.match(await mails(), /^bo@.*changed through your link/m)
  await vote.as(bo, 'candidacy', { item: 1, stands: false, statement: '' })
  assert.match(await mails(), /^bo@.*withdrawn through your link/m)
})

test('an election waits after a restore across its deadline, so that a lost candidacy can be entered', async () => {
  const vote = await makeLongVote(club, {
    chair: ada,
    phase: 'waiting',
    questions: [{ ...election('Treasurer'), nominees: [] }],
    plan: { nominationsUntil: `${inHours(12)}:00Z` },
  })
  await vote.stand(bo)
  await club.db.sql.begin((tx) => resumeVotes(tx, `${inHours(-5)}:00Z`))
  await vote.begin('draft')
  await vote.desk('entry', {
    item: 1,
    act: 'accept',
    nominee: { member: cy },
    receivedOn: inHours(-4).slice(0, 10),
  })
  await vote.desk('release', {})
  await vote.reaches('open')
  assert.ok((await vote.desk()).questions[0].answers.includes('Cy'))
})

test('a notice is mailed while the result is held, and gets into the minutes', async () => {
  const vote = await makeLongVote(club, { chair: ada, terms: { holdDays: 7 } })
  await vote.timeUp()
  await vote.reaches('counted')
  await vote.desk('notice', { text: 'Unreachable' })
  assert.match(await mails(), /^bo@.*Unreachable/m)
  await vote.desk('announce', {})
  await vote.reaches('over')
  assert.match((await vote.minutes('minutes.txt')).text, /Unreachable/)
})
