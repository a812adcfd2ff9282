import { execFile, spawn } from 'node:child_process'
import type { ChildProcess } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { once } from 'node:events'
import { closeSync, openSync, renameSync, writeFileSync } from 'node:fs'
import { mkdir, readFile } from 'node:fs/promises'
import { get } from 'node:http'
import { join, relative, resolve } from 'node:path'
import { setTimeout as wait } from 'node:timers/promises'
import { fileURLToPath } from 'node:url'
import { parseArgs, promisify } from 'node:util'
import pLimit from 'p-limit'
import { ensureSample, type Sample, type SampleMeeting } from './association.ts'
import { tellBus } from './bus.ts'
import { ensureChat } from './chat.ts'
import { openEntrance, phonePath } from './entrance.ts'
import { serveExamples } from './examples.ts'
import { followUp } from './follow-up.ts'
import { inLanguage, type Say, translateSample } from './language.ts'
import { freeSeatPath, homeFile, lanAddress, printedLinks } from './links.ts'
import { ensurePast } from './past.ts'
import { ensurePastMeeting } from './past-meeting.ts'
import { people } from './people.ts'
import { freePort } from './port.ts'
import { preparePresence } from './presence.ts'
import { adoptFormerDatabase, fetchFormerData } from './former-data.ts'
import { seatMembers } from './members.ts'
import { localOptions } from '../src/db/local/address.ts'
import { programFolders } from '../src/db/local/binaries.ts'
import { LocalPostgres } from '../src/db/local/local-postgres.ts'
import { openPool } from '../src/db/pool.ts'
import type { ServerEntry } from '../src/edge/log/events.ts'
import { tether } from '../src/edge/process/tether.ts'
import { readSettings } from '../src/association/settings.ts'
import { type Language, languageOf } from '../src/texts/languages.ts'

const usage = `usage: npm start -- [--lan] [--deno] [--watch] [--folder FOLDER]
  --lan            phones and other devices of your network reach it too
  --deno           the server runs on Deno
  --watch          build and restart whenever the source changes, as npm run dev does
  --folder FOLDER  where everything is kept (.demo)`
const { lan: isOpen, deno: isOnDeno, watch: isWatching, folder } = options()
const bundle = fileURLToPath(
  new URL(isWatching ? '../dist/plenum-dev.js' : '../dist/plenum.js', import.meta.url),
)
const deno = fileURLToPath(new URL('../node_modules/.bin/deno', import.meta.url))
const logFile = join(folder, 'plenum.log')
const home = join(folder, 'links')
// An in-process bus that everybody can read. Publishing needs the key.
const topicFlags = ['-topic', 'local:', '-topic-public', '#', '-topic-publish', '#']
const busKey = randomBytes(32).toString('base64url')
const env = { ...process.env, PLENUM_DBURL: '' }
const telling = new AbortController()

let database: LocalPostgres | undefined
let server: ChildProcess | undefined
let isStopping = false

// Signals are handled from the start, so that no data folder is left half created.
for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP'] as const)
  process.on(signal, () => {
    if (isStopping) return
    console.log('\nStopping …')
    void stop(0)
  })

try {
  await start()
} catch (error) {
  if (!isStopping) {
    console.error(error instanceof Error ? error.message : String(error))
    await stop(1)
  }
}

function options(): { lan: boolean; deno: boolean; watch: boolean; folder: string } {
  const ours = fileURLToPath(new URL('../.demo', import.meta.url))
  try {
    const options = {
      lan: { type: 'boolean', default: false },
      deno: { type: 'boolean', default: false },
      watch: { type: 'boolean', default: false },
      folder: { type: 'string', default: ours },
    } as const
    return parseArgs({ options }).values
  } catch (error) {
    console.error(`${error instanceof Error ? error.message : String(error)}\n${usage}`)
    process.exit(2)
  }
}

async function start(): Promise<void> {
  const host = isOpen ? lanAddress() : '127.0.0.1'
  if (host === null)
    throw new Error('--lan: this machine is in no network that another device could reach it by')
  const builds = isWatching ? (await import('../build/watch.js')).watchBuilds(bundle) : null
  await builds?.next()
  await mkdir(folder, { recursive: true, mode: 0o700 })
  const cluster = resolve(folder, 'postgres')
  await fetchFormerData(cluster)
  const machine = { folders: await programFolders(process.env['PATH'] ?? ''), program: bundle }
  const log = (entry: ServerEntry): void => {
    if (entry.event === 'postgresFromNpm') console.error(`Note: ${entry.reason}.`)
  }
  // A second demo is refused here, before it writes over the files of the first.
  const alone = await LocalPostgres.open(cluster, { machine, log, alone: true })
  database = await LocalPostgres.open(cluster, { machine, log, alone: false })
  await alone.close()
  const sql = openPool(localOptions(cluster), { max: 1, timezone: null })
  await adoptFormerDatabase(sql, () =>
    promisify(execFile)(process.execPath, [bundle, 'migrate', '-data', folder], { env }),
  )

  const serverPort = await freePort(8199)
  const address = `http://${host}:${serverPort}`
  const presence = await preparePresence(folder, address, () => writeHome())
  const examples = await serveExamples({ host, server: address, signal: telling.signal })
  const serve = async (): Promise<void> => {
    if (isStopping) return
    server = launchServer(host, serverPort, examples, presence.flags)
    await untilReady(server)
    server.once('exit', reportEnd)
  }
  await serve()
  const [sample, chat] = [await ensureSample(sql), await ensureChat(sql)]
  let language = languageOf([(await readSettings(sql)).language])
  let pastMeeting: SampleMeeting | null = null
  const say: Say = (text) => inLanguage(language, text)
  /** The server reads the file for each request, so it is replaced in one step. */
  async function writeHome(): Promise<void> {
    const samples = { ...sample, pastMeeting, chat, examples, presence: await presence.pages() }
    writeFileSync(`${home}.new`, homeFile(samples, isOpen, say), { mode: 0o600 })
    renameSync(`${home}.new`, home)
  }
  const { meeting, hasOwnMembers } = sample
  const { signal } = telling
  const holdPast = async (members: number[]): Promise<void> => {
    await ensurePast(sql, members, language)
    pastMeeting = await ensurePastMeeting(sql, members, { language, server: address, signal })
    if (pastMeeting) await followUp(sql, pastMeeting.id, signal)
  }
  // A second visitor must not take the past meeting that is being held for an interrupted one.
  const inTurn = pLimit(1)
  const speak = (wanted: Language): Promise<void> =>
    inTurn(async () => {
      if (meeting && !hasOwnMembers && (await translateSample(sql, meeting.id, wanted))) language = wanted
      // The user may have changed the members since the start, so that the votes cannot be held.
      if (meeting?.seats.length === people.length)
        await holdPast(meeting.seats.map(({ memberId }) => memberId)).catch((error: unknown) =>
          console.error(`Note: no sample decisions were made: ${String(error)}`),
        )
      await writeHome()
    })
  await speak(language)
  const entrance = meeting
    ? await openEntrance({ host, server: address, seat: freeSeatPath(meeting), onVisit: speak, signal })
    : address
  if (meeting) await seatMembers(meeting, { server: address, say, phone: entrance + phonePath }, signal)
  void tellBus(sql, { server: address, key: busKey }, telling.signal)
  if (!isStopping) showLinks(sample, address, entrance)
  if (builds) await restartAfter(builds, serve)
}

