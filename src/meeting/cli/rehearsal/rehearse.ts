import { mkdtemp, rm } from 'node:fs/promises'
import { setPriority, tmpdir } from 'node:os'
import { join } from 'node:path'
import type { Sql } from 'postgres'
import { codeOf, describeError } from '../../../db/pool.ts'
import { SetupError } from '../../../db/schema.ts'
import { printable } from '../../../edge/text/printable.ts'
import type { Stage } from '../../../hub/door.ts'
import { ensureMeeting, type Person } from './association.ts'
import { playEvening } from './evening.ts'
import { Fault } from './fault.ts'
import { Figures } from './figures.ts'
import { explainRefusal, type Front, Refused, seeCertificate, webFront } from './front.ts'
import { OwnServer } from './own-server.ts'
import { Report } from './report.ts'
import {
  checkConnections,
  notRemoved,
  openMeetings,
  openScratch,
  removeStale,
  type Scratch,
  withSite,
} from './scratch.ts'

export type RehearsalOptions = Readonly<{
  members: number
  minutes: number
  /** The web server's address, or null to bypass it. */
  through: URL | null
  socket: string
  database: string | null
  anyway: boolean
  json: boolean
}>

/** The machine's real services take priority. */
const lowPriority = 10
/** The rehearsal's own connections: one to its database and one to the site's. */
const ownConnections = 2
const maxClockOffsetMs = 2000

/** Runs a rehearsal, reports on it, and resolves to whether it passed. It always cleans up before it returns. */
export async function rehearse(stage: Stage, asked: RehearsalOptions): Promise<boolean> {
  const report = new Report(stage, asked.json)
  const figures = new Figures()
  let isPlayed = false
  try {
    setPriority(lowPriority)
  } catch {
    // Without permission to lower the priority, run at the normal one.
  }
  try {
    await withSite(stage.database, (site) => lookAround(site, stage, asked, report))
    const web = asked.through && (await lookAtWebServer(asked.through, asked.socket, report))
    await onScratch(stage, asked, report, async (scratch, server) => {
      isPlayed = true
      await play({ stage, asked, report, figures, web }, scratch, server)
    })
  } catch (error) {
    report.add('end', wordsOf(error, stage.signal), false)
  }
  report.finish(isPlayed ? figures : null)
  return report.ok
}

function wordsOf(error: unknown, signal: AbortSignal): string {
  if (signal.aborted) return 'the rehearsal was ended before its time'
  if (error instanceof Fault || error instanceof SetupError) return error.message
  return describeError(error)
}

/** Checks that a rehearsal may run now, and that there is capacity for it. */
async function lookAround(
  site: Sql,
  { connections }: Stage,
  { anyway }: RehearsalOptions,
  report: Report,
): Promise<void> {
  const stale = await removeStale(site)
  if (stale.length > 0) report.add('stale', `removed what an earlier rehearsal had left: ${stale.join(', ')}`)
  const open = anyway ? [] : await openMeetings(site)
  if (open.length > 0)
    throw new Fault(
      `a meeting is open: ${open.map(printable).join(', ')}; rehearse when it is over, or with -anyway`,
    )
  await checkConnections(site, connections + ownConnections)
  const asked = Date.now()
  const [row] = await site<{ now: number; version: string }[]>`
    select extract(epoch from clock_timestamp())::float8 * 1000 as now, current_setting('server_version') as version`
  const offset = Math.round((row?.now ?? asked) - (asked + Date.now()) / 2)
  report.place.clockOffsetMs = offset
  report.place.postgresql = row?.version ?? ''
  if (Math.abs(offset) > maxClockOffsetMs)
    report.add(
      'clock',
      `the database's clock is ${offset} ms from this machine's: have both set by NTP`,
      false,
    )
}

/** Creates a database and a server for `work`, and always removes both. */
async function onScratch(
  stage: Stage,
  { through, socket, database }: RehearsalOptions,
  report: Report,
  work: (scratch: Scratch, server: OwnServer) => Promise<void>,
): Promise<void> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-'))
  let scratch: Scratch | null = null
  let server: OwnServer | null = null
  try {
    scratch = await openScratch(stage.database, database)
    stage.signal.throwIfAborted()
    server = new OwnServer(stage, {
      socket: through ? socket : join(folder, 'socket'),
      admin: join(folder, 'admin'),
      database: scratch.name,
    })
    await work(scratch, server)
  } finally {
    await server?.remove()
    await rm(folder, { recursive: true, force: true })
    await scratch?.remove().catch((error: unknown) => {
      if (scratch) report.add('left', notRemoved(scratch, error), false)
    })
  }
}

type Given = { stage: Stage; asked: RehearsalOptions; report: Report; figures: Figures; web: Front | null }

async function play(
  { stage, asked, report, figures, web }: Given,
  scratch: Scratch,
  server: OwnServer,
): Promise<void> {
  const { signal } = stage
  const { members, minutes, through, socket } = asked
  const people = Array.from({ length: members }, (_, index) => inventPerson(index))
  const meeting = await ensureMeeting(scratch.sql, { name: 'Rehearsal', people })
  await server.start()
  report.add('server', `a server of its own runs, on the database ${scratch.name}`)
  const attendeeDeps = {
    meeting: meeting.id,
    front: web ?? server.direct,
    figures,
    isServed: () => server.isReady,
    signal,
  }
  const evening = playEvening({
    ...{ meeting, attendeeDeps, server },
    sql: scratch.sql,
    ms: minutes * 60_000,
    explain: (refused) => (through ? explainRefusal(refused, through, socket) : refused.message),
    done: (step, text) => report.add(step, text),
  })
  const ended = new Promise<never>((_, reject) =>
    signal.addEventListener('abort', () => reject(new Error('ended')), { once: true }),
  )
  await Promise.race([evening, ended]).finally(() => (report.place.memoryBytes = server.residentBytes))
  if (figures.refusals !== '')
    throw new Fault(
      `the web server refused members who came back together (${figures.refusals}): raise limit_req (its burst) and limit_conn there`,
    )
}

const inventPerson = (index: number): Person => ({
  username: `rehearsal-${index}`,
  name: `Member ${index + 1}`,
  country: 'EU',
  isChair: index === 0,
  proxyName: null,
})

/** Checks the certificate and the proxy route before anything is created. */
async function lookAtWebServer(site: URL, socket: string, report: Report): Promise<Front> {
  const { days, fault, isUsable } = await seeCertificate(site)
  report.place.certificateDays = days
  if (fault !== null && !isUsable) throw new Fault(fault)
  if (fault !== null) report.add('certificate', fault, false)
  const front = webFront(site)
  try {
    const { status, headers, body } = await front.ask('/')
    report.place.webServer = String(headers.server ?? 'a web server without a name')
    // Nothing is listening behind the web server yet.
    if (status >= 300 && status < 500) throw new Refused(status, body)
  } catch (error) {
    const refused =
      error instanceof Refused ? error : new Refused(null, codeOf(error) ?? describeError(error))
    throw new Fault(explainRefusal(refused, site, socket), { cause: error })
  }
  return front
}
