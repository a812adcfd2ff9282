import { setTimeout as wait } from 'node:timers/promises'
import { makeBallot } from '../../src/belenios/make-ballot.ts'
import { loadSodiumCurve } from '../../src/belenios/sodium.ts'
import { asDriver } from '../../src/db/driver.ts'
import { usualTerms } from '../../src/meeting/long/data.ts'
import { createAssociation, createMeeting } from '../../test/support/database.ts'
import type { Plenum } from '../../test/support/server.ts'
import { secretRules } from '../../test/support/secret-vote.ts'
import { makeLongVote } from '../../test/support/long-vote.ts'
import { moveTime } from '../../test/support/move-time.ts'
import { Meter } from '../assembly/meter.ts'
import { cpuSeconds, median, peakBytes } from '../process.ts'
import type { Outcome, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { guestsOf, type Stage, targetOf } from '../stage.ts'
import { importMembers, openClub } from './long-vote.ts'
import { type Round, talk } from './talk.ts'

const people = 20
const voters = sized(1000, 6)
const seconds = sized(60, 1)
const rounds = sized(6, 1)
const given = { speakers: people, perSecond: 20, seconds: seconds / rounds, length: 60 }

export const election: Scenario = {
  name: 'election',
  about: `${people} talk, meanwhile ${voters} encrypted ballots of a long vote arrive in ${seconds} s`,
  play,
}

/** Opens a secret vote on one motion, and returns each member's address below which its routes are. */
async function openElection(stage: Stage, plenum: Plenum, count: number): Promise<string[]> {
  const members = await createAssociation(stage.sql, count)
  const { id, keys } = await createMeeting(stage.sql, { members, admins: members.slice(0, 1) })
  await stage.sql`
    with chosen as (update membership_meeting set allmembers = false where id = ${id}),
      listed as (
        insert into membership_meeting_members (meeting_id, member_id)
        select meeting_id, member_id from membership_membermeetingkey where meeting_id = ${id} returning member_id),
      paid as (update membership_member set paiduntil = '2999-12-31' from listed where user_id = member_id),
      ruled as (
        insert into plenum.assembly (meeting_id, rules, changed_by) values (${id}, ${asDriver(stage.sql).json(secretRules)}, 0)),
      detailed as (insert into plenum.details (meeting_id) values (${id}))
    insert into plenum.long_vote (meeting_id, until) values (${id}, now() + interval '1 day')`
  const addresses = members.map((member) => plenum.url(`/meeting/${id}/${keys.get(member.id)}/vote`))
  await ask(`${addresses[0]}.plan`, {
    ...{
      text: '',
      terms: { ...usualTerms, names: 'secret' },
      nominationsUntil: null,
      keys: { holders: 'server' },
    },
    questions: [{ item: null, text: '', draft: { kind: 'motion', question: 'Buy a boat?' } }],
  })
  await ask(`${addresses[0]}.release`, {})
  return addresses
}

export async function ask<Answer>(url: string, body?: object): Promise<Answer> {
  const response = await fetch(url, body && { method: 'POST', body: JSON.stringify(body) })
  if (!response.ok) throw new Error(`${response.status}: ${await response.text()}`)
  return (await response.json()) as Answer
}

type Retries = { busy: number; broken: number }

/** Like the member's page, this sends a ballot again if the server is busy or the connection breaks. */
async function cast(address: string, ballot: string, retries: Retries): Promise<void> {
  for (let tries = 1; ; tries++) {
    try {
      await ask(`${address}.ballot`, { ballot })
      return
    } catch (error) {
      const isBroken = error instanceof TypeError
      if (tries === 100 || !(isBroken || String(error).includes('electionBusy'))) throw error
      retries[isBroken ? 'broken' : 'busy']++
    }
    await wait(2000)
  }
}

/** Ballots are made first, since that takes as much of this machine as checking them does. */
export async function ballotsFor(
  addresses: readonly string[],
): Promise<{ address: string; ballot: string }[]> {
  const group = await loadSodiumCurve()
  const ballots = []
  for (const address of addresses) {
    const { secret } = await ask<{ secret: { election: string; credential: string } }>(`${address}.json`)
    const { ballot } = await makeBallot({ ...secret, choices: [[1, 0, 0]] }, undefined, group)
    ballots.push({ address, ballot })
  }
  return ballots
}

const [warming, measured] = [sized(40, 1), sized(100, 2)]

export const electionCpu: Scenario = {
  name: 'election-cpu',
  about: `the whole server's CPU for each of ${measured} encrypted ballots, after ${warming} others; compare it with --against`,
  async play(stage) {
    const plenum = await stage.plenum()
    const addresses = await openElection(stage, plenum, warming + measured)
    let before = 0
    for (const [n, { address, ballot }] of (await ballotsFor(addresses)).entries()) {
      if (n === warming) before = cpuSeconds(plenum.pid)
      await ask(`${address}.ballot`, { ballot })
    }
    const figures = { 'CPU ms for a ballot': ((cpuSeconds(plenum.pid) - before) * 1000) / measured }
    const { codes } = await ask<{ codes: string[] }>(`${addresses[0]}.codes`)
    return { figures, goals: [], lost: addresses.length - codes.length, repeated: 0 }
  },
}

export const electionWhole = (name: string, size: number): Scenario => ({
  name,
  about: `${size} members fetch and cast an encrypted ballot, one after the other, and the vote is counted`,
  async play(stage) {
    const members = sized(size, 6)
    // Only an association's own database has the clock that ends a vote.
    const club = await openClub(stage)
    await importMembers(
      club,
      Array.from({ length: members }, (_, row) => ({ row, name: `Member ${row}`, entitled: true })),
    )
    const [{ id: chair }] = (await club.ok('GET', '/members')).members
    const vote = await makeLongVote(club, {
      chair,
      terms: { names: 'secret' },
      plan: { keys: { holders: 'server' } },
    })
    const addresses = Array.from(
      (await club.keys(vote.id)).values(),
      (key) => `${club.origin}/meeting/${vote.id}/${key}/vote`,
    )
    const meter = await Meter.open(stage.sql, [club.plenum.pid])
    await meter.measure('ballots', async () => {
      for (const { address, ballot } of await ballotsFor(addresses))
        await ask(`${address}.ballot`, { ballot })
    })
    const { codes } = await ask<{ codes: string[] }>(`${addresses[0]}.codes`)
    // As in a real vote, the server knows of the end before it comes.
    await moveTime(club.db.sql, vote.id)`
      update plenum.long_vote set until = now() + make_interval(secs => ${sized(3, 0)}) where meeting_id = ${vote.id}`
    await club.db.sql`select pg_sleep_until(until) from plenum.long_vote where meeting_id = ${vote.id}`
    await meter.measure('count', () => vote.reaches('over'))
    await vote.minutes('minutes')
    const [ballots, count] = Array.from(meter.costs.values())
    if (!ballots || !count) throw new Error('nothing was measured')
    const figures = {
      'CPU ms for a ballot, with PostgreSQL': (ballots.cpu * 1000) / members,
      's from the end to signed minutes': count.seconds,
      's of CPU for that': count.cpu,
      'MB at most': peakBytes(club.plenum.pid) / 2 ** 20,
    }
    return { figures, goals: [], lost: members - codes.length, repeated: 0 }
  },
})

async function play(stage: Stage): Promise<Outcome> {
  const plenum = await stage.plenum()
  const addresses = await openElection(stage, plenum, voters)
  const ballots = await ballotsFor(addresses)
  const meeting = await stage.meeting(people)
  const crowd = stage.crowd(targetOf(plenum))
  await crowd.connect(guestsOf(meeting))
  const talks = async (): Promise<Round[]> => {
    const all: Round[] = []
    while (all.length < rounds) {
      const from = await stage.lastId(meeting.id)
      const expected = (said: number) => stage.expected(meeting.id, from, said)
      all.push(await talk(stage, { pid: plenum.pid, crowd, expected, from }, given))
    }
    return all
  }
  const quiet = await talks()
  const before = cpuSeconds(plenum.pid)
  const retries = { busy: 0, broken: 0 }
  const confirmed = Promise.all(
    ballots.map(async ({ address, ballot }, n) => {
      await wait((n * seconds * 1000) / voters)
      const sent = performance.now()
      await cast(address, ballot, retries)
      return performance.now() - sent
    }),
  )
  const [busy, times] = await Promise.all([talks(), confirmed])
  const cpu = cpuSeconds(plenum.pid) - before
  const { codes } = await ask<{ codes: string[] }>(`${addresses[0]}.codes`)
  const p99 = (list: readonly Round[]): number => median(list.map((one) => one.p99))
  return {
    figures: {
      'p99 ms, without': p99(quiet),
      'p99 ms': p99(busy),
      'ms to confirm a ballot, median': median(times),
      'ms to confirm a ballot, at most': Math.max(...times),
      'sent again, as the server was busy': retries.busy,
      'sent again, as the connection broke': retries.broken,
      'CPU ms for a ballot, with the talk': (cpu * 1000) / voters,
    },
    goals: [{ name: 'p99, of that without', value: p99(busy) / p99(quiet), atMost: 2 }],
    lost: [...quiet, ...busy].reduce((sum, { lost }) => sum + lost, voters - codes.length),
    repeated: [...quiet, ...busy].reduce((sum, { repeated }) => sum + repeated, 0),
  }
}
