import assert from 'node:assert/strict'
import { test } from 'node:test'
import { setTimeout as wait } from 'node:timers/promises'
import { ResendingMembers } from '../support/resending-members.ts'
import { FaultyNodes } from '../support/faulty-nodes.ts'
import { faultsOf } from '../support/history.ts'
import { isLong } from '../support/long-form.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { hasNetworks } from '../support/network.ts'
import { Random, seed } from '../support/random.ts'
import { ScriptedMeeting } from '../support/scripted-meeting.ts'
import { openPages } from '../support/server-fixture.ts'

const rounds = isLong ? 100 : 3
/** In the long form the other nodes occasionally give up on a node, which takes 10 s. */
const maxMs = isLong ? 14_000 : 3000
/** Longer than any fault lasts, so nobody is away this long. */
const graceSeconds = 120
/** Milliseconds between a member's actions: something is always in flight, and other tests still get time. */
const paceMs = 40

test(`${rounds} faults hit three nodes, their bus or their database: there is one record, and nothing is lost or duplicated`, async (t) => {
  const random = new Random(seed)
  const faulty = await FaultyNodes.open(t, ['node', 'deno', 'node'], random, { grace: graceSeconds })
  t.diagnostic(`the bus: ${faulty.bus}`)
  const { house } = faulty
  const { sql } = house.fixture.db
  // One meeting uses Plenum's own protocol, and its last member is kicked all the time. The other uses the site's pages.
  const members = new ResendingMembers(
    sql,
    await createMeetingFixture(sql, house, 4, { state: 1, allowrejoin: true }),
    new Random(seed + 2),
    3,
  )
  t.after(() => members.leave())
  const meeting = await createMeetingFixture(sql, house, 3, { state: 1, allowrejoin: true })
  const pages = await openPages(t, meeting, house, [0, 1, 2])
  const script = new ScriptedMeeting(sql, meeting, pages, { random: new Random(seed + 1), paceMs })
  t.after(() => script.pause())
  const play = async (round: number, kind?: Parameters<typeof faulty.happen>[1]): Promise<void> => {
    members.resume(paceMs)
    script.resume()
    await wait(random.below(700))
    t.diagnostic(`${round}: ${await faulty.happen(maxMs, kind)}`)
    await Promise.all([members.settle(30_000), script.settle(30_000)])
    assert.deepEqual(faultsOf(await members.history()), [])
  }
  await t.test(
    'packets between a node and the bus or the database are lost, one way or both',
    { skip: !hasNetworks && 'no network namespaces can be made here' },
    () => play(0, 'lost packets'),
  )
  for (let round = 1; round < rounds; round++) await play(round)
  assert.deepEqual(
    (await script.comings()).filter((text) => !text.endsWith(' joined the meeting')),
    [],
    'nobody has gone, or come again in words',
  )
  const repeats = members.clients.reduce((sum, client) => sum + client.repeats, 0)
  const kicks = (await members.history()).record.filter(({ text }) =>
    text.includes(' disconnected by '),
  ).length
  t.diagnostic(`${kicks} kicks, ${repeats} commands sent again; ${JSON.stringify(await script.figures())}`)
})
