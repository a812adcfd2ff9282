import { execFile } from 'node:child_process'
import { randomBytes } from 'node:crypto'
import { mkdir, mkdtemp } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join, resolve } from 'node:path'
import { promisify } from 'node:util'
import postgres from 'postgres'
import type { Sql } from 'postgres'
import { asDriver } from '../../src/db/driver.ts'
import { newKey, pgeuSchema } from '../../src/secretariat/site-tables.ts'
import { rememberChance } from './chance.ts'
import { openPostgres } from './postgres.ts'
import type { Postgres } from './postgres.ts'

/** The template databases: one with Plenum's tables, if the runner created them, and one without. */
export const templateName = 'plenum_template'
const siteTemplateName = 'plenum_site_template'

export interface Database {
  name: string
  url: string
  sql: Sql
  /** Ends `sql` and drops the database, even if others are connected. Calling it is optional. */
  drop(): Promise<void>
}

export interface TestUser {
  id: number
  name: string
}

export interface MeetingOptions {
  members: TestUser[]
  admins?: TestUser[]
  name?: string
  dateandtime?: Date
  /** 0 pending, 1 open, 2 finished, 3 closed. */
  state?: 0 | 1 | 2 | 3
  /** 0 IRC, 1 web. */
  meetingtype?: 0 | 1
  /** Allows everybody to rejoin, or only these users. */
  allowrejoin?: boolean | TestUser[]
  /** Names of proxies by member id. */
  proxynames?: Record<number, string>
}

export interface TestMeeting {
  id: number
  keys: Map<number, string>
  keyIds: Map<number, number>
}

/** Creates the template databases for tests. Their id ranges start far apart, so that a mix-up is noticed. */
export async function createTemplate(cluster: Postgres): Promise<void> {
  await cluster.exec('postgres', `create database ${siteTemplateName}`)
  await cluster.exec(
    siteTemplateName,
    `${pgeuSchema}
    insert into country values ('SE', 'Sweden');
    alter table auth_user alter column id restart with 101;
    alter table membership_meeting alter column id restart with 11;
    alter table membership_membermeetingkey alter column id restart with 5003;
    alter table membership_meetingmessagelog alter column id restart with 70001;`,
  )
  await cluster.exec('postgres', `create database ${templateName} template ${siteTemplateName}`)
}

/**
 * Opens a pool of up to `max` connections. Idle ones close, so that a forgotten pool does not keep the process alive.
 */
export function connect(url: string, max = 1, idleSeconds = 2): Sql {
  const bigint = { to: 20, from: [20], serialize: String, parse: Number }
  const options = {
    max,
    idle_timeout: idleSeconds,
    onnotice: () => {},
    fetch_types: false,
    infer: true,
    max_pipeline: 1,
    types: { bigint },
  }
  return postgres<{ bigint: postgres.PostgresType }>(url, options)
}

/** Creates a database with empty pgeu tables, and Plenum's own tables if the runner has created them. */
export async function createDatabase({
  clusterUrl = process.env['PLENUM_TEST_PG'],
  encoding,
  isNew = false,
}: {
  /** The default is the cluster that the runner started. */
  clusterUrl?: string | undefined
  /** The default is the cluster's encoding. */
  encoding?: string
  /** Plenum has never run on it. */
  isNew?: boolean
} = {}): Promise<Database> {
  const kind = encoding
    ? `template template0 encoding '${encoding}' locale 'C'`
    : `template ${isNew ? siteTemplateName : templateName} strategy file_copy`
  const db = await createDatabaseAs(kind, clusterUrl)
  if (encoding) await db.sql.unsafe(`${pgeuSchema} insert into country values ('SE', 'Sweden');`)
  return db
}

/** Creates a database with these options of `create database`. */
export async function createDatabaseAs(
  options: string,
  clusterUrl = process.env['PLENUM_TEST_PG'],
): Promise<Database> {
  if (!clusterUrl) throw new Error('PLENUM_TEST_PG is not set: run tests by node test/run.ts [name]')
  const name = `test_${randomBytes(8).toString('hex')}`
  await administer(clusterUrl, `create database ${name} ${options}`)
  const url = urlOf(clusterUrl, name)
  const sql = connect(url, 8)
  return {
    name,
    url,
    sql,
    async drop() {
      await sql.end({ timeout: 1 })
      // A private cluster may be stopped or frozen by now.
      if (clusterUrl === process.env['PLENUM_TEST_PG']) {
        const last = connect(url)
        // The tables may be missing, locked or of an older release.
        await rememberChance(last).catch(() => undefined)
        await last.end({ timeout: 1 })
      }
      await administer(clusterUrl, `drop database if exists ${name} with (force)`)
    },
  }
}

/**
 * Creates a role that can log in to this database, and returns it with its URL. It has only what is granted
 * to it, and `attributes`.
 */