/** A server that fails to start is reported, and the next build gets another try. */
async function restartAfter(builds: AsyncIterable<number>, serve: () => Promise<void>): Promise<void> {
  for await (const begun of builds) {
    await stopServer()
    await serve().then(
      () => console.log(`Rebuilt and restarted in ${((performance.now() - begun) / 1000).toFixed(1)} s.`),
      (error: unknown) => console.error(String(error)),
    )
  }
}

function launchServer(host: string, port: number, examples: string, flags: readonly string[]): ChildProcess {
  const log = openSync(logFile, 'w')
  const origins = Array.from(new Set([host, '127.0.0.1', 'localhost']), (name) => `http://${name}:${port}`)
  const listen = `${isOpen ? '' : host}:${port}`
  const args = [
    '-data',
    folder,
    '-origin',
    [...origins, examples].join(),
    '-listen',
    listen,
    '-home',
    home,
    '-chat',
    '-document',
    ...topicFlags,
    ...flags,
  ]
  const runtimeFlags = isOnDeno ? ['run', '--quiet', '--no-config', '--allow-all'] : []
  const child = spawn(isOnDeno ? deno : process.execPath, [...runtimeFlags, bundle, ...args], {
    stdio: ['ignore', log, log],
    detached: true, // we handle Ctrl-C: the server must stop before its database does
    // In the environment, so that it does not show up in process lists.
    env: { ...env, PLENUM_TOPIC_JWTKEY: busKey },
  })
  closeSync(log)
  tether(child, 'TERM')
  return child
}

async function untilReady(child: ChildProcess): Promise<void> {
  for (const deadline = Date.now() + 30_000; Date.now() < deadline; await wait(50)) {
    if (child.exitCode !== null || child.signalCode !== null) break
    const address = listenOf(await readLog())
    if (address !== null && (await isReady(address))) return
  }
  throw new Error(`The server did not become ready. The end of ${logFile}:\n${await endOfLog()}`)
}

function listenOf(log: string): string | null {
  const line = log.split('\n').find((line) => line.includes('"started"')) ?? ''
  const { event, listen } = line.endsWith('}') ? (JSON.parse(line) as Record<string, string>) : {}
  return event === 'started' && listen !== undefined ? listen : null
}

function isReady(address: string): Promise<boolean> {
  return new Promise((resolve) => {
    get(`http://${address}/readyz`, { agent: false }, (response) => {
      response.resume()
      resolve(response.statusCode === 200)
    }).on('error', () => resolve(false))
  })
}

function showLinks(sample: Sample, server: string, entrance: string): void {
  const inside = relative('.', folder)
  console.log(`${printedLinks(sample, server, entrance)}
${isOpen ? 'Everybody in your network can open that page, and be each of the sample members.' : 'For a phone, start it by npm start -- --lan.'}

The server runs on ${isOnDeno ? 'Deno' : 'Node'}. Ctrl-C stops everything.${sample.meeting ? ' The next start goes on with this meeting, or makes a new one once it is finished.' : ''}
All data is in ${inside.startsWith('..') ? folder : inside}.`)
}

function reportEnd(code: number | null, signal: string | null): void {
  void endOfLog().then(async (log) => {
    console.error(`The server has ended (${code ?? signal}). The end of ${logFile}:\n${log}`)
    if (!isWatching) await stop(1)
  })
}

async function readLog(): Promise<string> {
  return await readFile(logFile, 'utf8').catch(() => '')
}

async function endOfLog(): Promise<string> {
  const log = await readLog()
  return log.trimEnd().split('\n').slice(-10).join('\n')
}

async function stopServer(): Promise<void> {
  if (!server || server.exitCode !== null || server.signalCode !== null) return
  server.off('exit', reportEnd).kill('SIGTERM')
  const timer = setTimeout(() => server?.kill('SIGKILL'), 12_000)
  await once(server, 'exit')
  clearTimeout(timer)
}

async function stop(code: number): Promise<void> {
  if (isStopping) return
  isStopping = true
  telling.abort()
  await stopServer()
  await database?.close()
  process.exit(code)
}
