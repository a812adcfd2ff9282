import type { ChildProcess } from 'node:child_process'
import type { FrameLimit } from '../edge/sockets/websocket.ts'
import type { Context, Hono } from 'hono'
import type { ISql, Sql, TransactionSql } from 'postgres'
import type { Flag, FlagTable } from '../config/flag.ts'
import type { Fleeting, Withheld } from '../db/backup/backup.ts'
import type { OutsideTables } from '../db/backup/catalog.ts'
import type { DatabaseOptions } from '../db/conninfo.ts'
import type { Bulkhead } from '../db/contention.ts'
import type { PoolOptions } from '../db/pool.ts'
import type { ForeignTables } from '../db/rights.ts'
import type { Migrations } from '../db/schema.ts'
import type { Attempt } from '../db/trial.ts'
import type { ListenAddress } from '../edge/network/address.ts'
import type { UpgradeDeps } from '../edge/sockets/upgrade.ts'
import type { EventTable } from '../edge/log/events.ts'
import type { AuthThrottle } from '../edge/http/auth-throttle.ts'
import type { OwnListener } from '../edge/http/refusals.ts'
import type { Log, LogEntry } from '../edge/log/log.ts'
import type { MetricTable } from '../edge/metrics/metric-table.ts'
import type { Metrics } from '../edge/metrics/metrics.ts'
import type { Nodes } from './nodes/nodes.ts'

/** A line for the operator. `isAtStake`: two servers must not both go on with it. */
export type Unfinished = Readonly<{ text: string; isAtStake: boolean }>

/** A time in which the database held secrets that it then deleted. `until` is null while it still does. */
export type SecretPeriod = Readonly<{ since: Date; until: Date | null }>

/** The tables of a door. (Method syntax lets schemas with different configs share one list.) */
export type DoorSchema<Config = unknown> = Readonly<{
  /** Migrations of its tables in schema plenum. They run whether the door is served or not. */
  migrations: Migrations
  /** Its requirements on another program's tables. */
  foreign?: ForeignTables
  /** What it makes outside schema plenum, for backups. */
  outside?: OutsideTables
  /** What the backup that an organiser downloads leaves out. */
  withheld?: Withheld
  /** Why a copy of the database would hold secrets at this moment that are gone later; null if it would not. */
  secretsAtHand?(sql: ISql): Promise<string | null>
  /** Where those secrets are. */
  fleeting?: Fleeting
  /** Called in every restore, to end what cannot go on without them. Returns a line for the operator about each. */
  mendRestored?(tx: TransactionSql): Promise<string[]>
  /** Called in a restore that may have lost something, also on a server that has no organisers. */
  noteLoss?(tx: ISql): Promise<void>
  /** The automatic backups of these times are deleted once a later one is safe. */
  secretPeriods?(sql: ISql): Promise<SecretPeriod[]>
  /** A text that changes when something is finished that deserves a backup. */
  finished?(sql: ISql): Promise<string>
  /** A text that changes when something is stored that must not wait a day for its off-site backup. */
  activity?(sql: ISql): Promise<string>
  /** A text that changes when an off-site backup is due at once. */
  milestone?(sql: ISql): Promise<string>
  /** The address with which members' links began when the server last ran. */
  publicUrl?(sql: ISql): Promise<string | null>
  /** What is unfinished in a backup that was made at `since`, and has just been restored. */
  unfinished?(tx: ISql, since: string): Promise<Unfinished[]>
  /** Called when a restored database is confirmed as the real one. Everything after `since` is lost. */
  resume?(tx: ISql, since: string): Promise<void>
  /** Called before `plenum backup` copies the database. */
  noteBackup?(sql: Sql): Promise<void>
  /** Whether the door belongs on this database. If not, it is left out without a warning. */
  belongs?(sql: ISql): Promise<boolean>
  /** The statements that the role lacks for `make` and for what that makes. */
  missingGrants?(sql: ISql, config: Config): Promise<string[]>
  /** Creates what is missing outside schema plenum, and returns a description of what it created. */
  make?(sql: Sql, config: Config): Promise<string | null>
  /** A sentence about `make`, for the manual page. */
  makeManual?: string
  /** Returns optional statements that would make the door faster. */
  check?(sql: ISql, config: Config): Promise<string[]>
  /** A warning if the database's settings expose something that the operator may not intend. */
  exposure?(sql: ISql): Promise<string | null>
  /** What `plenum check` says for the operator to compare with another program's settings. */
  notes?(sql: ISql): Promise<string[]>
  /** Warnings for `plenum check` about data or rights that let the server start, and make something fail later. */
  pitfalls?(sql: ISql): Promise<string[]>
  /** Tries to write to the tables outside of schema plenum; it is rolled back. */
  trial?(tx: TransactionSql, attempt: Attempt, config: Config): Promise<void>
}>

