import type { Env, Host } from '../../db/conninfo.ts'
import type { StagedCommand } from '../../hub/door.ts'
import { commandsOfDoors } from '../../door-commands.ts'
import { doors } from '../../doors.ts'
import type { Arguments } from './arguments.ts'
import { busFlags } from './bus-flags.ts'
import { stagedCommands } from './commands.ts'
import { domainFlags } from './domain-flags.ts'
import { flagsByName } from './flags.ts'
import { serverFlags } from './server-flags.ts'
import { databaseEnvironment, readOwnFlags, type Settings } from './settings.ts'

/** A command that starts its own servers, with its parsed input. */
export type Staged = Readonly<{
  command: StagedCommand
  input: unknown
  /**
   * Arguments for those servers, without listeners, database, or anything that would conflict with
   * production.
   */
  args: readonly string[]
  env: Env
}>

/** Flags that apply only to the production server. */
const notStaged = new Set([
  ...Object.keys(busFlags),
  ...Object.keys(domainFlags),
  'data',
  ...['dburl', 'listen', 'socketmode', 'tlscert', 'tlskey', 'adminlisten', 'profilelisten', 'node', 'home'],
])

export const findStaged = (name: string): StagedCommand | undefined =>
  stagedCommands.find((command) => command.name === name)

/**
 * Reads a staged command's own flags, and builds the arguments for its servers.
 *
 * @throws UsageError
 */
export function toStaged(
  command: StagedCommand,
  { texts }: Arguments,
  settings: Settings,
  { env, host }: { env: Env; host: Host },
): Staged {
  const owner = commandsOfDoors.find(({ stagedCommands = [] }) => stagedCommands.includes(command))
  const door = doors.find(({ name }) => name === owner?.door)
  const names = [...Object.keys(serverFlags), ...Object.keys(door?.flags.flags ?? {})]
  const args = names
    .filter((name) => !notStaged.has(name))
    .map((name) => [name, settings[name]?.text ?? '*'] as const)
    .filter(([name, text]) => text !== flagsByName.get(name)?.default)
    .map(([name, text]) => `-${name}=${text}`)
  return {
    command,
    input: readOwnFlags(command.flags, texts, host),
    args,
    env: settings.data.value === null ? databaseEnvironment(texts, env, host) : {},
  }
}
