import { readFile } from 'node:fs/promises'
import { setTimeout as wait } from 'node:timers/promises'
import pLimit from 'p-limit'
import { freePort } from '../../demo/port.ts'
import { Association } from '../../test/support/association.ts'
import { connect } from '../../test/support/database.ts'
import { answersOf, election, LongVote, makeLongVote, motion } from '../../test/support/long-vote.ts'
import { type PlenumOptions, runPlenum } from '../../test/support/server.ts'
import { until } from '../../test/support/until.ts'
import { Meter } from '../assembly/meter.ts'
import { cpuSeconds, heldBytes, peakBytes } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { shortened, sized } from '../size.ts'
import { portOf, type Stage } from '../stage.ts'

const sizes = {
  small: sized(1000, 3),
  large: sized(10_000, 6),
  lastMinute: sized(1000, 3),
  unseen: sized(1000, 2),
}
const questions = [
  election('Council', ['Ann', 'Bo', 'Cy', 'Di'], 'limited', 2),
  ...Array.from({ length: sized(9, 1) }, (_, n) => motion(`Accept motion ${n + 1}?`)),
]
const choicesOf = (place: number): unknown[] =>
  questions.map((_, n) => (n === 0 ? [1, place % 2, 1 - (place % 2), 0] : (place + n) % 3))
const megabyte = 2 ** 20

type ServerOptions = Partial<Pick<PlenumOptions, 'database' | 'env' | 'flags' | 'origin' | 'runtimeFlags'>>

export async function start(stage: Stage, club: Association, options: ServerOptions = {}): Promise<void> {
  const { db, origin } = club
  const flags = ['-maxperaddress', '0']
  club.plenum = await stage.plenum({
    database: db.url,
    listen: new URL(origin).host,
    origin,
    flags,
    ...options,
  })
}

/** An association with a database and a server of its own. */
export async function openClub(stage: Stage, options: ServerOptions = {}): Promise<Association> {
  const port = await freePort()
  const [name, origin, url] = [`club_${port}`, `http://127.0.0.1:${port}`, new URL(stage.database)]
  url.pathname = `/${name}`
  await stage.sql.unsafe(`create database ${name}`)
  const sql = connect(url.href)
  const drop = async (): Promise<void> => {
    await sql.end()
    await stage.sql.unsafe(`drop database ${name} with (force)`)
  }
  stage.after(drop)
  const { stdout } = await runPlenum(['init', '-dburl', url.href, '-origin', origin], stage.program)
  const club = new Association({ name, url: url.href, sql, drop }, origin, stdout.trim())
  await start(stage, club, options)
  club.cookie = await club.signIn()
  return club
}

export async function importMembers(club: Association, members: readonly object[]): Promise<void> {
  const list = { members, answers: {}, keepsOthers: true }
  const { stamp } = await club.ok('POST', '/members/import', list)
  await club.ok('POST', '/members/import', { ...list, stamp })
}

type Opened = { vote: LongVote; members: number[] }

/** Adds members to the club until it has `size`, and opens a vote of them all. */
async function openVote(club: Association, members: number[], size: number): Promise<Opened> {
  const added = Array.from({ length: size - members.length }, (_, n) => ({
    row: n,
    name: `Åsa Lindström ${members.length + n}`,
    entitled: true,
  }))
  // The server stores them, because another build may have other tables.
  if (added.length > 0) await importMembers(club, added)
  const rows = await club.db.sql<{ id: number }[]>`select user_id id from membership_member order by 1`
  const all = rows.map(({ id }) => id)
  const vote = await makeLongVote(club, { chair: all[0] ?? 0, questions })
  vote.keys = await club.keys(vote.id)
  // Autovacuum would have done this in the days before.
  await club.db.sql`analyze`
  return { vote, members: all }
}