/** A command's output, and whether it succeeded. `aside` is for people only, and goes to standard error first. */
export type Outcome<Text = string> = { text: Text; ok: boolean; aside?: string }

/** What a command gets besides the database. */
export type CommandContext<Config = unknown> = Readonly<{
  /** The config of the command's door. */
  config: Config
  /** Brings schema plenum up to date. */
  migrate: () => Promise<unknown>
}>

/** A command-line command that a door provides. */
export type DoorCommand<Input = unknown, Config = unknown> = Readonly<{
  name: string
  /** Its arguments in the usage text; '' if it has none. */
  args: string
  /** For the usage text. */
  help: string
  /** For the manual page. */
  manual: string
  /** Flags of this command only; `args` and `manual` describe them. */
  flags?: Readonly<Record<string, OwnFlag>>
  /** Parses the arguments, if the command takes any, and the values of its flags. Throws `UsageError`. */
  parse?(positional: readonly string[], flags: Readonly<Record<string, unknown>>): Input
  run(sql: Sql, input: Input, context: CommandContext<Config>): Promise<Outcome>
}>

/** The machine's files. `-` is standard input. */
export type Files = Readonly<{
  /** Throws `FileError` if the file cannot be read, or has more than `maxBytes`. */
  read: (path: string, maxBytes: number) => Uint8Array
  /** Shows how far long work has come, if somebody watches on a terminal. An empty text removes the line. */
  progress: (text: string) => void
}>

/** A command that needs neither settings nor a database. It parses its own arguments. */
export type LocalCommand<Input = unknown> = Readonly<
  Pick<DoorCommand, 'name' | 'args' | 'help' | 'manual'> & {
    /** Throws `UsageError`. */
    parse(args: readonly string[]): Input
    /** `status` is the exit status of the process. */
    run(input: Input, files: Files): Promise<{ text: string; status: 0 | 1 | 2 }>
  }
>

/** The environment of a command that starts its own servers. */
export type Stage = Readonly<{
  /** The configured database, which such a command does not change. */
  database: DatabaseOptions
  version: string
  runtime: string
  /** Maximum number of database connections of one launched server. */
  connections: number
  /**
   * Starts this program as a server with only this door, on another database of the same cluster and otherwise as
   * configured. It listens on Unix sockets, with a separate one for status and health.
   */
  launch(place: { socket: string; admin: string; database: string }): ChildProcess
  /** Prints a line at once. */
  say(line: string): void
  /** Aborted when the command must stop and remove what it has created. */
  signal: AbortSignal
}>

/** A flag of a single command; it has no environment variable. */
export type OwnFlag<T = unknown> = Pick<
  Flag<T>,
  'value' | 'default' | 'help' | 'takes' | 'parse' | 'secret' | 'filled'
>

/** A command that starts its own servers, configured by the settings and by its own flags. */
export type StagedCommand<Input = unknown> = Readonly<
  Pick<DoorCommand, 'name' | 'args' | 'help' | 'manual'> & {
    flags: Readonly<Record<string, OwnFlag>>
    /** `input` has the values of its flags by name. Resolves to whether it succeeded. */
    run(stage: Stage, input: Input): Promise<boolean>
  }
>

/** What the node provides to every door. */
export type PlainNode = Readonly<{
  version: string
  clock: () => number
  /** A door narrows this type to the events in its own table. */
  log: Log<LogEntry>
  metrics: Metrics
  authThrottle: AuthThrottle
  /** Time between two pings to a client, in milliseconds. */
  pingMs: number
  /** Commands allowed per second and connection; 0 is unlimited. It may change at run time. */
  ratePerSecond: () => number
}>