export async function createRole(
  { sql, url }: Pick<Database, 'sql' | 'url'>,
  attributes = '',
): Promise<{ role: string; url: string }> {
  const role = `role_${randomBytes(6).toString('hex')}`
  await sql.unsafe(`create role ${role} ${attributes} login password 'x'`)
  const address = new URL(url)
  address.username = role
  address.password = 'x'
  return { role, url: address.href }
}

/** Creates a private PostgreSQL, for tests that stop, crash or freeze it. */
export async function createCluster(
  settings: Record<string, string> = {},
  major?: number,
): Promise<{ postgres: Postgres; createDatabase(): Promise<Database>; remove(): Promise<void> }> {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-test-'))
  const pristine = major === undefined ? process.env['PLENUM_TEST_PRISTINE'] : undefined
  if (pristine) await copyCluster(pristine, folder)
  const cluster = await openPostgres({
    folder,
    durable: false,
    settings,
    ...(major !== undefined && { major }),
  })
  if (!pristine) await createTemplate(cluster)
  return {
    postgres: cluster,
    createDatabase: () => createDatabase({ clusterUrl: cluster.url('postgres') }),
    remove: () => cluster.remove(),
  }
}

/** Copies a stopped PostgreSQL's data, which is ten times faster than creating it. */
export async function copyCluster(from: string, to: string): Promise<void> {
  await mkdir(to, { recursive: true })
  // Its files belong to the account that PostgreSQL runs as.
  await promisify(execFile)('cp', ['-a', join(from, 'data'), join(from, 'password'), to])
}

/** Creates n members and returns them. */
export async function createAssociation(sql: Sql, n: number): Promise<TestUser[]> {
  const batch = randomBytes(4).toString('hex') // user names are unique in a database
  const members = await sql<TestUser[]>`
    with users as (
      insert into auth_user (username)
      select ${`member-${batch}-`} || g from generate_series(1, ${n}) g
      returning id
    )
    insert into membership_member (user_id, fullname, country_id)
    select id, 'Member ' || id, 'SE' from users
    returning user_id as id, fullname as name`
  return [...members].sort((a, b) => a.id - b.id)
}

/**
 * Creates a meeting with a key for each member. It uses one statement, so that thousands of members are
 * cheap.
 */
export async function createMeeting(sql: Sql, options: MeetingOptions): Promise<TestMeeting> {
  const {
    members,
    admins = [],
    name = 'Meeting',
    dateandtime = new Date(),
    state = 0,
    meetingtype = 1,
  } = options
  const { allowrejoin = false, proxynames = {} } = options
  const mayRejoin = allowrejoin === true ? members : allowrejoin || []
  const rows = members.map(({ id }) => ({
    member: id,
    key: newKey(),
    rejoin: mayRejoin.some((testUser) => testUser.id === id),
    proxy: proxynames[id] ?? null,
  }))
  const found = await sql<{ meetingId: number; keyId: number | null; memberId: number }[]>`
    with meeting as (
      insert into membership_meeting (name, dateandtime, allmembers, meetingtype, state)
      values (${name}, ${dateandtime}, true, ${meetingtype}, ${state})
      returning id
    ), admins as (
      insert into membership_meeting_meetingadmins (meeting_id, member_id)
      select meeting.id, a from meeting, unnest(${admins.map((admin) => admin.id)}::bigint[]) a
    ), keys as (
      insert into membership_membermeetingkey (key, meeting_id, member_id, proxyname, proxyaccesskey, allowrejoin)
      select k.key, meeting.id, k.member, k.proxy, case when k.proxy is not null then md5(k.key) end, k.rejoin
      from meeting, jsonb_to_recordset(${asDriver(sql).json(rows)}) as k (key text, member bigint, proxy text, rejoin boolean)
      returning id, member_id
    )
    select meeting.id as "meetingId", keys.id as "keyId", keys.member_id as "memberId"
    from meeting left join keys on true`
  return {
    id: found[0]!.meetingId,
    keys: new Map(rows.map((row) => [row.member, row.key])),
    keyIds: new Map(found.flatMap((row) => (row.keyId === null ? [] : [[row.memberId, row.keyId] as const]))),
  }
}

const administrators = new Map<string, Sql>()

/** Returns the shared connection for cluster-level statements, most of which are faster than connecting. */
export function administrator(clusterUrl: string): Sql {
  const url = urlOf(clusterUrl, 'postgres')
  const known = administrators.get(url) ?? connect(url, 1, 0.3)
  administrators.set(url, known)
  return known
}

async function administer(clusterUrl: string, statement: string): Promise<void> {
  await administrator(clusterUrl).unsafe(statement)
}

function urlOf(clusterUrl: string, database: string): string {
  const url = new URL(clusterUrl)
  url.pathname = `/${database}`
  return url.href
}

/** The folder of the cluster's Unix socket. Its setting is relative to the data. */
export async function socketFolder(sql: Sql): Promise<string> {
  const [{ data, sockets }] = await sql<[{ data: string; sockets: string }]>`
    select current_setting('data_directory') data, current_setting('unix_socket_directories') sockets`
  return resolve(data, sockets)
}