/** Ends the vote, and returns how many of the answers that were sent its minutes lack. */
async function finish({ vote, members }: Opened): Promise<number> {
  await vote.timeUp()
  await until('the minutes are signed', async () => (await vote.phase()) === 'over', 300_000)
  const [{ counted }] = await vote.club.db.sql<[{ counted: number }]>`
    select coalesce(sum(jsonb_array_length(poll -> 'votes')), 0)::int counted
    from plenum.minutes, jsonb_array_elements(facts::jsonb -> 'polls') poll where meeting_id = ${vote.id}`
  return members.length * questions.length - counted
}

type Held = { seconds: number; cpu: number; countSeconds: number; lost: number }

async function hold(stage: Stage, opened: Opened): Promise<Held> {
  const { vote, members } = opened
  const meter = await Meter.open(stage.sql, [vote.club.plenum.pid])
  await meter.measure('votes', () =>
    pLimit(20).map(members, (member, n) => vote.cast(member, ...choicesOf(n))),
  )
  const lost = await meter.measure('count', () => finish(opened))
  const [votes, count] = Array.from(meter.costs.values())
  if (!votes || !count) throw new Error('nothing was measured')
  return {
    seconds: votes.seconds + count.seconds,
    cpu: votes.cpu + count.cpu,
    countSeconds: count.seconds,
    lost,
  }
}

/** Ever more send as the end comes nearer, the last a second before it. */
async function lastMinute(opened: Opened): Promise<{ refused: number; slowestMs: number; lost: number }> {
  const { vote, members } = opened
  await vote.club.db
    .sql`update plenum.long_vote set until = now() + interval '1 minute' where meeting_id = ${vote.id}`
  const sent = await Promise.all(
    members.map(async (member, n) => {
      await wait(sized(59_000, 0) * Math.cbrt((n + 1) / members.length))
      const begun = performance.now()
      const { status } = await vote.as(member, 'answers', { answers: answersOf(choicesOf(n)) })
      return { status, ms: performance.now() - begun }
    }),
  )
  return {
    refused: sent.filter(({ status }) => status !== 200).length,
    slowestMs: Math.max(...sent.map(({ ms }) => ms)),
    lost: await finish(opened),
  }
}

async function restartLogging(stage: Stage, club: Association): Promise<void> {
  await club.plenum.stop()
  await start(stage, club, { env: { PGOPTIONS: '-c log_statement=all' } })
}

export const loggedStatements = async ({ logFile }: Pick<Stage, 'logFile'>): Promise<number> =>
  (await readFile(logFile, 'utf8')).match(/LOG: {2}(?:execute|statement)/g)?.length ?? 0

/** What a new server holds, and how many statements it sends in ten seconds, while nobody asks it anything. */
async function atRest(stage: Stage, club: Association): Promise<{ bytes: number; statements: number }> {
  await restartLogging(stage, club)
  await wait(shortened(3000))
  const before = await loggedStatements(stage)
  await wait(sized(10_000, 100))
  const statements = (await loggedStatements(stage)) - before
  return { statements, bytes: await heldBytes(club.plenum.pid) }
}

export const longVote: Scenario = {
  name: 'long-vote',
  about: '1,000 and 10,000 members answer 10 questions, up to signed minutes; 1,000 send in the last minute',
  async play(stage) {
    const club = await openClub(stage)
    // This comes first, and so pays for compiling the server's code.
    const rushed = await openVote(club, [], sizes.lastMinute)
    const rush = await lastMinute(rushed)
    const small = await hold(stage, await openVote(club, rushed.members, sizes.small))
    const large = await hold(stage, await openVote(club, rushed.members, sizes.large))
    return {
      figures: {
        '1,000: seconds': small.seconds,
        '1,000: seconds from the end to the minutes': small.countSeconds,
        '10,000: seconds': large.seconds,
        '10,000: seconds from the end to the minutes': large.countSeconds,
        '10,000: MB at most': peakBytes(club.plenum.pid) / megabyte,
        'ten times the members, times the CPU': large.cpu / small.cpu,
        'last minute: ms for the slowest answer': rush.slowestMs,
      },
      goals: [
        { name: 'ten times the members, times as long', value: large.seconds / small.seconds, atMost: 12 },
        { name: 'last minute: not confirmed', value: rush.refused, atMost: 0 },
      ],
      lost: rush.lost + small.lost + large.lost,
      repeated: 0,
    }
  },
}