/** How it stands with what an administrator would look after. */
export type Standing = Readonly<{
  disk: 'fine' | 'low' | 'full'
  /** Whether a new signing key has replaced a lost one, and nobody has accepted that yet. */
  isKeyLost: boolean
  /** The backups that make themselves. */
  backups: 'off' | 'on' | 'failing'
  lastBackup: string | null
  /** The place with a backup that holds a finished vote's secrets, and should be gone by now. */
  undeletable: 'local' | 'offsite' | null
  /** The encrypted backups on another machine; null if no place is set. */
  offsite: Readonly<{ last: string | null; isFailing: boolean }> | null
}>

export type Upkeep = Readonly<{
  standing(sql: ISql): Promise<Standing>
  /** It works without the database. */
  disk(): Promise<Standing['disk']>
  /** Whether the database is read-only, or has just failed to write for another cause than a full disk. */
  takesNoWrites(): boolean
  acceptKey(): Promise<void>
  /** Whether data that a rebuild has set aside may hold a vote's secrets. */
  hasOldSecrets(): Promise<boolean>
  /** Takes an administrator's word that the backups of `undeletable` are gone from this place. */
  confirmDeleted(tx: ISql, place: 'local' | 'offsite'): Promise<void>
  /** Why off-site backups cannot be relied on; null if they can, or no place is set. */
  offsiteTrouble(): string | null
  /** Makes a restored copy the real server. */
  confirmReal(tx: ISql): Promise<unknown>
}>

/** The server's certificate ends soon. `reason` says why Plenum cannot renew it; null if that is the operator's work. */
export type CertificateEnding = Readonly<{ at: string; reason: string | null }>

/** What the node provides to a door that uses the database. */
export type Node = PlainNode &
  Bulkhead &
  Readonly<{
    pollMs: number
    certificateEnding: () => CertificateEnding | null
    /** Whether members cannot use this node, for its full disk or its certificate. */
    isOutOfService: () => Promise<boolean>
    /** A backup to download, with the signing key. Throws `BackupRefused` while a secret vote is under way. */
    backup: () => Promise<ReadableStream<Uint8Array>>
    upkeep: Upkeep
    /** Options for a connection outside the pool of `sql`, for example for LISTEN. */
    database: Readonly<{ options: DatabaseOptions; pool: Omit<PoolOptions, 'max'> }>
  }>

/** What the node provides to the routes of every door. */
export type PlainEdge = PlainNode &
  UpgradeDeps &
  Readonly<{
    /** The built page of this name (src/page/client). */
    page: (name: string) => (context: Context) => Response | Promise<Response>
    /** Serves a lazily loaded part of a page by its file name; null if there is no such part. */
    part: (context: Context, file: string) => Promise<Response> | null
    /** The routes `/client.js` and `/client.d.ts` of the built module of this name. */
    module: (name: string) => Hono
  }>

/** What the node provides to the routes of a door that uses the database. */
export type Edge = Node &
  PlainEdge &
  Readonly<{
    /** Whether the database has answered, and has the tables. */
    prepared: () => boolean
    databaseAnswers: () => Promise<boolean>
  }>

/** This process's right to serve single-owner rooms. Writes carry `epoch`, so they fail after a takeover. */
export type Ownership = Readonly<{
  epoch: string
  /** Called when a write was refused because another process has taken over. */
  onFenced: () => void
  /** The nodes that share the rooms; null if this process owns all of them. */
  nodes: Nodes | null
}>

/** A door that is served. */
export type DoorHub<Stats = unknown> = Readonly<{
  stats(): Stats
  /** Describes what keeps the door from serving well; null if it is healthy. */
  trouble(): string | null
  /** What somebody has to see to, although the door serves; null if nothing. */
  worry?(): string | null
  /** Logs that the door is being served. */
  announce(): void
  /**
   * Warns load balancers that this process is about to end, and resolves when it may stop accepting clients. Without
   * this method it may stop at once.
   */
  forewarn?(): Promise<void>
  /** Finishes and sends pending work, then ends all connections. */
  drain(): Promise<void>
  /** Ends all connections silently and releases the door's resources. Also called after `drain`. */
  close(): void | Promise<void>
}>

