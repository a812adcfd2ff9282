import assert from 'node:assert/strict'
import { test } from 'node:test'
import { prepareMeeting } from '../support/advance.ts'
import { decisionsOf, homeOf } from '../support/decisions.ts'
import { election, LongVote, makeLongVote } from '../support/long-vote.ts'
import { openMailingClub } from '../support/mailing-club.ts'
import { addOrganiser } from '../support/organisers.ts'
import { until } from '../support/until.ts'

const { club, members, mails } = await openMailingClub()
const [ada, bo, cy] = members
const { sql } = club.db
const erase = ({ id }: LongVote) => club.ok('DELETE', `/meetings/${id}`)
const page = async (path: string) => (await club.request('GET', path, {})).text

test('an erased vote leaves a stub for those who could see it, and its waiting notices go', async () => {
  const vote = await makeLongVote(club, { chair: ada, meeting: { title: 'New jetty', members: [ada, bo] } })
  const link = (await vote.pathOf(bo)).replace('meeting', 'join')
  await sql`update plenum.mail_server set next_at = now() + interval '1 hour'`
  await vote.desk('calloff', { reason: 'Too dear' })
  await vote.reaches('over')
  const [, code] = /Check code: (.+)/.exec((await vote.minutes('minutes.txt')).text)
  await erase(vote)
  await erase(await makeLongVote(club, { chair: ada, phase: 'draft' }))
  await sql`update plenum.mail_server set next_at = now()`
  assert.match(await mails(), /^bo@.*has been erased.*called off.*Too dear/m)
  assert.deepEqual(
    (await decisionsOf(club)).map(({ title, outcome, result }) => [title, outcome, result]),
    [['New jetty', 'Erased', `Erased by Olga. Its check code was ${code}.`]],
  )
  assert.equal((await decisionsOf(club, { search: 'jetty' })).length, 1)
  assert.deepEqual(await decisionsOf(club, { search: 'boat' }), [])
  assert.match(
    (await club.request('GET', '/organise/api/decisions.csv', { cookie: club.cookie })).text,
    /Erased by Olga/,
  )
  assert.match(await page(await homeOf(club, bo)), /Erased by Olga/)
  assert.doesNotMatch(await page(await homeOf(club, cy)), /jetty/)
  assert.deepEqual(
    await decisionsOf(await addOrganiser(club, { name: 'Pat', role: 'groupOrganiser', group: 1 })),
    [],
  )
  assert.match(await page(link), /was erased/)
})

test('a tie stays settled when its run-off is erased', async () => {
  const first = await makeLongVote(club, { chair: ada, questions: [election('Treasurer', ['Xia', 'Yan'])] })
  await first.cast(ada, [1, 0])
  await first.cast(bo, [0, 1])
  await first.end()
  async function runOff(choice: number[]): Promise<LongVote> {
    const ask = () => club.ok('POST', `/meetings/${first.id}/runoff`, { title: 'Second round' })
    const { id } = await ask()
    assert.equal((await ask()).id, id)
    const vote = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
    await vote.desk('release', {})
    await vote.cast(bo, choice)
    await vote.end()
    return vote
  }
  const second = await runOff([1, 0])
  const firstRound = async () => (await decisionsOf(club)).find(({ meeting }) => meeting === first.id)?.result
  await until('the first round is listed', firstRound)
  assert.match(await firstRound(), /See the run-off “Second round”/)
  await erase(second)
  assert.match(await firstRound(), /See the run-off/)
  const again = await runOff([0, 1])
  assert.deepEqual(
    (await first.minutes('minutes.winners')).json.map(({ name }) => name),
    ['Xia'],
  )
  assert.deepEqual((await first.desk()).erasedRunOffs, [1])
  assert.match(
    (await again.minutes('minutes.txt')).text.replace(/\s+/g, ' '),
    /not the run-off. That was “Second round”/,
  )
  const repetition = async () => (await decisionsOf(club)).find(({ meeting }) => meeting === again.id)?.result
  await until('the repetition is listed', repetition)
  assert.match(await repetition(), /^This vote is not the run-off.*Yan/)
  const { result } = await club.ok('GET', `/meetings/${again.id}/published`)
  assert.match(result.questions[0].remarks.join(), /not the run-off/)
  assert.ok((await again.desk()).incidents.every(({ type }) => type !== 'runOff'))
  await erase(first)
  assert.equal((await sql`select from plenum.erased_run_off`).length, 0)
})

