import { makeLongVote, motion } from '../../test/support/long-vote.ts'
import { until } from '../../test/support/until.ts'
import { Meter } from '../assembly/meter.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { importMembers, openClub } from './long-vote.ts'

/** Returns the seconds of CPU that each step takes, in the server and in PostgreSQL. */
async function measure(stage: Stage, size: number): Promise<[step: string, cpu: number][]> {
  const club = await openClub(stage)
  const meter = await Meter.open(stage.sql, [club.plenum.pid])
  const members = Array.from({ length: size }, (_, row) => ({
    row,
    name: `Åsa Lindström ${row}`,
    entitled: true,
    joined: '2020-01-01',
    groups: `Full; Region ${row % 10}`,
  }))
  await meter.measure('import', () => importMembers(club, members))
  const [, full] = await club.ok('GET', '/groups')
  const questions = [
    motion('Amend the articles?', { class: { group: full.id, name: full.name, members: [] } }),
  ]
  const vote = await meter.measure('draft', () =>
    makeLongVote(club, {
      chair: full.members[0],
      questions,
      meeting: { group: full.id },
      terms: { memberDays: 28 },
      phase: 'waiting',
    }),
  )
  await meter.measure('halve and restore', async () => {
    for (const from of [size / 2, 0])
      await club.ok('PUT', `/groups/${full.id}`, { members: full.members.slice(from) })
  })
  await meter.measure('20 single seats', async () => {
    for (const member of full.members.slice(1, 11))
      for (const change of [{ leaving: [member] }, { seats: [{ member }] }])
        await club.ok('PUT', `/groups/${full.id}/seats`, change)
  })
  await meter.measure('open', () => vote.begin())
  await meter.measure('20 votes', async () => {
    for (const member of full.members.slice(0, 20)) await vote.cast(member, 0)
  })
  await meter.measure('count', async () => {
    await vote.timeUp()
    await until('the minutes are signed', async () => (await vote.phase()) === 'over', 300_000)
  })
  const entitled = (await vote.desk()).results?.[0]?.census.entitled
  if (entitled !== size) throw new Error(`${entitled} of ${size} members had a vote`)
  return Array.from(meter.costs, ([step, { cpu }]) => [step, cpu])
}

export const groups: Scenario = {
  name: 'groups',
  about:
    'a group of 1,000 and one of 10,000 is imported, changed under a draft, and is the electorate and a class of a vote',
  async play(stage) {
    const [small, large] = [await measure(stage, sized(1000, 4)), await measure(stage, sized(10_000, 8))]
    const total = (steps: typeof small): number => steps.reduce((sum, [, cpu]) => sum + cpu, 0)
    return {
      figures: Object.fromEntries([
        ...small.map(([step, cpu]) => [`1,000, ${step}: s of CPU`, cpu]),
        ...large.map(([step, cpu]) => [`10,000, ${step}: s of CPU`, cpu]),
      ]),
      goals: [
        { name: 'ten times the members, times the CPU', value: total(large) / total(small), atMost: 12 },
      ],
      lost: 0,
      repeated: 0,
    }
  },
}
