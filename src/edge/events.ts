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
 * type-checked against this table.
 */
export type EventTable = Readonly<Record<string, Readonly<{ levels: readonly LogLevel[]; values: KindsOf }>>>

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

type Definition<Level extends LogLevel, V extends KindsOf> = { levels: readonly Level[]; values: V }

const define =
  <Level extends LogLevel>(level: Level) =>
  <const V extends KindsOf>(values: V): Definition<Level, V> => ({ levels: [level], values })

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
  started: info({
    version: 'text',
    runtime: 'text',
    listen: 'text',
    adminlisten: 'text?',
    profilelisten: 'text?',
    database: 'text',
  }),
  migrated: info({ steps: 'number' }),
  stopping: info({ signal: 'text' }),
  stopped: info({}),
  waiting: warn({ reason: 'text' }),
  leaseLost: error({}),
  listening: info({ channel: 'text' }),
  listenLost: warn({ channel: 'text', reason: 'text' }),
  doorNotServed: warn({ reason: 'text' }),
  indexRecommended: warn({ statement: 'text' }),
  // `node`: the number of this process among the nodes.
  busJoined: info({ node: 'number' }),
  busLost: warn({ reason: 'text' }),
  nodesUnknown: warn({ error: 'text' }),
  databaseLost: warn({ door: 'text', error: 'text' }),
  databaseBack: info({ door: 'text' }),
  commandsNotForgotten: warn({ door: 'text', count: 'number?', error: 'text' }),
  entryFailed: warn({ error: 'text' }),
  reloaded: info({ settings: 'settings', certificate: 'text?' }),
  nothingToReload: info({ reason: 'text' }),
  restartNeeded: warn({ settings: 'texts', reason: 'text' }),
  reloadFailed: error({ error: 'text' }),
  logIncomplete: warn({ lost: 'number', reason: 'text' }),
  notifyFailed: warn({ error: 'text' }),
  statusPublic: warn({ reason: 'text' }),
  guessing: warn({ secret: 'text', address: 'text' }),
  // `peer` is the TCP peer, possibly a proxy. `times` counts refusals since the last such entry.
  requestRefused: {
    levels: ['info', 'warn'],
    values: { reason: 'text', listener: 'text', peer: 'text?', host: 'text?', times: 'number' },
  },
  settingDoubtful: warn({ reason: 'text' }),
  homeUnreadable: warn({ count: 'number', error: 'text' }),
  originRefused: warn({ origin: 'text', address: 'text', request: 'text' }),
  connectionRefused: warn({ address: 'text', request: 'text', reason: 'text' }),
  slowReader: warn({ address: 'text', request: 'text' }),
  request: debug({
    method: 'text',
    path: 'text',
    status: 'number',
    ms: 'number',
    address: 'text',
    request: 'text',
  }),
  unexpected: error({ where: 'text', error: 'text', request: 'text?' }),
} as const satisfies EventTable

export type ServerEntry = EntryOf<typeof serverEvents>
