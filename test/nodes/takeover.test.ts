import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { StatusReport } from '../../src/page/client/status/report.ts'
import { ask, enroll } from '../support/assembly.ts'
import { holdTransaction } from '../support/held-transaction.ts'
import type { Member } from '../support/meeting-client.ts'
import { createMeetingFixture, type MeetingFixture, shown } from '../support/meeting-fixture.ts'
import { type NodesFixture, openNodes } from '../support/nodes.ts'
import { checkerOf, draw, post, secretMotion, secretPollOf, secretRules } from '../support/secret-vote.ts'
import { currentRuntime, type Plenum } from '../support/server.ts'
import { until } from '../support/until.ts'

const v1 = { protocols: ['plenum.v1'] }

/** Joins a member at that node. */
function joinAt(house: NodesFixture, node: Plenum, meeting: MeetingFixture, index: number): Promise<Member> {
  house.out.clear()
  for (const other of house.nodes) if (other !== node) house.out.add(other)
  return meeting.join(index, v1)
}

suite('when a node dies', { concurrency: 2 }, () => {
  test('votes and ballots cast while the owner hung count, even though the time is up when another node takes over', async (t) => {
    const house = await openNodes(t, ['node', 'node', currentRuntime()], { grace: 3600 })
    const { sql } = house.fixture.db
    const [owner, second, third] = house.nodes
    assert.ok(owner && second && third)
    const open = async (question: object, hasRules: boolean) => {
      const meeting = await createMeetingFixture(sql, house, 5, { allowrejoin: true })
      await enroll(sql, meeting, [0, 1, 2, 3, 4])
      const chair = await joinAt(house, owner, meeting, 0)
      const members: Member[] = []
      for (const index of [1, 2, 3, 4])
        members.push(await joinAt(house, index % 2 ? second : third, meeting, index))
      const rules = hasRules ? [{ type: 'rules', rules: secretRules }] : []
      for (const command of [...rules, { type: 'open' }, question])
        assert.equal(await ask(chair, command), 'done')
      for (const member of members) await shown(member)
      return { meeting, chair, members }
    }
    const asked = { type: 'newpoll', question: 'Tea?', minutes: 5 }
    const plain = await open({ ...asked, answers: ['Yes', 'No'] }, false)
    const motion = await open({ ...asked, kind: 'motion' }, true)
    const secret = await open(secretMotion, true)
    const poll = await secretPollOf(secret.chair)
    const checker = await checkerOf(secret.meeting.id, poll)
    const ballots = []
    for (const [index, member] of [secret.chair, ...secret.members].entries())
      ballots.push(await (await draw(member, checker, secret.meeting.user(index)))(0))
    assert.equal(await ask(secret.chair, { type: 'openurn' }), 'done')
    for (const member of secret.members) await secretPollOf(member, undefined, ({ phase }) => phase === 'urn')

    // Only the next owner reads this.
    await sql`update plenum.poll set closes_at = now() - interval '10 s'`
    owner.signal('SIGSTOP')
    const cast = Promise.all(
      ballots.slice(1).map((ballot, n) => post(n % 2 ? second : third, poll.id, ballot)),
    )
    for (const member of [...plain.members, ...motion.members])
      member.send({ type: 'vote', question: 'Tea?', vote: 0 })
    for (const node of [second, third])
      await until(
        'four votes and the ballots wait',
        async () => {
          const { body } = await node.get('/metrics')
          return Number(/^plenum_queued_commands (\d+)$/m.exec(body)?.[1]) >= 5
        },
        10_000,
      )
    await owner.kill()
    await cast
    for (const { members } of [plain, motion, secret])
      for (const member of members) {
        const { data } = await member.next('pollend', () => true, 30_000)
        assert.deepEqual([data.ending, data.tally?.[0]], ['time', 4])
      }
  })

  test('a member who was joining at a node that died leaves, even though the join is stored only later', async (t) => {
    const house = await openNodes(t, ['node', 'node'], { grace: 1 })
    const { sql, url } = house.fixture.db
    const [owner, follower] = house.nodes
    assert.ok(owner && follower)
    const meeting = await createMeetingFixture(sql, house, 2, { state: 1, allowrejoin: true })
    const chair = await meeting.join(0)
    const nodesKnown = async (): Promise<number> =>
      (JSON.parse((await owner.get('/status.json')).body) as StatusReport).nodes.length
    await until('the owner hears the other', async () => (await nodesKnown()) === 2)
    const held = await holdTransaction(url, (tx) => tx`lock table plenum.attendance in share mode`)
    await meeting.connect(1)
    await held.waitedFor()
    await follower.kill()
    await until('it is known to be dead', async () => (await nodesKnown()) === 1, 20_000)
    await held.rollback()
    await chair.line(`Member ${meeting.name(1)} left the meeting`, 20_000)
  })
})