type Routes<Edge, Config, Hub> = {
  /** Its websockets and pages. `hub` returns null while it is not served here. */
  routes(edge: Edge, config: Config, hub: () => Hub | null): Hono
  /** The routes of its own listener. */
  listenerRoutes?(this: void, edge: Edge, config: Config, hub: () => Hub | null): Hono
}

type CodeByServing<Config, Hub> = {
  /** Each room has one owner: the process that has the lease, or one of the nodes (`Ownership.nodes`). */
  'one owner a room': Routes<Edge, Config, Hub> & {
    open(node: Node, config: Config, ownership: Ownership): Promise<Hub>
  }
  /** Several processes may serve a room at the same time. */
  'every node': Routes<Edge, Config, Hub> & { open(node: Node, config: Config): Promise<Hub> }
  /** Served by every node, and without tables: it works while the database is down, or without one. */
  'without a database': Routes<PlainEdge, Config, Hub> & {
    open(node: PlainNode, config: Config): Promise<Hub>
  }
}

type Serving = keyof CodeByServing<unknown, unknown>

/** The part of a door that is evaluated only if the door is on. A server loads it before it listens. */
export type DoorCode<Way extends Serving, Config = unknown, Hub = DoorHub> = CodeByServing<Config, Hub>[Way] &
  Readonly<{
    /** Websocket subprotocols that it speaks. */
    subprotocols?: readonly string[]
    /** Limits of a client message, if they differ from the default. */
    maxFrames?(config: Config): readonly FrameLimit[]
    /** Tries the other servers that it can start without. `plenum check` prints the lines. */
    checkOutside?(config: Config, sql: Sql | null): Promise<string[]>
    /** Routes for the operator, served next to status and health. */
    operatorRoutes?(about: About, hub: () => Hub | null): Hono
  }>

export type LoadedDoor = Door & { [Way in Serving]: { serving: Way } & DoorCode<Way> }[Serving]

/** The commands of the door with this name. `src/door-commands.ts` lists them. */
export type DoorCommands = Readonly<{
  door: string
  commands?: readonly DoorCommand[]
  localCommands?: readonly LocalCommand[]
  stagedCommands?: readonly StagedCommand[]
}>

/** One more listener, for one door's routes and nothing else. It uses TLS if -listen does. */
type DoorListener<Config> = Readonly<{
  /** The flag that gives its address. */
  flag: OwnListener
  /** Returns null if the listener is not configured. */
  address(config: Config): ListenAddress | null
}>

/**
 * One kind of room and everything that belongs to it. `src/doors.ts` lists the doors. (Method syntax lets doors with
 * different configs share one `Door[]`. That is safe because a door's config comes only from its own flags.)
 */
export type Door<Config = unknown, Stats = unknown, Hub extends DoorHub<Stats> = DoorHub<Stats>> = Readonly<
  {
    name: string
    /** The name shown to people, with its article. */
    title: string
    /** Its command-line flags. The door is not served if they yield a null config. */
    flags: FlagTable<Config | null>
    schema: DoorSchema<Config>
    /** What it logs. */
    events: EventTable
    metrics: MetricTable<never, Stats>
    /** The size of its database pool, and how many more connections it opens for LISTEN. A door that borrows uses the main door's. */
    connections: 'the rest' | 'borrowed' | Readonly<{ pool: number; listening: number }>
    listener?: DoorListener<Config>
    /** Log entries that warn of exposures which the operator may not intend. `plenum check` prints their reasons. */
    exposures?(config: Config): readonly Readonly<{ event: string; reason: string }>[]
    /** Whether it is served where nobody can be expected to keep status and metrics from the public in a proxy. */
    hidesStatus?: true
    /** The door's entries in `/status.json`, besides its figures. */
    report?(hub: Hub | null): Readonly<Record<string, unknown>>
    figures?(stats: Stats | null): Readonly<Record<string, unknown>>
  } & { [Way in Serving]: { serving: Way; load(): Promise<DoorCode<Way, Config, Hub>> } }[Serving]
>

/** The program's main door, whose terms the program uses to describe itself. */
export type MainDoor = Readonly<{
  title: string
  /** What its rooms are called, in the plural. */
  rooms: string
}>

/** Information about the running program. */
export type About = Readonly<{ version: string; runtime: string; upSince: Date }>
