import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkBallots } from '../../../../src/meeting/parts/ballot/published.ts'
import { ask, enroll } from '../../../support/assembly.ts'
import type { Member } from '../../../support/meeting-client.ts'
import { createMeetingFixture } from '../../../support/meeting-fixture.ts'
import {
  checkerOf,
  countersign,
  draw,
  makePaper,
  makeTeller,
  post,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../../../support/secret-vote.ts'
import { openServerFixture } from '../../../support/server-fixture.ts'

const v1 = { protocols: ['plenum.v1'] }
const motion = { ...secretMotion, seal: 'tellers', signers: true }

test('papers that two tellers countersign are valid only with both signatures, across a restart in the middle', async (t) => {
  const fixture = await openServerFixture(t, { grace: 3600 })
  const { sql } = fixture.db
  let plenum = await fixture.start()
  const meeting = await createMeetingFixture(
    sql,
    { socketUrl: (path: string) => plenum.socketUrl(path) },
    6,
    {
      allowrejoin: true,
    },
  )
  const indexes = [0, 1, 2, 3, 4, 5]
  await enroll(sql, meeting, indexes)
  const join = (): Promise<Member[]> => Promise.all(indexes.map((index) => meeting.join(index, v1)))
  let members = await join()
  const by = (index: number): Member => members[index] ?? assert.fail()
  const all = async (index: number, ...commands: object[]): Promise<void> => {
    for (const command of commands) assert.equal(await ask(by(index), command), 'done')
  }
  await all(0, { type: 'rules', rules: secretRules }, { type: 'open' })
  for (const index of [1, 2]) await all(0, { type: 'appoint', user: meeting.user(index), role: 'teller' })
  assert.equal(await ask(by(0), { ...secretMotion, signers: true }), 'Invalid signers')
  await all(0, motion)

  // Both tellers have to submit a key, once each; nobody else can.
  const { id: poll } = await secretPollOf(by(3))
  const [ann, ben] = await Promise.all([makeTeller(), makeTeller()])
  const seal = ({ seal: { key }, signs }: typeof ann) => ({ type: 'sealurn', poll, key, signs })
  assert.equal(await ask(by(1), { ...seal(ann), signs: undefined }), 'Invalid key')
  assert.equal(await ask(by(1), { ...seal(ann), signs: ann.signs.slice(0, -4) }), 'Invalid key')
  await all(1, seal(ann), seal(ann))
  assert.equal(await ask(by(1), seal(ben)), 'Invalid key')
  const early = { type: 'paper', poll, for: meeting.user(3), blinded: 'Q'.repeat(342) }
  assert.equal(await ask(by(3), early), 'Not every teller has given a key yet')
  await all(0, { type: 'appoint', user: meeting.user(5), role: 'teller' })
  assert.equal(await ask(by(5), seal(ben)), 'Invalid key')
  await all(2, seal(ben))
  const told = await secretPollOf(by(3), motion.question, ({ tellers }) => tellers?.length === 2)
  const checker = await checkerOf(meeting.id, told)
  assert.equal(checker.papers.length, 3)

  assert.equal(await ask(by(3), early), 'Invalid paper')
  const papers = []
  for (const index of [0, 3, 4, 5]) {
    const drawn = draw(by(index), checker, meeting.user(index))
    await countersign(by(1), ann)
    await countersign(by(2), ben)
    papers.push(await drawn)
  }

  // Ben is away when the last paper is drawn, and the server stops.
  const last = await makePaper(checker)
  const asked = { blinded: last.blinded, countersign: last.countersign }
  await all(1, { type: 'paper', poll, for: meeting.user(1), ...asked })
  const wrong = {
    type: 'countersign',
    poll,
    papers: [{ for: meeting.user(1), signed: last.blinded }],
  }
  assert.equal(await ask(by(1), wrong), 'Invalid signature')
  assert.equal(await ask(by(3), wrong), 'Permission denied')
  await countersign(by(1), ann)
  const names = await sql<{ name: string }[]>`
    select name from plenum.teller_key where poll_id = ${poll} and member_id = ${meeting.user(2)}`
  assert.equal(
    await ask(by(0), { type: 'openurn' }),
    `${names[0]?.name} has not signed all ballot papers yet`,
  )
  await plenum.kill()
  plenum = await fixture.restart(plenum)
  members = await join()
  await countersign(by(2), ben)
  const whole = (await by(1).next('paper')).data
  papers.push(await last.unblind(whole.signed, whole.countersigned))
  await all(0, { type: 'openurn' })

  const keys = told.tellers?.map(({ key }) => key)
  const ballots = await Promise.all(papers.map((write, n) => write(n % 2, keys)))
  const [first, other] = ballots
  assert.ok(first?.countersigned && other?.countersigned)
  const { countersigned, ...bare } = first
  const [own = '', bens = ''] = countersigned
  const foreign = { status: 403, text: 'This is not a ballot paper of this ballot' }
  for (const forged of [
    bare,
    { ...bare, countersigned: [own] },
    { ...bare, countersigned: [bens, own] },
    { ...bare, countersigned: [own, other.countersigned[1]] },
    // This is the best forgery possible with only the server's key.
    { ...bare, countersigned: [first.paper, first.paper] },
  ])
    assert.deepEqual(await post(plenum, poll, forged), foreign)
  await Promise.all(ballots.map((ballot) => stampOf(plenum, poll, ballot)))
  await secretPollOf(by(3), motion.question, ({ phase }) => phase === 'closed')
  assert.equal((await post(plenum, `${poll}/key`, ben.seal)).status, 200)
  assert.deepEqual((await by(3).next('pollend')).data.tally, [3, 2, 0])
  const list = `/meeting/${meeting.id}/${meeting.key(1)}/ballots/${poll}.json`
  const checked = await checkBallots((await plenum.get(list)).body)
  assert.deepEqual(
    checked?.checks.filter(({ ok }) => !ok),
    [],
  )
  assert.match(checked?.checks[0]?.text ?? '', / and by each teller$/)
})
