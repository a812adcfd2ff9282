import assert from 'node:assert/strict'
import type { Association } from '../../test/support/association.ts'
import { decide, homeOf } from '../../test/support/decisions.ts'
import { makeLongVote, motion } from '../../test/support/long-vote.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { openClub } from './long-vote.ts'
import { compareSizes } from '../compare-sizes.ts'

const topics = [
  'fees',
  'roof',
  'budget',
  'archive',
  'boats',
  'café',
  'insurance',
  'regatta',
  'trailer',
  'website',
]
const copied = ['details', 'assembly', 'long_vote', 'item', 'roll', 'seal', 'minutes', 'decision']

/** Copies the rows of a finished vote, one copy for each day before it. Each gets its number as a word of its own. */
async function copyVote({ db: { sql } }: Association, id: number, copies: number): Promise<void> {
  await sql`
    insert into membership_meeting (name, dateandtime, allmembers, meetingtype, state)
    select name, dateandtime - n * interval '1 day', allmembers, meetingtype, state
    from membership_meeting, generate_series(1, ${copies}::int) n where id = ${id}`
  await sql`
    insert into membership_membermeetingkey (key, meeting_id, member_id)
    select key, m.id, member_id from membership_membermeetingkey, membership_meeting m where m.id > ${id}`
  for (const table of copied.map((name) => `plenum.${name}`))
    await sql`
      insert into ${sql(table)} select twin.* from ${sql(table)} original, membership_meeting m,
        jsonb_populate_record(original, jsonb_build_object('meeting_id', m.id, 'decided_at', m.dateandtime)) twin
      where m.id > ${id}`
  await sql`update plenum.decision set words = words || (70000 + meeting_id)::text::tsvector`
}

/** Makes an association with so many past votes, and returns what loads each of its pages. */
async function prepare(stage: Stage, votes: number): Promise<Record<string, () => Promise<unknown>>> {
  const club = await openClub(stage)
  const people = Array.from({ length: 21 }, (_, n) => ({ name: `Member ${n}`, email: `m${n}@example.org` }))
  const [chair = 0] = await club.addMembers(people.slice(1))
  const questions = topics.map((topic) => motion(`Approve the ${topic}`))
  const { id } = await decide(club, { chair, questions }, [[chair, ...topics.map(() => 0)]])
  await copyVote(club, id, votes - 1)
  const [newcomer = 0] = await club.addMembers(people.slice(0, 1))
  await makeLongVote(club, { chair })
  await club.db.sql`vacuum analyze`
  const [home, emptyHome] = [await homeOf(club, chair), await homeOf(club, newcomer)]
  const page = (path: string, wanted: RegExp) => async () =>
    assert.match((await club.request('GET', path, { cookie: club.cookie })).text, wanted)
  const firstPage = ['/association', '/upkeep', '/needs', '/under-way', '/decisions?limit=5']
  return {
    "the organiser's home": () => Promise.all(firstPage.map((path) => club.ok('GET', path))),
    "a member's home": page(home, /fees/),
    "a new member's home": page(emptyHome, /Read and vote/),
    "a member's search": page(`${home}&search=cafe`, /café/),
    'a search for a common word': page('/organise/api/decisions?search=fee', /fees/),
    'a search for a rare word': page(`/organise/api/decisions?search=${70000 + votes}`, /fees/),
  }
}

export const decisions: Scenario = {
  name: 'decisions',
  about: 'both homes and a search, with 10,000 decisions in 1,000 votes and with a tenth of them',
  async play(stage) {
    const [small, large] = [await prepare(stage, sized(100, 2)), await prepare(stage, sized(1000, 3))]
    return await compareSizes(small, large, 'decisions')
  },
}
