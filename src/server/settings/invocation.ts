import type { Env, Host } from '../../db/conninfo.ts'
import { nearest } from '../../edge/text/nearest.ts'
import { printable } from '../../edge/text/printable.ts'
import type { DoorCommand } from '../../hub/door.ts'
import { splitArguments } from './arguments.ts'
import { backupCommands, commands, doorCommands, localCommands } from './commands.ts'
import { UsageError } from '../../config/flag.ts'
import { readOwnFlags, readSettings } from './settings.ts'
import { findStaged, toStaged } from './staged.ts'
import { type Invocation, parsePlainInvocation, takesOnlyFlags, toConfig } from './config.ts'

/**
 * Reads the command line, the environment and the file of -config (docs/reference/flags.md).
 *
 * @param args without the names of runtime and script
 * @throws UsageError
 */
export function parseInvocation(args: readonly string[], env: Env, host: Host): Invocation {
  const plain = parsePlainInvocation(args, env, host)
  if (plain) return plain
  const [name = ''] = args
  if (!commands.some((one) => one.name === name)) throw new UsageError(unknownCommand(name))
  const local = localCommands.find(({ name: own }) => own === name)
  if (local && !args.some((arg) => /^--?h(elp)?$/.test(arg)))
    return { command: 'local', local: { command: local, input: local.parse(args.slice(1)) } }
  const staged = findStaged(name)
  const command = doorCommands.find(({ name: own }) => own === name)
  const own = commands.find(({ name: own }) => own === name)?.flags
  const split = splitArguments(args.slice(1), own)
  const { texts, positional, asked } = split
  if (asked === 'version') return { command: asked }
  if (asked === 'help') return { command: asked, subject: name }
  const ownValue = (flag: string): unknown => readOwnFlags(own ?? {}, texts, host)[flag]
  const claims = (['real', 'copy'] as const).filter((flag) => texts.has(flag) && ownValue(flag))
  if (claims.length > 1) throw new UsageError('give either -real or -copy')
  const known = claims[0] ?? 'nothing'
  const key = texts.has('key') ? (ownValue('key') as string | null) : null
  const backup = backupCommands.find((one) => one.name === name)
  if (backup) {
    const [file] = positional
    if (!file || positional.length > 1)
      throw new UsageError(`${name} takes one FILE, as in "plenum ${name} club.plenum"`)
    const filesTo = (ownValue('files') as string | null) ?? '.'
    const settings = readSettings(texts, env, host)
    return { command: backup.name, file, filesTo, known, key, config: toConfig(name, settings), settings }
  }
  if (name === 'rebuild') {
    if (positional.length > 1) throw new UsageError('rebuild takes at most one FILE')
    const settings = readSettings(texts, env, host)
    return {
      command: name,
      file: positional[0] ?? null,
      known,
      key,
      config: toConfig(name, settings),
      settings,
    }
  }
  const input = command?.parse
    ? command.parse(positional, readOwnFlags(command.flags ?? {}, texts, host))
    : takesOnlyFlags(name, positional)
  const settings = readSettings(texts, env, host)
  const config = toConfig(name, settings)
  if (staged)
    return { command: 'staged', staged: toStaged(staged, split, settings, { env, host }), config, settings }
  return { command: command as DoorCommand, input, config, settings }
}

function unknownCommand(given: string): string {
  const names = commands.map(({ name }) => name)
  const takes = `the first argument takes a command (${names.join(', ')}) or a flag`
  const meant = nearest(given, names)
  return meant ? `${takes}; ${printable(given)} was given: did you mean ${meant}?` : takes
}
