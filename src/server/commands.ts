import { X509Certificate } from 'node:crypto'
import type { Sql } from 'postgres'
import { checkBus } from './cluster.ts'
import { checkDomain } from './domain.ts'
import { type Config, doorListeners, servedDoors } from './settings/config.ts'
import { serverListeners, statusExposure } from './settings/server-flags.ts'
import { withAdvice } from '../db/advice.ts'
import { isCopy } from '../db/backup/restored.ts'
import { describeDatabase } from '../db/conninfo.ts'
import { isServed } from '../db/lease.ts'
import { codeOf, openPool, type PoolOptions } from '../db/pool.ts'
import { refuseSharedSessions } from '../db/pooler.ts'
import { SetupError } from '../db/schema.ts'
import { checkServerVersion, checkWritable } from '../db/trial.ts'
import { doors } from '../doors.ts'
import { describeAddress, findListenProblem } from '../edge/network/listen.ts'
import { type Brand, describeBrand } from '../edge/branding/brand.ts'
import { checkHome } from '../edge/http/home.ts'
import { inTime } from '../edge/process/in-time.ts'
import type { Certificate } from '../edge/network/tls.ts'
import type { DoorCommand, Outcome } from '../hub/door.ts'
import {
  checkTables,
  findExposures,
  findPitfalls,
  makeTables,
  readNotes,
  requireDoorsMigrated,
  requireRights,
  tryDoors,
  refuseWrongDatabase,
  withoutAbsent,
} from './setup.ts'
import { describeCopy } from './restored.ts'
import { isBehind, migrateDoors, type UpgradeDeps } from './upgrade.ts'

/** Longer than the limits of a statement and of a connection, whose errors say more. */
const probeTimeoutMs = 30_000

/** Throws `SetupError` if one step of `plenum check` does not end, whatever limits the settings have turned off. */
const probe = <T>(what: string, work: Promise<T>): Promise<T> =>
  inTime(work, probeTimeoutMs, (reason) => new SetupError(`${what}: ${reason}`))

/** Opens one connection for `work`. Throws `SetupError` if no database is configured. */
export async function withDatabase<T>(
  { database, timezone }: Config,
  work: (sql: Sql) => Promise<T>,
  pool: Pick<PoolOptions, 'statementTimeoutMs'> = {},
): Promise<T> {
  if (!database) throw new SetupError('this needs a database, and -dburl is none')
  const open = (): Sql => openPool(database, { timezone, max: 1, ...pool })
  const sql = open()
  try {
    await probe('the database', checkServerVersion(sql))
    await probe("the database's sessions", refuseSharedSessions(sql, open))
    return await work(sql)
  } catch (error) {
    throw withAdvice(error, database)
  } finally {
    await sql.end({ timeout: 1 })
  }
}

/**
 * Runs a door's command. It is tried on any version of the schema, because most work between an upgrade and the restart.
 * If it misses something there, the error says to migrate.
 */
export async function runCommand(
  config: Config,
  command: DoorCommand,
  input: unknown,
  upgrade: UpgradeDeps = {},
): Promise<Outcome> {
  const { commandsOfDoors } = await import('../door-commands.ts')
  const owner = commandsOfDoors.find(({ commands }) => commands?.includes(command))
  const door = doors.find(({ name }) => name === owner?.door)
  return await withDatabase(config, async (sql) => {
    try {
      return await command.run(sql, input, {
        config: door && config.doors[door.name],
        migrate: () => migrateDoors(sql, config, upgrade),
      })
    } catch (error) {
      if (/^(?:3F000|42(?!501)...)$/.test(codeOf(error) ?? '')) await requireDoorsMigrated(sql)
      throw error
    }
  })
}

/** `plenum migrate`: brings schema plenum up to date, and creates the doors' requested tables if they are missing. */
export async function runMigrate(config: Config, upgrade: UpgradeDeps): Promise<Outcome> {
  const { steps, made } = await withDatabase(config, async (sql) => ({
    steps: await migrateDoors(sql, config, upgrade),
    made: await makeTables(sql, config),
  }))
  const text =
    steps > 0 ? `schema plenum is up to date now (steps done: ${steps})` : 'schema plenum is up to date'
  return { text: [text, ...made].join('; '), ok: true }
}

/**
 * `plenum check`: verifies that sockets can be created, migrates the database, and checks privileges and
 * writes. The caller has already read the configuration, certificate and brand.
 */
