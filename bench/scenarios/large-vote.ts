import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import pLimit from 'p-limit'
import type { Association } from '../../test/support/association.ts'
import { election, type LongVote, makeLongVote, motion } from '../../test/support/long-vote.ts'
import { openMailServer, trustingMail } from '../../test/support/mail-server.ts'
import { moveTime } from '../../test/support/move-time.ts'
import { runPlenum } from '../../test/support/server.ts'
import { until } from '../../test/support/until.ts'
import { type Disturbance, gatherBystanders } from '../assembly/bystanders.ts'
import { type Cost, Meter } from '../assembly/meter.ts'
import { newLoopProbe } from '../loop-probe.ts'
import { cpuSeconds, peakBytes, total } from '../process.ts'
import type { Goal, Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import type { Stage } from '../stage.ts'
import { importMembers, openClub, start } from './long-vote.ts'

const bystanders = sized(10, 2)
/** So many answer by the route. Their answers are copied for the others; `answers` measures that route. */
const senders = sized(100, 2)
const questions = [
  election('Council', ['Ann', 'Bo', 'Cy', 'Di'], 'limited', 2),
  motion('Accept the accounts?'),
  motion('Buy a boat?'),
]
/** Mails go out during all steps, but most still wait at the end. */
const mailsPerHour = sized(3600, 360_000)
const quietMs = sized(15_000, 0)
const patienceMs = 600_000

type StepCost = Omit<Cost, 'bytes'> &
  Disturbance & { name: string; turnMs: number; statementMs: number; megabytes: number }
/** `quiet` is how the bystanders fare before the vote. */
type VoteCost = { steps: StepCost[]; quiet: Disturbance; uncounted: number }
type MeasureStep = <Result>(name: string, work: () => Promise<Result>) => Promise<Result>

/** Adds the members with the numbers `from` to `to`, and returns the ids of all. */
async function addMembers(club: Association, from: number, to: number): Promise<number[]> {
  const added = Array.from({ length: to - from }, (_, row) => ({
    row,
    name: `Åsa Lindström ${from + row}`,
    email: `member${from + row}@example.org`,
    entitled: true,
  }))
  await importMembers(club, added)
  const rows = await club.db.sql<{ id: number }[]>`select user_id id from membership_member order by 1`
  return rows.map(({ id }) => id)
}

/** It parses nothing, because that would delay the bystanders. */
async function download({ origin, cookie }: Association, path: string): Promise<Blob> {
  const response = await fetch(origin + path, { headers: { origin, cookie } })
  if (!response.ok) throw new Error(`${path} had the status ${response.status}`)
  return await response.blob()
}

const loadPage = (club: Association, paths: string[]): Promise<Blob[]> =>
  Promise.all(paths.map((path) => download(club, `/organise/api${path}`)))

/** Makes the requests of the organiser's first page. */
const loadOverview = (club: Association): Promise<Blob[]> =>
  loadPage(club, ['/association', '/needs', '/under-way', '/decisions?language=en&limit=5'])

/** Makes the requests of the vote's page, of its invitations and of the activity log. */
async function loadOrganisersPages({ club, id, officers }: LongVote): Promise<void> {
  await loadPage(club, [`/meetings/${id}`, `/meetings/${id}/invitations`])
  await loadPage(club, ['/activity?language=en'])
  await download(club, `${officers}/vote.desk`)
}

/** A member keeps loading their ballot meanwhile. */
async function awaitPhase(vote: LongVote, phase: string, member: number): Promise<void> {
  const isReached = async (): Promise<boolean> => {
    await wait(sized(500, 0))
    await download(vote.club, `${await vote.pathOf(member)}/vote.json`)
    return (await vote.phase()) === phase
  }
  await until(`the vote is ${phase}`, isReached, patienceMs)
}

async function copyAnswers({ club, id }: LongVote, sent: number[]): Promise<void> {
  await club.db.sql`
    insert into plenum.written_vote (meeting_id, member_id, item_id, choice, cast_at)
    select r.meeting_id, r.member_id, item_id, choice, cast_at from plenum.roll r
      join plenum.written_vote w on w.meeting_id = r.meeting_id and w.member_id = (${sent}::int[])[1 + r.member_id % ${sent.length}]
    where r.meeting_id = ${id} on conflict do nothing`
}

/** Returns the file of the minutes. Nothing analyzes the tables but autovacuum, in its own time. */
async function holdVote(stage: Stage, club: Association, size: number, step: MeasureStep): Promise<Blob> {
  const members = await step('import', () => addMembers(club, bystanders, size))
  // A query that scans would find the first members at once.
  const sending = members.slice(-senders)
  const [chair = 0, member = 0] = sending
  const mails = await openMailServer(stage)
  const sendAt = (perHour: number): Promise<unknown> =>
    club.ok('PUT', '/mail', { ...mails.settings, perHour })
  await sendAt(mailsPerHour)
  const vote = await step('planning', () => makeLongVote(club, { chair, questions, phase: 'waiting' }))
  vote.keys = await club.keys(vote.id)
  await step('invitations', async () => {
    const invitations = `/meetings/${vote.id}/invitations`
    const { queued } = await club.ok('POST', `${invitations}/mails`, { whom: 'toInvite', insists: true })
    if (queued !== size) throw new Error(`${queued} of ${size} invitations were queued`)
    await download(club, `/organise/api${invitations}/links.csv`)
  })
  await step('100 mails and visits', async () => {
    await sendAt(mails.settings.perHour)
    await mails.has(sized(mails.received.length + 100, 2))
    await sendAt(mailsPerHour)
    for (const visitor of sending) {
      await download(club, `/join/${vote.id}/${vote.keys.get(visitor)}`)
      await download(club, `${await vote.pathOf(visitor)}/vote.json`)
    }
  })
  await step('opening', async () => {
    await moveTime(
      club.db.sql,
      vote.id,
    )`update membership_meeting set dateandtime = now() where id = ${vote.id}`
    await awaitPhase(vote, 'open', member)
  })
  await step('answers', () =>
    pLimit(4).map(sending, async (sender, n) => {
      await download(club, `${await vote.pathOf(sender)}/vote.json`)
      await vote.cast(sender, [1, n % 2, 1 - (n % 2), 0], n % 3, 0)
    }),
  )
  await copyAnswers(vote, sending)
  await step('overview', () => loadOverview(club))
  await step("organiser's pages", () => loadOrganisersPages(vote))
  await step('count', async () => {
    await vote.timeUp()
    await awaitPhase(vote, 'over', member)
  })
  return await step('reading the result', async () => {
    await loadOverview(club)
    await loadOrganisersPages(vote)
    await download(club, `${await vote.pathOf(member)}/minutes`)
    return await download(club, `${vote.officers}/minutes.json`)
  })
}

/** Runs `plenum verify`, and returns the number of votes in the minutes. */
async function verifyMinutes(stage: Stage, text: string): Promise<number> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-minutes-'))
  stage.after(() => rm(folder, { recursive: true }))
  const path = join(folder, 'minutes.json')
  await writeFile(path, text)
  const { code, stdout, stderr } = await runPlenum(['verify', path], {
    ...stage.program,
    seconds: patienceMs / 1000,
  })
  if (code !== 0) throw new Error(`the minutes do not verify: ${stdout}${stderr}`)
  const { facts } = JSON.parse(text) as { facts: { polls: { votes: unknown[] }[] } }
  return total(facts.polls.map(({ votes }) => votes.length))
}

