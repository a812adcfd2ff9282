/** Log levels from least to most severe, with their syslog priorities. */
export const priorities = { debug: 7, info: 6, warn: 4, error: 3 } as const

export type LogLevel = keyof typeof priorities
export const logLevels = Object.keys(priorities) as LogLevel[]

/**
 * The kinds of log values. They must never contain keys, passwords or members' texts. `settings` holds flag
 * values by name.
 */
type Kinds = {
  number: number
  text: string
  texts: readonly string[]
  settings: Readonly<Record<string, string>>
}
type Kind = keyof Kinds
type KindsOf = Readonly<Record<string, Kind | `${Kind}?`>>

/**
 * Log events by name, with the names and kinds of their values. A kind ending in ? is optional. Log calls are
 * type-checked against this table. `meaning` is the event's entry in docs/reference/events.md, in Markdown.
 */
export type EventTable = Readonly<
  Record<string, Readonly<{ levels: readonly LogLevel[]; meaning: string; values: KindsOf }>>
>

type ValuesOf<V extends KindsOf> = {
  readonly [Name in keyof V as V[Name] extends Kind ? Name : never]: V[Name] extends Kind
    ? Kinds[V[Name]]
    : never
} & {
  readonly [
    Name in keyof V as V[Name] extends Kind ? never : Name
  ]?: V[Name] extends `${infer K extends Kind}?` ? Kinds[K] : never
}

/** The entries that a table allows. */
export type EntryOf<Table extends EventTable> = {
  [Event in keyof Table & string]: {
    readonly level: Table[Event]['levels'][number]
    readonly event: Event
  } & ValuesOf<Table[Event]['values']>
}[keyof Table & string]

type Definition<Level extends LogLevel, V extends KindsOf> = {
  levels: readonly Level[]
  meaning: string
  values: V
}

const define =
  <Level extends LogLevel>(level: Level) =>
  <const V extends KindsOf>(meaning: string, values: V): Definition<Level, V> => ({
    levels: [level],
    meaning,
    values,
  })

export const debug = define('debug')
export const info = define('info')
export const warn = define('warn')
export const error = define('error')

/**
 * Log events common to all doors. `address` is the client's address and `request` their request id. `reason`
 * and `error` come from `describeError` or are our own text.
 */