export async function runCheck(
  config: Config,
  {
    certificate,
    brand,
    doubts,
    version,
  }: { certificate: Certificate | null; brand: Brand | null; doubts: readonly string[]; version: string },
  upgrade: UpgradeDeps,
): Promise<Outcome> {
  const seen = await probe('the places to listen at', checkPlaces(config))
  if (seen.failures.length > 0) return { text: seen.failures.join('\n'), ok: false }
  // The older server would fail on the migrated tables.
  if (
    config.database &&
    (await withDatabase(config, async (sql) => (await isServed(sql)) && (await isBehind(sql))))
  )
    return {
      text: 'the settings can be read; the rest is not checked while an older version serves from this database',
      ok: true,
    }
  const { advice, exposures, doorNotes, copyWarning, hidesStatus, outside } = config.database
    ? await withDatabase(config, async (sql) => ({
        ...(await checkDatabase(sql, config, upgrade)),
        outside: await checkOutside(config, sql),
      }))
    : {
        advice: [],
        exposures: [],
        doorNotes: [],
        copyWarning: null,
        hidesStatus: false,
        outside: await checkOutside(config, null),
      }
  // Each call to the authority has a limit of its own.
  const domain = await checkDomain(config, version)
  if (domain && !domain.ok) return domain
  const until = certificate ? `; the certificate is valid until ${certificate.validTo.toISOString()}` : ''
  if (certificate && certificate.validTo.getTime() < Date.now())
    return { text: `-tlscert: the certificate has expired, ${certificate.validTo.toISOString()}`, ok: false }
  const advised = advice.map((statement) => `\nnot needed, but faster: ${statement}`).join('')
  const shown = brand ? [describeBrand(brand)] : []
  const notes = [
    ...shown,
    ...(domain ? [domain.text] : []),
    ...seen.notes,
    ...outside,
    ...doorNotes,
    ...noteOrigins(config, certificate),
  ]
    .map((note) => `\n${note}`)
    .join('')
  const warned = [
    statusExposure({
      ...config,
      adminApart: config.adminListen !== null,
      listening: [describeAddress(config.listen)],
      hidesStatus,
    }),
    ...servedDoors(config).flatMap(
      ({ door, config: own }) => door.exposures?.(own).map(({ reason }) => reason) ?? [],
    ),
    ...exposures,
    ...doubts,
    await probe('-home', checkHome(config.home)),
  ]
    .map((exposure) => (exposure === null ? '' : `\nbut ${exposure}`))
    .join('')
  return {
    text: `${describeVerdict(config, copyWarning)}${until}${advised}${warned}${notes}`,
    ok: true,
  }
}

async function checkOutside(config: Config, sql: Sql | null): Promise<string[]> {
  const lines = servedDoors(config).map(
    async ({ door, config: own }) => (await (await door.load()).checkOutside?.(own, sql)) ?? [],
  )
  return (await Promise.all(lines)).flat()
}

/** A copy is not called fine, but passes: a script that restores, checks and starts has to reach the start. */
function describeVerdict({ database }: Config, copyWarning: string | null): string {
  if (!database) return 'the configuration is fine, without a database'
  return copyWarning === null
    ? `configuration and database are fine: ${describeDatabase(database)}`
    : `${copyWarning}\nit can be started: ${describeDatabase(database)}`
}

/** Returns statements recommended for performance, and warnings. */
async function checkDatabase(
  sql: Sql,
  asked: Config,
  upgrade: UpgradeDeps,
): Promise<{
  advice: string[]
  exposures: string[]
  doorNotes: string[]
  copyWarning: string | null
  hidesStatus: boolean
}> {
  await probe('whether the database can be written', checkWritable(sql))
  await probe("the database's tables", refuseWrongDatabase(sql, asked))
  await probe("the role's rights", requireRights(sql, asked))
  // A migration takes as long as the data needs.
  await migrateDoors(sql, asked, upgrade)
  const { config, reasons } = await probe("the database's tables", withoutAbsent(sql, asked))
  await probe('making tables', makeTables(sql, config))
  const advice = await probe("the tables' columns", checkTables(sql, config))
  await probe('trial writes', tryDoors(sql, config))
  return {
    advice,
    doorNotes: await readNotes(sql, config),
    hidesStatus: servedDoors(config).some(({ door }) => door.hidesStatus),
    copyWarning: (await isCopy(sql)) ? await describeCopy(sql) : null,
    exposures: [
      ...reasons,
      ...(await probe("the database's settings", findExposures(sql, config))),
      ...(await probe('dumps and keys', findPitfalls(sql, config))),
      ...(await probe('-bus', checkBus(sql, config))),
    ],
  }
}

/**
 * Checks that the configured Unix sockets can be created. Directories that systemd creates may be missing
 * while the service is down.
 */
async function checkPlaces(config: Config): Promise<{ failures: string[]; notes: string[] }> {
  const found: { failures: string[]; notes: string[] } = { failures: [], notes: [] }
  for (const [flag, address] of [...serverListeners(config), ...doorListeners(config)]) {
    const reason = address && (await findListenProblem(address))
    if (!reason) continue
    const bySystemd = address.type === 'unix' && /^\/(?:var\/)?run\//.test(address.path)
    if (bySystemd)
      found.notes.push(
        `but as things are ${flag} would fail, unless systemd makes it at the start: ${reason}`,
      )
    else found.failures.push(`${flag}: ${reason}`)
  }
  return found
}

/** Lists the allowed origins, for the operator to compare with the address in members' browsers. */
function noteOrigins({ origins, database }: Config, certificate: Certificate | null): string[] {
  // Doors without a database have their own origin settings.
  if (origins.type === 'any' || !database) return []
  const hosts = Array.from(origins.origins, (origin) => /\/\/(.*):\d*$/.exec(origin)?.[1] ?? '')
  const own = certificate && new X509Certificate(certificate.cert)
  // This server's own pages are served under one of the certificate's names.
  if (
    own &&
    !hosts.some((host) => own.checkHost(host.replace('*', 'any')) ?? own.checkIP(host.replace(/[[\]]/g, '')))
  )
    return [
      `but the certificate is for ${own.subjectAltName ?? own.subject}, and none of it is in -origin: pages that this server shows may not connect`,
    ]
  const shown = Array.from(origins.origins, (origin) =>
    origin.replace(/^(https:.*):443$|^(http:.*):80$/, '$1$2'),
  )
  return [
    `pages may connect from ${shown.join(', ')}: the addresses in members' browsers have to be among them, that of Plenum's own pages too`,
  ]
}