async function measureVote(stage: Stage, size: number): Promise<VoteCost> {
  const { ask, env, runtimeFlags } = newLoopProbe()
  const PGOPTIONS = '-c log_min_duration_statement=100 -c log_parameter_max_length=0'
  const club = await openClub(stage, { runtimeFlags, env: { ...env, ...trustingMail, PGOPTIONS } })
  const watchBystanders = await gatherBystanders(stage, club, await addMembers(club, 0, bystanders))
  const meter = await Meter.open(stage.sql, [club.plenum.pid])
  // The first lines find the server cold, and would flatter the ratio.
  await watchBystanders(wait(quietMs / 5))
  const quiet = await watchBystanders(wait(quietMs))
  const steps: StepCost[] = []
  const file = await holdVote(stage, club, size, async (name, work) => {
    const logged = (await readFile(stage.logFile, 'utf8')).length
    await ask()
    const working = meter.measure(name, work)
    const disturbance = await watchBystanders(working)
    const durations = (await readFile(stage.logFile, 'utf8')).slice(logged).match(/(?<=duration: )\d+/g) ?? []
    steps.push({
      name,
      ...(meter.costs.get(name) ?? { seconds: NaN, cpu: NaN }),
      ...disturbance,
      turnMs: (await ask()).maxTurnMs,
      statementMs: Math.max(0, ...durations.map(Number)),
      megabytes: peakBytes(club.plenum.pid) / 2 ** 20,
    })
    return await working
  })
  await stage.clear()
  const counted = await verifyMinutes(stage, await file.text())
  return { steps, quiet, uncounted: size * questions.length - counted }
}