export const serverEvents = {
  // Each listener's addresses, comma-separated.
  started: info(
    'the process is listening at `listen`, and at `httplisten`, `adminlisten`, `profilelisten` and `topic-listen` if it has them. The values show the port that the system chose if a flag has port 0, and the sockets that systemd passed',
    {
      version: 'text',
      runtime: 'text',
      listen: 'text',
      httplisten: 'text?',
      adminlisten: 'text?',
      profilelisten: 'text?',
      database: 'text',
    },
  ),
  postgresStarted: info('with `-data`, the PostgreSQL of the folder has been started', {
    version: 'text',
    program: 'text',
  }),
  postgresFromNpm: warn(
    "with `-data`, npm's copy of PostgreSQL runs, because the machine has no suitable one",
    {
      reason: 'text',
    },
  ),
  postgresLost: warn(
    'with `-data`, the PostgreSQL of the folder has ended, cannot be started again, or cannot work on this machine. Plenum keeps trying',
    { reason: 'text' },
  ),
  postgresOutdated: warn(
    "with `-data`, the machine has a newer PostgreSQL than the folder's; gives the command that [moves it](../operator/folder.md)",
    { reason: 'text' },
  ),
  postgresRebuilt: warn(
    "with `-data`, the folder's PostgreSQL is gone from the machine, so the folder [has moved](../operator/folder.md) to another, with all its data",
    { reason: 'text' },
  ),
  backupMade: info('[a backup](../operator/backup.md) has been made and read back', {
    occasion: 'text',
    file: 'text',
  }),
  backupPutOff: info("an upgrade goes on without its backup, because a meeting's secret vote is running", {
    reason: 'text',
  }),
  backupFailed: error('a backup could not be made. The earlier ones stay, and Plenum tries again', {
    reason: 'text',
  }),
  secretBackupDeleted: info(
    "a backup with [a finished vote's secrets](../operator/backup.md#secret-votes) is deleted",
    {
      file: 'text',
    },
  ),
  secretBackupKept: error(
    "a backup with a finished vote's secrets is not known to be gone. Plenum tries again",
    {
      file: 'text',
      reason: 'text',
    },
  ),
  oldDataKept: warn(
    "[the data that a rebuild has set aside](../operator/folder.md#the-old-files) may hold a vote's secrets. Delete this folder once you need nothing from it",
    { folder: 'text' },
  ),
  tablesRewritten: info(
    "what a count has deleted is [gone from these tables' files](../operator/secret-votes.md#after-the-count)",
    { tables: 'text' },
  ),
  rewriteOverdue: warn(
    "what a count has deleted is still in the database's files after a day. Plenum tries again",
    { reason: 'text' },
  ),
  offsiteSent: info('an encrypted backup has arrived off-site', { file: 'text' }),
  offsiteDoubtful: warn('that backup could not be read back, or the place keeps deleted ones', {
    reason: 'text',
  }),
  offsiteFailed: error('an off-site backup has failed. Plenum tries again in 15 minutes', { reason: 'text' }),
  restoredCopy: warn('the server runs as [a restored copy](../operator/backup.md#after-a-restore)', {
    reason: 'text',
  }),
  restoredReal: warn(
    'a valid link has reached a restored copy at this address, so it is the real server now',
    { url: 'text' },
  ),
  keyRecovered: warn('with `-data`, the signing key was missing, and has been taken from a backup', {
    reason: 'text',
  }),
  keyLost: error(
    'with `-data`, [the signing key](../operator/signing.md) was lost, and a new one is in use',
    { reason: 'text' },
  ),
  diskFull: {
    levels: ['warn', 'error'],
    meaning: "the database's disk is nearly full, or full",
    values: { reason: 'text' },
  },
  fileMade: info('with `-data`, a missing file of the folder has been made, such as the signing key', {
    file: 'text',
  }),
  migrating: info('an upgrade is under way. It is repeated every five seconds while the tables change', {
    reason: 'text',
    seconds: 'number',
  }),
  migrated: info('the schema `plenum` has been brought up to date', { steps: 'number' }),
  siteMayRead: warn(
    "after a migration: a role of the site [may read this schema](../operator/backup.md#beside-pgeu-system), so that the site's backup works",
    { reason: 'text' },
  ),
  stopping: info('a signal was received, and the server is shutting down', { signal: 'text' }),
  stopped: info('everything has been stored and sent', {}),
  waiting: warn(
    'this process is not serving the meetings; gives what it is waiting for. Logged once for each reason',
    { reason: 'text' },
  ),
  leaseLost: error('another process now serves the meetings; connections to this one were closed', {}),
  listening: info('notifications of new lines are being received', { channel: 'text' }),
  listenLost: warn(
    'notifications are not being received; until they resume, the chat log is polled every `-poll` seconds, so lines arrive late',
    { channel: 'text', reason: 'text' },
  ),
  doorNotServed: warn(
    "the database has none of pgeu-system's tables, so the other services run without the meetings, until a restart finds the tables",
    { reason: 'text' },
  ),
  indexRecommended: warn('the chat works without this index, but reads histories slowly', {
    statement: 'text',
  }),
  busJoined: info('this node is receiving messages from the others; `node` is its number', {
    node: 'number',
  }),
  busLost: warn('this node is not receiving messages from the others', { reason: 'text' }),
  nodesUnknown: warn('the database query for live nodes failed; it is retried', { error: 'text' }),
  databaseLost: warn(
    'the database does not respond when a service polls for changes (`door`: `meetings` or `chat`)',
    { door: 'text', error: 'text' },
  ),
  databaseBack: info('the database responds again', { door: 'text' }),
  commandsNotForgotten: warn(
    'the database refuses to delete expired command ids; if others were deleted, `count` is the number that remain. Retried in an hour',
    { door: 'text', count: 'number?', error: 'text' },
  ),
  entryFailed: warn(
    'the database query for who may join failed, and pages retry; or the database refused the query, and the clients trying to join get an error',
    { error: 'text' },
  ),
  reloaded: info("after SIGHUP, the settings that have changed, and the certificate's expiry date", {
    settings: 'settings',
    certificate: 'text?',
  }),
  nothingToReload: info('SIGHUP was received, but none of `-config`, `-tlscert` and `-brand` is set', {
    reason: 'text',
  }),
  restartNeeded: warn('after SIGHUP, the settings that have changed but take effect at the next start', {
    settings: 'texts',
    reason: 'text',
  }),
  reloadFailed: error('after SIGHUP, nothing has changed; gives the reason', { error: 'text' }),
  logIncomplete: warn(
    'the number of entries before this one that could not be written (`lost`), and why the last of them failed',
    { lost: 'number', reason: 'text' },
  ),
  notifyFailed: warn(
    '`systemd-notify` could not be run, or did not exit; if this continues, the watchdog kills the process. Logged once, and again only after it has worked in between',
    { error: 'text' },
  ),
  certificateOrdered: info(
    'with `-domain`, a certificate is being ordered from `authority`, which agrees to its `terms`',
    { domain: 'text', authority: 'text', terms: 'text?' },
  ),
  certified: info('with `-domain`, https is served with a certificate that is valid `until` then', {
    domain: 'text',
    until: 'text',
  }),
  certificateFailed: warn(
    'with `-domain`, an order has failed; `reason` says what to do, and `retry` when it is tried again. The old certificate stays',
    { reason: 'text', retry: 'text' },
  ),
  certificateDamaged: warn('with `-domain`, the stored certificate cannot be used, and is replaced', {
    name: 'text',
  }),
  statusPublic: warn(
    'status and metrics are open to a network, or by `-publicstatus` to everybody, so others can read who is in which meeting',
    { reason: 'text' },
  ),
  guessing: warn(
    'one address sent so many wrong secrets in a minute that further ones are not checked; keys and JWTs are still checked, but refusals are delayed',
    { secret: 'text', address: 'text' },
  ),
  // `peer` is the TCP peer, possibly a proxy. `times` counts refusals since the last such entry.
  requestRefused: {
    levels: ['info', 'warn'],
    meaning:
      'a request to this listener was refused before it reached any route ([the reasons](../operator/monitoring.md#requests-refused-early))',
    values: { reason: 'text', listener: 'text', peer: 'text?', host: 'text?', times: 'number' },
  },
  settingDoubtful: warn(
    'a value in the `-config` file seems to end in a comment, or a secret in white space, which is part of it; or a file is empty. `reason` names the place',
    { reason: 'text' },
  ),
  homeUnreadable: warn(
    'the `-home` file cannot be read, and `/` is shown without it. Logged at most once a minute, with the number of affected requests (`count`)',
    { count: 'number', error: 'text' },
  ),
  originRefused: warn('a page from a foreign origin was refused; gives the origin. Is `-origin` complete?', {
    origin: 'text',
    address: 'text',
    request: 'text',
  }),
  connectionRefused: warn('`-maxconnections` or `-maxperaddress` was exceeded', {
    address: 'text',
    request: 'text',
    reason: 'text',
  }),
  slowReader: warn('a client did not read what it was sent, and was disconnected; its page reconnects', {
    address: 'text',
    request: 'text',
  }),
  request: debug('a plain HTTP request, or a refused upgrade', {
    method: 'text',
    path: 'text',
    status: 'number',
    ms: 'number',
    address: 'text',
    request: 'text',
  }),
  unexpected: error('a bug in Plenum. Please report it', { where: 'text', error: 'text', request: 'text?' }),
} as const satisfies EventTable

export type ServerEntry = EntryOf<typeof serverEvents>
