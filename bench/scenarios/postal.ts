import assert from 'node:assert/strict'
import { rewriteTable } from '../../src/db/rewrite.ts'
import { makeLongVote } from '../../test/support/long-vote.ts'
import { until } from '../../test/support/until.ts'
import { Meter } from '../assembly/meter.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { playTenfold, type Steps } from '../tenfold.ts'
import { ask, ballotsFor } from './election.ts'
import { importMembers, openClub } from './long-vote.ts'

const usualSize = sized(200, 10)
const votingOnline = 5
const ticksAlone = sized(10, 1)
const patienceMs = 300_000

/** A fifth of the members vote by post. Of 200 their papers are encrypted into the box, and of 2,000 their totals are public. */
async function countPost(stage: Stage, size: number): Promise<Steps> {
  const club = await openClub(stage)
  await importMembers(
    club,
    Array.from({ length: size }, (_, row) => ({ row, name: `Åsa Lindström ${row}`, entitled: true })),
  )
  const members = (
    await club.db.sql<{ id: number }[]>`select user_id::int id from membership_member order by 1`
  )
    .map(({ id }) => id)
    .filter((id) => id > 0)
  const [chair = 0] = members
  const vote = await makeLongVote(club, {
    chair,
    terms: { names: 'secret', byPost: true },
    plan: { keys: { holders: 'server' } },
  })
  const paths = await Promise.all(members.slice(0, votingOnline).map((member) => vote.pathOf(member)))
  for (const { address, ballot } of await ballotsFor(paths.map((path) => `${club.origin}${path}/vote`)))
    await ask(`${address}.ballot`, { ballot })
  await vote.timeUp()
  await vote.reaches('collecting')

  const meter = await Meter.open(stage.sql, [club.plenum.pid])
  const posted = members.slice(-size / 5)
  await meter.measure(`${ticksAlone} single slips`, async () => {
    for (const member of posted.slice(0, ticksAlone)) await vote.desk('slips', { add: [member] })
  })
  await meter.measure('the other slips at once', () => vote.desk('slips', { add: posted.slice(ticksAlone) }))
  const totals = { papers: posted.length, tally: [posted.length - 2, 1, 1], blank: 0 }
  const { post } = await meter.measure('entering', () =>
    vote.desk('postcount', { counts: [{ item: 1, totals }] }),
  )
  await meter.measure('confirming and counting', async () => {
    const { status, text } = await vote.as(chair, 'postconfirm', { version: post?.entry?.version })
    assert.equal(status, 200, text)
    await until('the minutes are signed', async () => (await vote.phase()) === 'over', patienceMs)
  })
  const isRewritten = async (): Promise<boolean> =>
    (await club.db.sql`select from plenum.owed_rewrite`).length === 0 &&
    club.plenum.logs.some(({ event }) => event === 'tablesRewritten')
  await until('the count’s own rewrite is done', isRewritten, patienceMs)
  // That one overlaps with the count, so the same tables are rewritten once more.
  const tables = club.plenum.logs.flatMap((entry) =>
    entry.event === 'tablesRewritten' ? String(entry['tables']).split(', ') : [],
  )
  await meter.measure('the rewrite', async () => {
    for (const table of new Set(tables)) await rewriteTable(club.db.sql, table)
  })
  assert.equal((await vote.desk()).turnout?.voted, votingOnline + posted.length)
  return new Map(Array.from(meter.costs, ([step, { cpu }]) => [step, cpu]))
}

export const postal: Scenario = {
  name: 'postal',
  about: `of ${usualSize} members, and of ten times as many, a fifth vote by post; then the tables of the secrets are rewritten`,
  play: (stage) => playTenfold(usualSize, (size) => countPost(stage, size)),
}
