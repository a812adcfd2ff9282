import assert from 'node:assert/strict'
import type { Decision } from '../../src/association/data.ts'
import { newListLink } from '../../src/association/invitations/own-links.ts'
import { ask } from './assembly.ts'
import type { Association } from './association.ts'
import { type LongVote, makeLongVote } from './long-vote.ts'
import { until } from './until.ts'

/** The organisers' list, once the server has read all minutes. */
export async function decisionsOf(
  club: Association,
  query: Record<string, string> = {},
): Promise<Decision[]> {
  const unlisted = () => club.db.sql`select from plenum.minutes where not is_listed`
  await until('all minutes are listed', async () => (await unlisted()).length === 0, 20_000)
  return (await club.ok('GET', `/decisions?${new URLSearchParams(query).toString()}`)).decisions
}

/** Holds a vote without a meeting, until its decisions are listed. */
export async function decide(
  club: Association,
  options: Parameters<typeof makeLongVote>[1],
  ballots: [member: number, ...choices: unknown[]][],
): Promise<LongVote> {
  const vote = await makeLongVote(club, options)
  for (const ballot of ballots) await vote.cast(...ballot)
  await vote.end()
  await decisionsOf(club)
  return vote
}

/** The path of a member's home, as their mail would have it. */
export async function homeOf({ db: { sql } }: Association, member: number): Promise<string> {
  const [{ email }] = await sql<
    [{ email: string }]
  >`select email from plenum.member where member_id = ${member}`
  return `/join?list=${await newListLink(sql, member, email)}`
}

/** Holds a meeting at which only the chair is present, and carries a motion after amending it. */
export async function holdMeeting(club: Association, chair: number, plan = {}, invites = false) {
  const id = await club.schedule(chair, plan)
  if (invites) await club.ok('GET', `/meetings/${id}/invitations/print`)
  const desk = await club.join(id, chair)
  const give = async (command: object) =>
    assert.equal(await ask(desk, command), 'done', JSON.stringify(command))
  const carry = async (item: number, purpose: string, question: string) => {
    await give({ type: 'newpoll', kind: 'motion', item, purpose, question, minutes: 5 })
    await give({ type: 'vote', question, vote: 0 })
    await desk.next('pollend')
  }
  const [original, text] = ['thirty', 'twenty'].map((sum) => `Adults pay ${sum} pounds from 1 April.`)
  await give({ type: 'item', kind: 'motion', title: 'Annual fees', text: original })
  await give({ type: 'open' })
  await give({ type: 'goto', item: 1 })
  await give({ type: 'amend', item: 1, text, original, mover: 'Bo' })
  await carry(2, 'amendment', 'Amend it?')
  await give({ type: 'item', item: 1, text })
  await carry(1, 'motion', 'Raise the annual fees')
  await give({ type: 'finish' })
  await until('it is listed', async () => (await decisionsOf(club)).some(({ meeting }) => meeting === id))
  return { id, give }
}