const figuresOf = (step: StepCost): [string, number][] => [
  [`${step.name}: seconds`, step.seconds],
  [`${step.name}: s of CPU, with PostgreSQL`, step.cpu],
  [`${step.name}: ms of CPU in the longest turn`, step.turnMs],
  [`${step.name}: ms of the longest statement`, step.statementMs],
  [`${step.name}: the meeting's p99 ms`, step.p99],
  [`${step.name}: ms for another vote's ballot, at most`, step.slowestMs],
  [`${step.name}: MB at most so far`, step.megabytes],
]

const costOf = ({ steps }: VoteCost, step: string, cost: 'p99' | 'seconds'): number =>
  steps.find(({ name }) => name === step)?.[cost] ?? NaN

export const largeVotePeak: Scenario = {
  name: 'large-vote-peak',
  about: 'the memory for the vote of large-vote alone, on a server that has started after the import',
  async play(stage) {
    const size = sized(100_000, 6)
    const options = { env: trustingMail }
    const club = await openClub(stage, options)
    await addMembers(club, 0, bystanders)
    const figures: Record<string, number> = {}
    const file = await holdVote(stage, club, size, async (name, work) => {
      const result = await work()
      figures[`${name}: MB at most so far`] = peakBytes(club.plenum.pid) / 2 ** 20
      if (name === 'import') {
        await club.plenum.stop()
        // Memory can be measured on a busy machine too, where a statement takes longer than it usually may.
        const database = new URL(club.db.url)
        database.searchParams.set('statement_timeout', String(patienceMs))
        await start(stage, club, { ...options, database: database.href })
      }
      return result
    })
    figures["s of the server's CPU"] = cpuSeconds(club.plenum.pid)
    await stage.clear()
    const lost = size * questions.length - (await verifyMinutes(stage, await file.text()))
    return { figures, goals: [], lost, repeated: 0 }
  },
}

export const largeVote: Scenario = {
  name: 'large-vote',
  about:
    'an open vote of 100,000 on three questions, from the import to verified minutes, beside a meeting; on Node',
  async play(stage) {
    const small = await measureVote(stage, sized(10_000, 3))
    const large = await measureVote(stage, sized(100_000, 6))
    const growthOf = (cost: 'seconds' | 'cpu'): number =>
      total(large.steps.map((step) => step[cost])) / total(small.steps.map((step) => step[cost]))
    const steps = [...small.steps, ...large.steps, small.quiet, large.quiet]
    const worstP99 = Math.max(...large.steps.filter(({ name }) => name !== 'import').map(({ p99 }) => p99))
    const goals: Goal[] = [
      {
        name: "the meeting's p99 in the count, times that without the vote",
        value: costOf(large, 'count', 'p99') / large.quiet.p99,
        atMost: 3,
      },
      { name: 'the same in the worst step after the import', value: worstP99 / large.quiet.p99, atMost: 3 },
      {
        name: 'ten times the members, the overview times as long',
        value: costOf(large, 'overview', 'seconds') / costOf(small, 'overview', 'seconds'),
        atMost: 3,
      },
      { name: 'ten times the members, times as long', value: growthOf('seconds'), atMost: 12 },
      { name: 'ten times the members, times the CPU', value: growthOf('cpu'), atMost: 12 },
    ]
    return {
      figures: {
        ...Object.fromEntries(large.steps.flatMap(figuresOf)),
        "without the vote: the meeting's p99 ms": large.quiet.p99,
        'in all: MB at most': Math.max(...large.steps.map(({ megabytes }) => megabytes)),
        'in all: s of CPU, with PostgreSQL': total(large.steps.map(({ cpu }) => cpu)),
        // A run against another build prints only figures.
        ...Object.fromEntries(goals.map(({ name, value }) => [name, value])),
      },
      goals,
      lost: small.uncounted + large.uncounted + total(steps.map(({ lost }) => lost)),
      repeated: total(steps.map(({ repeated }) => repeated)),
    }
  },
}