/** The statements that a new server sends for each of these members' answers, with `begin` and `commit`. */
async function countStatements(stage: Stage, { vote, members }: Opened): Promise<number> {
  await restartLogging(stage, vote.club)
  const counts: number[] = []
  for (const [n, member] of members.entries()) {
    const before = await loggedStatements(stage)
    await vote.cast(member, ...choicesOf(n))
    counts.push((await loggedStatements(stage)) - before)
  }
  // The server's timers add some to a few of them.
  return Math.min(...counts)
}

export const answers: Scenario = {
  name: 'answers',
  about:
    '1,000 members send their answers to 10 questions, after 1,000 others; floor: it checks the key and commits one row',
  async play(stage) {
    const club = await openClub(stage)
    const { vote, members } = await openVote(club, [], 2 * sizes.small + sized(20, 1))
    const floor = await stage.floor(club.db.url, 'answerFloor')
    const floorClub = new Association(club.db, `http://127.0.0.1:${portOf(floor)}`, '')
    const floorVote = new LongVote(floorClub, vote.id, '')
    const cast = (to: LongVote, from: number, count: number): Promise<unknown> =>
      pLimit(20).map(members.slice(from, from + count), (member, n) => to.cast(member, ...choicesOf(n)))
    for (const to of [vote, floorVote]) await cast(to, 0, sizes.small)
    // Autovacuum does this within a minute, and so ends the plans that were made for empty tables.
    await club.db.sql`analyze`
    const meter = await Meter.open(stage.sql, [club.plenum.pid, floor.pid])
    const turn = sized(100, sizes.small)
    let serverSeconds = 0
    for (let from = sizes.small; from < 2 * sizes.small; from += turn) {
      await stage.passTurn()
      const before = cpuSeconds(club.plenum.pid)
      await meter.measure('plenum', () => cast(vote, from, turn))
      serverSeconds += cpuSeconds(club.plenum.pid) - before
      await meter.measure('floor', () => cast(floorVote, from, turn))
    }
    const statements = await countStatements(stage, { vote, members: members.slice(2 * sizes.small) })
    const [{ stored }] = await club.db.sql<
      [{ stored: number }]
    >`select count(*)::int stored from plenum.written_vote`
    const msOf = (side: string): number => ((meter.costs.get(side)?.cpu ?? NaN) * 1000) / sizes.small
    return {
      figures: {
        'cpu ms a member, with PostgreSQL': msOf('plenum'),
        'cpu ms a member, the server alone': (serverSeconds * 1000) / sizes.small,
        'cpu ms a member, floor with PostgreSQL': msOf('floor'),
        'statements a member': statements,
      },
      goals: [{ name: "cpu, of the floor's", value: msOf('plenum') / msOf('floor'), atMost: 3 }],
      lost: members.length * questions.length - stored,
      repeated: 0,
    }
  },
}

export const unseenVotes: Scenario = {
  name: 'unseen-votes',
  about: '1,000 long votes of five members are open, and nobody looks at them; beside one such vote',
  async play(stage) {
    const club = await openClub(stage)
    const { members } = await openVote(club, [], 5)
    const one = await atRest(stage, club)
    await club.plenum.stop()
    await start(stage, club)
    for (let n = 1; n < sizes.unseen; n++) await makeLongVote(club, { chair: members[0] ?? 0 })
    const all = await atRest(stage, club)
    return {
      figures: {
        'MB more': (all.bytes - one.bytes) / megabyte,
        'statements in ten seconds, with one vote': one.statements,
      },
      goals: [
        {
          name: 'further statements for each vote',
          value: (all.statements - one.statements) / sizes.unseen,
          atMost: 0.01,
        },
      ],
      lost: 0,
      repeated: 0,
    }
  },
}
