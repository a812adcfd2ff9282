import { makeLongVote } from '../../test/support/long-vote.ts'
import { openMailServer, trustingMail } from '../../test/support/mail-server.ts'
import { compareSizes, type Pages } from '../compare-sizes.ts'
import type { Outcome, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { importMembers, openClub } from './long-vote.ts'

const usual = { members: sized(1000, 3), 'open votes': sized(3, 1), 'earlier imports': sized(3, 1) }
const factor = sized(10, 2)

/** Besides the open votes, one has been sent and waits. Each import has brought it a newcomer, who was sent it too. */
async function prepare(stage: Stage, sizes: typeof usual): Promise<Pages> {
  const club = await openClub(stage, { env: trustingMail })
  const listed = (row: number): object => ({ row, name: `Åsa Lindström ${row}`, entitled: true })
  await importMembers(
    club,
    Array.from({ length: sizes.members }, (_, row) => listed(row)),
  )
  const [{ id: chair }, member] = (await club.ok('GET', '/members')).members
  await club.ok('PUT', '/mail', (await openMailServer(stage)).settings)
  const waiting = await makeLongVote(club, { chair, phase: 'waiting' })
  for (let n = 0; n < sizes['earlier imports']; n++) {
    await importMembers(club, [{ ...listed(sizes.members + n), email: `new${n}@example.org` }])
    await club.ok('POST', `/meetings/${waiting.id}/invitations/mails`, { whom: 'toInvite' })
  }
  for (let n = 0; n < sizes['open votes']; n++) await makeLongVote(club, { chair })
  // Autovacuum would have done this in the days before.
  await club.db.sql`analyze`
  let turn = 0
  const change = (fields: object): Promise<unknown> =>
    club.ok('PUT', `/members/${member.id}`, { ...member, ...fields })
  return {
    'a new name': () => change({ name: `Renamed ${turn++}` }),
    'leaving or coming back': () => change({ entitled: turn++ % 2 === 0 }),
    'a newcomer': () => club.ok('POST', '/members', { ...member, name: `Newcomer ${turn++}` }),
  }
}

export const memberChange: Scenario = {
  name: 'member-change',
  about:
    'one of 1,000 members changes, beside 3 open votes and after 3 imports; and with ten times as many of each',
  async play(stage) {
    const small = await prepare(stage, usual)
    const figures: Record<string, number> = {}
    const goals: Outcome['goals'][number][] = []
    for (const [what, size] of Object.entries(usual)) {
      const outcome = await compareSizes(
        small,
        await prepare(stage, { ...usual, [what]: size * factor }),
        what,
      )
      for (const [name, ms] of Object.entries(outcome.figures)) figures[`more ${what}, ${name}`] = ms
      goals.push(...outcome.goals)
    }
    return { figures, goals, lost: 0, repeated: 0 }
  },
}
