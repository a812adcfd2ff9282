import { stat } from 'node:fs/promises'
import { join } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { dataFolder } from '../../test/support/data-folder.ts'
import { builtBundle } from '../../test/support/server.ts'
import { cpuSeconds, residentBytes, total } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { guestsOf, type Stage, targetOf } from '../stage.ts'
import { loggedStatements } from './long-vote.ts'

const attendees = sized(1000, 5)
const restMs = sized(65_000, 0)

/** Reads a figure after a rest, during which another build has its turn. */
async function afterRest<Figure>(
  stage: Stage,
  ms: number,
  read: () => Figure | Promise<Figure>,
): Promise<Figure> {
  const [figure] = await Promise.all([wait(ms).then(read), stage.passTurn()])
  return figure
}

export const atRest: Scenario = {
  name: 'at-rest',
  about:
    "a server rests beside pgeu's tables for 65 s, and again after 1,000 have joined; floor: its libraries alone",
  async play(stage) {
    const meeting = await stage.meeting(attendees)
    const floor = await stage.floor(stage.database, 'libraryFloor')
    // The first start makes the tables.
    await (await stage.plenum()).stop()
    const plenum = await stage.plenum()
    const idle = await afterRest(stage, restMs, () => residentBytes(plenum.pid))
    const bare = residentBytes(floor.pid)
    const crowd = stage.crowd(targetOf(plenum))
    await crowd.connect(guestsOf(meeting), { atOnce: attendees })
    const joined = await afterRest(stage, restMs, () => residentBytes(plenum.pid))
    const figures = {
      'MB of the bundle': (await stat(stage.program.bundle ?? builtBundle)).size / 1e6,
      'idle MB': idle / 2 ** 20,
      'idle MB, floor': bare / 2 ** 20,
      'idle, of the floor': idle / bare,
      'KiB for each member': (joined - idle) / attendees / 1024,
    }
    const { lost, repeated } = await crowd.report({ 0: await stage.expected(meeting.id, 0) })
    return {
      figures,
      goals: [{ name: 'idle, of the floor', value: idle / bare, atMost: 1.5 }],
      lost,
      repeated,
    }
  },
}

export const oneWaiting: Scenario = {
  name: 'one-waiting',
  about:
    "the CPU of the server and of its sessions in PostgreSQL, in a minute in which one member waits beside pgeu's tables",
  async play(stage) {
    const meeting = await stage.meeting(1)
    const plenum = await stage.plenum()
    const crowd = await stage.gather(plenum, meeting)
    // The garbage of the start is collected meanwhile.
    await afterRest(stage, restMs, () => null)
    const sessions = await stage.sql<{ pid: number }[]>`
      select pid from pg_stat_activity where datname = current_database() and application_name = 'plenum'`
    const read = () => ({
      server: cpuSeconds(plenum.pid),
      database: total(sessions.map(({ pid }) => cpuSeconds(pid))),
    })
    const before = read()
    const after = await afterRest(stage, sized(60_000, 100), read)
    const server = (after.server - before.server) * 1000
    const database = (after.database - before.database) * 1000
    const { lost, repeated } = await crowd.report({ 0: await stage.expected(meeting.id, 0) })
    return {
      figures: {
        'cpu ms, server': server,
        'cpu ms, PostgreSQL': database,
        'cpu ms, both': server + database,
      },
      goals: [],
      lost,
      repeated,
    }
  },
}

export const idleClub: Scenario = {
  name: 'idle-club',
  about: 'the statements of a server with -data, in a minute in which nobody asks it anything',
  async play(stage) {
    const folder = await dataFolder(stage, 'club', stage.program)
    await folder.start()
    await folder.query(async (sql) => {
      await sql`alter system set log_statement = 'all'`
      await sql`select pg_reload_conf()`
    })
    // The first daily backup is made meanwhile.
    await wait(sized(20_000, 0))
    const log = { logFile: join(folder.path, 'postgres', 'log') }
    const before = await loggedStatements(log)
    const after = await afterRest(stage, sized(60_000, 100), () => loggedStatements(log))
    return {
      figures: { statements: after - before },
      goals: [],
      lost: 0,
      repeated: 0,
    }
  },
}
