import type { Env, Host } from '../../db/conninfo.ts'
import type { ListenAddress } from '../../edge/network/address.ts'
import { doors } from '../../doors.ts'
import type { Door, DoorCommand, LocalCommand } from '../../hub/door.ts'
import type { Known } from '../restored.ts'
import { splitArguments } from './arguments.ts'
import { UsageError, type Values } from '../../config/flag.ts'
import { folderFiles } from './folder-defaults.ts'
import { flags } from './flags.ts'
import {
  checkListeners,
  type lastFlags,
  type ServerConfig,
  type serverFlags,
  serverListeners,
  toServerConfig,
} from './server-flags.ts'
import { readSettings, type Settings } from './settings.ts'
import type { Staged } from './staged.ts'

type DoorConfigs = {
  readonly [D in (typeof doors)[number] as D['name']]: ReturnType<D['flags']['toConfig']>
}

/** The server's configuration. A door that is not served has a null config. */
export type Config = ServerConfig &
  Readonly<{
    doors: DoorConfigs
    /** The paths of the files that a backup holds, such as the signing key, by their names in a data folder. */
    keyFiles: Readonly<Record<string, string>>
  }>

/** The doors that are to be served, each with its config. */
export function servedDoors(config: Config): readonly Readonly<{ door: Door; config: unknown }>[] {
  return doors
    .map((door) => ({ door, config: config.doors[door.name] }))
    .filter(({ config }) => config !== null)
    .filter(({ door }) => config.database !== null || !needsDatabase(door))
}

const needsDatabase = ({ serving }: Door): boolean => serving !== 'without a database'

/** The doors' own listeners, each with its flag. */
export function doorListeners(config: Config): (readonly [flag: string, address: ListenAddress])[] {
  return servedDoors(config).flatMap(({ door, config: own }) => {
    const { listener } = door
    const address = listener?.address(own) ?? null
    return listener && address ? [[`-${listener.flag}`, address] as const] : []
  })
}

export type LocalInvocation = { command: LocalCommand; input: unknown }
export type Invocation =
  | { command: 'serve' | 'migrate' | 'check'; config: Config; settings: Settings }
  | { command: 'health'; config: Config; settings: Settings }
  | { command: DoorCommand; input: unknown; config: Config; settings: Settings }
  | {
      command: 'backup' | 'restore'
      file: string
      filesTo: string
      known: Known
      key: string | null
      config: Config
      settings: Settings
    }
  | {
      command: 'rebuild'
      file: string | null
      known: Known
      key: string | null
      config: Config
      settings: Settings
    }
  | { command: 'local'; local: LocalInvocation }
  | { command: 'staged'; staged: Staged; config: Config; settings: Settings }
  | { command: 'version' }
  | { command: 'help'; subject?: string }

const plainCommands = ['serve', 'migrate', 'check', 'health', 'version', 'help'] as const

/**
 * Reads the commands that have no flags of their own, and returns null for any other. Unlike `parseInvocation`, it does
 * not evaluate the doors' commands.
 *
 * @throws UsageError
 */
export function parsePlainInvocation(args: readonly string[], env: Env, host: Host): Invocation | null {
  const [first] = args
  const given = first !== undefined && !first.startsWith('-')
  const name = given ? plainCommands.find((one) => one === first) : 'serve'
  if (name === undefined) return null
  const { texts, positional, asked } = splitArguments(given ? args.slice(1) : args)
  const command = asked ?? name
  if (command === 'version') return { command }
  if (command === 'help') {
    const subject = name === 'help' || name === 'serve' ? positional[0] : name
    return { command, ...(subject && { subject }) }
  }
  takesOnlyFlags(command, positional)
  const settings = readSettings(texts, env, host, needsOrigin(command))
  return { command, config: toConfig(command, settings), settings }
}

export function toConfig(command: string, settings: Settings): Config {
  const values = Object.fromEntries(Object.entries(settings).map(([name, { value }]) => [name, value]))
  const server = toServerConfig(values as Values<typeof serverFlags & typeof lastFlags>, {
    servesPages: needsOrigin(command) && values['dburl'] !== null,
  })
  const ofDoors = Object.fromEntries(doors.map(({ name, flags }) => [name, flags.toConfig(values)]))
  const keyFiles = Object.fromEntries(
    folderFiles.flatMap(({ flag, name }) =>
      settings[flag]?.text ? [[name, settings[flag].text] as const] : [],
    ),
  )
  const config = Object.freeze({ ...server, keyFiles, doors: ofDoors as DoorConfigs })
  if (needsOrigin(command)) checkAlone(config)
  checkListeners([...serverListeners(config), ...doorListeners(config)])
  return config
}

/**
 * Without a database, only doors that need none are served. A flag that enables any other door is a usage
 * error.
 */
function checkAlone(config: Config): void {
  if (config.database !== null) return
  if (config.bus !== null) throw new UsageError('-bus needs a database, and -dburl is none')
  const names = (some: readonly Door[]): string =>
    some
      .filter(({ name, flags }) => Object.hasOwn(flags.flags, name))
      .map(({ name }) => `-${name}`)
      .join(' and ')
  const asked = names(
    doors.filter(
      (door: Door) => needsDatabase(door) && config.doors[door.name as keyof DoorConfigs] !== null,
    ),
  )
  const alone = names(doors.filter((door: Door) => !needsDatabase(door)))
  if (asked !== '') throw new UsageError(`-dburl takes none for ${alone} alone: ${asked} needs a database`)
  if (servedDoors(config).length === 0)
    throw new UsageError(`-dburl takes none together with ${alone} only: there would be nothing to serve`)
}

function needsOrigin(command: string): boolean {
  return command === 'serve' || command === 'check'
}

export function takesOnlyFlags(command: string, positional: readonly string[]): null {
  if (positional.length === 0) return null
  const on = flags.filter(({ value }) => value === null).map(({ name }) => `-${name}=false`)
  throw new UsageError(
    `${command} takes only flags; one argument too many (quote a value with spaces; on-off flags are set as ${on.join(', ')})`,
  )
}
