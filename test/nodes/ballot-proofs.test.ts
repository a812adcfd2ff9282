import assert from 'node:assert/strict'
import { test } from 'node:test'
import { checkBallots } from '../../src/meeting/parts/ballot/published.ts'
import { ask, enroll } from '../support/assembly.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { openNodes } from '../support/nodes.ts'
import {
  checkerOf,
  draw,
  lookUp,
  post,
  rootOf,
  secretMotion,
  secretPollOf,
  secretRules,
  stampOf,
} from '../support/secret-vote.ts'

const v1 = { protocols: ['plenum.v1'] }

test('each node proves ballots against the root in the record, from one copy, and cannot hide a removed one', async (t) => {
  const house = await openNodes(t, ['node', 'deno', 'node'])
  const { sql } = house.fixture.db
  const [first, second, third] = house.nodes
  assert.ok(first && second && third)
  const meeting = await createMeetingFixture(sql, house, 6)
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5])
  const chair = await meeting.join(0, v1)
  const others = await Promise.all([1, 2, 3, 4, 5].map((index) => meeting.join(index, v1)))
  for (const command of [{ type: 'rules', rules: secretRules }, { type: 'open' }, secretMotion])
    assert.equal(await ask(chair, command), 'done')
  const checker = await checkerOf(meeting.id, await secretPollOf(chair))
  const { vote } = checker
  const ballots = []
  for (const [n, member] of others.entries())
    ballots.push(await (await draw(member, checker, meeting.user(n + 1)))(n % 2))
  assert.equal(await ask(chair, { type: 'openurn' }), 'done')
  const path = `/meeting/${meeting.id}/${meeting.key(1)}`
  assert.equal((await second.get(`${path}/roots/${vote.poll}`)).status, 404)
  await Promise.all(ballots.map((ballot) => stampOf(first, vote.poll, ballot)))

  const named = await rootOf(chair, 1)
  assert.deepEqual([named.ballots, named.papers], [5, 5])
  const [own = assert.fail()] = ballots
  for (const node of [first, second]) {
    assert.deepEqual(JSON.parse((await node.get(`${path}/roots/${vote.poll}`)).body), named)
    const sought = [
      ...ballots,
      { ...own, choice: 2 },
      { member: meeting.user(1) },
      { member: meeting.user(0) },
    ]
    const found = await Promise.all(sought.map((one) => lookUp(node, vote, named, one)))
    assert.deepEqual(
      found.map(({ isListed }) => isListed),
      [true, true, true, true, true, false, true, false],
    )
  }

  // Without the root, or a key of this meeting, there is nothing to be had.
  const none = { status: 404, text: 'There is no such proof' }
  for (const asked of [{ group: 0 }, { root: '', group: 0 }, { root: named.root, group: 2 }])
    assert.deepEqual(await post(first, `${vote.poll}/proof`, asked), none)
  assert.deepEqual(await post(first, `${vote.poll + 1}/proof`, { root: named.root, group: 0 }), none)
  const other = await createMeetingFixture(sql, house, 1)
  for (const file of [`roots/${vote.poll}`, `ballots/${vote.poll}.json`])
    assert.equal((await first.get(`/meeting/${other.id}/${other.key(0)}/${file}`)).status, 404)

  // The first node has its copy. The third reads what is left.
  await sql`delete from plenum.ballot where hash = sha256(convert_to(${own.pk}, 'UTF8'))`
  const wrongAt = async (node: typeof first): Promise<string[] | undefined> => {
    const checked = await checkBallots((await node.get(`${path}/ballots/${vote.poll}.json`)).body)
    assert.equal(checked?.list?.root, named.root)
    return checked.checks.filter(({ ok }) => !ok).map(({ check }) => check)
  }
  assert.deepEqual([await wrongAt(first), await wrongAt(third)], [[], ['root']])
  for (const ballot of ballots) assert.equal((await lookUp(third, vote, named, ballot)).isListed, null)
})