async function nextRound({ id: from }: LongVote, title: string): Promise<LongVote> {
  const { id } = await club.ok('POST', `/meetings/${from}/runoff`, { title })
  const vote = new LongVote(club, id, (await club.ok('POST', `/meetings/${id}/pass`)).path)
  await vote.desk('release', {})
  return vote
}

/** Gives one vote each to the first `tied` of so many `names`. */
async function endTied(vote: LongVote, tied: number, names: number): Promise<LongVote> {
  for (const [n, member] of members.slice(0, tied).entries())
    await vote.cast(
      member,
      Array.from({ length: names }, (_, name) => Number(name === n)),
    )
  await vote.end()
  return vote
}

const tieOfThree = async (): Promise<LongVote> =>
  await endTied(
    await makeLongVote(club, { chair: ada, questions: [election('Treasurer', ['Xia', 'Yan', 'Zed'])] }),
    3,
    3,
  )

for (const when of ['before', 'after'])
  test(`a tied run-off that is erased ${when} the next round is made has that round once`, async () => {
    const first = await tieOfThree()
    const second = await endTied(await nextRound(first, 'Second'), 2, 3)
    const early = when === 'after' ? await nextRound(second, 'Third') : null
    await erase(second)
    assert.deepEqual((await first.desk()).erasedRunOffs, [])
    const third = early ?? (await nextRound(first, 'Third'))
    assert.equal((await club.ok('POST', `/meetings/${first.id}/runoff`, {})).id, third.id)
    const { questions, incidents } = await third.desk()
    assert.deepEqual(questions[0].answers, ['Xia', 'Yan'])
    assert.deepEqual(
      incidents.map(({ type }) => type),
      early ? ['runOff'] : ['runOff', 'runOffRepeated'],
    )
    await third.cast(bo, [0, 1])
    await third.end()
    await erase(third)
    assert.deepEqual(
      (await first.minutes('minutes.winners')).json.map(({ name }) => name),
      ['Yan'],
    )
    assert.deepEqual((await first.desk()).erasedRunOffs, [1])
  })

test('a run-off cites those that were called off before it, also if they are erased', async () => {
  const first = await tieOfThree()
  for (const title of ['Kept', 'Gone']) {
    const attempt = await nextRound(first, title)
    await attempt.cast(bo, [1, 0, 0])
    await attempt.desk('calloff', { reason: 'A typo' })
    await attempt.reaches('over')
    if (title === 'Gone') await erase(attempt)
  }
  const last = await nextRound(first, 'Last')
  await last.end()
  assert.match(
    (await last.minutes('minutes.txt')).text.replace(/\s+/g, ' '),
    /“Kept”, had opened.*“Gone”, had opened/,
  )
})

test('a guest who holds a proxy is told that the meeting is erased', async () => {
  const { id, give } = await prepareMeeting(club, { chair: ada })
  await club.ok('POST', `/meetings/${id}/guests`, { name: 'Gus', email: 'gus@example.org' })
  const [{ guest }] = await sql`select member_id guest from plenum.invited_guest`
  await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite' })
  await club.join(id, guest)
  await mails()
  await give({ type: 'mandate', principal: bo, holder: guest })
  await club.ok('DELETE', `/meetings/${id}`)
  assert.match(await mails(), /^gus@.*Dear Gus.*has been deleted/m)
})

test('a request to erase a planned vote leaves one that has since run', async () => {
  const erasePlanned = ({ id }: LongVote) => club.call('DELETE', `/meetings/${id}?only=planned`)
  const vote = await makeLongVote(club, { chair: ada })
  await vote.end()
  assert.equal((await erasePlanned(vote)).json.error, 'notPlanned')
  for (const phase of ['draft', 'waiting'] as const)
    assert.equal((await erasePlanned(await makeLongVote(club, { chair: ada, phase }))).status, 200)
})
