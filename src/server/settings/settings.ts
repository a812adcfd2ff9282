import { join } from 'node:path'
import { isDeepStrictEqual } from 'node:util'
import { databaseVariables, type Env, type Host, unsupportedVariables } from '../../db/conninfo.ts'
import { cannotRead } from '../../edge/network/place.ts'
import type { ListenAddress } from '../../edge/network/address.ts'
import { nearest } from '../../edge/text/nearest.ts'
import { printable } from '../../edge/text/printable.ts'
import { FileError } from '../../edge/files/text-file.ts'
import { parseEnvFile } from '../../config/env-file.ts'
import type { OwnFlag } from '../../hub/door.ts'
import { envTwin, type Flag, type FlagContext, Reason, UsageError } from '../../config/flag.ts'
import { domainDefaults } from './domain-flags.ts'
import { flagsByName } from './flags.ts'
import { folderDefaults, hasFile, settingsName } from './folder-defaults.ts'
import { lastFlags, serverFlags } from './server-flags.ts'

/** A flag's raw text and parsed value, from any source. It may hold a password; `doubts` about its file do not. */
export type Setting = Readonly<{ text: string | null; value: unknown; doubts?: readonly string[] }>

/** One setting per flag, keyed by the flag's name. */
export type Settings = Readonly<Record<string, Setting>> &
  Readonly<Record<keyof typeof serverFlags | keyof typeof lastFlags, Setting>>

/** Maximum length of a value quoted in a message, in characters. */
const maxShown = 60

const fileVariables = new Set([
  ...Array.from(flagsByName.keys(), envTwin),
  ...databaseVariables,
  ...unsupportedVariables,
])

/**
 * Reads each flag's value from the command line (`texts`), else the environment, else the -config file, else
 * its default. -domain changes some defaults. With -data some defaults come from the folder; that of -origin only if the command `servesPages`.
 * @throws UsageError
 */
export function readSettings(
  texts: ReadonlyMap<string, string>,
  env: Env,
  host: Host,
  servesPages = false,
): Settings {
  const first = withFile(texts.get('config'), env, host)
  const folder = readSetting(['data', serverFlags.data], texts.get('data'), first).value as string | null
  const given = new Map(texts)
  if (folder !== null && !first.file && hasFile(join(folder, settingsName)))
    given.set('config', join(folder, settingsName))
  const context = first.file ? first : withFile(given.get('config'), env, host)
  const read = (name: string, flag: Flag<unknown>): Setting =>
    readSetting([name, flag], given.get(name), context)
  const isSet = (name: string): boolean => given.has(name) || Boolean(context.env[envTwin(name)])
  const domain = read('domain', serverFlags.domain).value as string | null
  if (domain !== null) {
    if (!isSet('listen')) given.set('listen', ':443')
    const listen = read('listen', serverFlags.listen).value as ListenAddress
    for (const [name, text] of domainDefaults(domain, listen, read('origin', serverFlags.origin).text))
      if (!isSet(name)) given.set(name, text)
  }
  const ofFolder: Record<string, Setting> = {}
  if (folder !== null) {
    if (isSet('dburl'))
      throw new UsageError(`-data has a database of its own: leave out -dburl and ${envTwin('dburl')}`)
    given.set('data', folder)
    const valueOf = (name: 'listen' | 'tlscert'): unknown => read(name, serverFlags[name]).value
    for (const [name, text] of folderDefaults(folder, valueOf))
      if (!isSet(name) && (servesPages || name !== 'origin')) given.set(name, text)
    // No PG* variable applies to it.
    ofFolder['dburl'] = readSetting(['dburl', serverFlags.dburl], given.get('dburl'), { ...context, env: {} })
  }
  const settings = Object.fromEntries(
    Array.from(flagsByName, ([name, flag]) => [name, ofFolder[name] ?? read(name, flag)]),
  ) as Settings
  return { ...settings, config: { ...settings.config, doubts: context.doubts } }
}

/**
 * Reads a command's own flags from the command line, falling back to their defaults.
 *
 * @throws UsageError
 */
export function readOwnFlags(
  flags: Readonly<Record<string, OwnFlag>>,
  texts: ReadonlyMap<string, string>,
  host: Host,
): Readonly<Record<string, unknown>> {
  const context = { env: {}, host, file: null, doubts: [] }
  const read = (flag: readonly [string, OwnFlag]) => readSetting(flag, texts.get(flag[0]), context).value
  return Object.fromEntries(Object.entries(flags).map((flag) => [flag[0], read(flag)]))
}

/** The PostgreSQL connection variables, from the environment and the -config file. */
export function databaseEnvironment(texts: ReadonlyMap<string, string>, env: Env, host: Host): Env {
  const merged = withFile(texts.get('config'), env, host).env
  return Object.fromEntries(databaseVariables.map((name) => [name, merged[name]]))
}

function withFile(given: string | undefined, env: Env, host: Host): FlagContext {
  const doubts: string[] = []
  const none = { env, host, file: null, doubts }
  const { value: path } = readSetting(['config', lastFlags.config], given, none)
  if (typeof path !== 'string') return none
  const where = given === undefined ? ` (from ${envTwin('config')})` : ''
  const refuse = (reason: string): never => {
    throw new UsageError(`-config${where} takes ${lastFlags.config.takes}: ${path}${reason}`)
  }
  const variables = new Map<string, string>()
  try {
    const text = host.readFile(path) ?? refuse(cannotRead(path, host).slice(path.length))
    for (const { name, value, line, hasRemark } of parseEnvFile(text)) {
      if (!fileVariables.has(name) || name === envTwin('config')) refuse(`: ${unknownVariable(name, line)}`)
      variables.set(name, value)
      if (hasRemark)
        doubts.push(
          `-config: in line ${line} of ${path}, the # and what follows are part of ${name}: put a comment on its own line, or the value in quotes`,
        )
    }
  } catch (error) {
    if (error instanceof UsageError) throw error
    if (error instanceof FileError) refuse(error.message.slice(path.length))
    refuse(`: ${error instanceof Error ? error.message : 'unusable'}`)
  }
  const merged = Array.from(fileVariables, (name) => [name, env[name] || variables.get(name)])
  return { env: Object.fromEntries(merged) as Env, host, file: { path, variables }, doubts }
}

function unknownVariable(name: string, line: number): string {
  const what = /^[A-Z][A-Z0-9_]{0,30}$/.test(name) ? name : 'what it sets'
  const meant = nearest(name, [...fileVariables])
  const hint = meant && meant !== name ? `: did you mean ${meant}?` : ''
  return `line ${line}: ${what} is no variable of Plenum's or PostgreSQL's that may stand there${hint}`
}

/** Uses the flag, else its environment variable unless that is empty, else the default. */
function readSetting(
  [name, flag]: readonly [string, OwnFlag & Partial<Flag<unknown>>],
  given: string | undefined,
  context: FlagContext,
): Setting {
  const twin = context.env[envTwin(name)] || undefined
  const text = given ?? twin ?? flag.default
  if (text === null) return { text, value: null }
  try {
    if (given === '' && flag.filled) throw new Reason('nothing was given')
    return { text, value: flag.parse(text, context) }
  } catch (error) {
    const inFile = context.file?.variables.get(envTwin(name)) === twin ? ` in ${context.file?.path}` : ''
    const where = given === undefined && twin !== undefined ? ` (from ${envTwin(name)}${inFile})` : ''
    const reason = error instanceof Reason ? `: ${error.message}` : ''
    // Command-line values are safe to echo, unless they look like a secret meant for another flag.
    const shown = given !== undefined && given !== '' && !flag.secret && !/@|pass/i.test(given)
    const was =
      shown && flag.mayEcho?.(given) !== false ? `; ${printable(given.slice(0, maxShown))} was given` : ''
    throw new UsageError(`-${name}${where} takes ${flag.takes}${reason}${was}`, { cause: error })
  }
}

/**
 * Compares the running settings with newly read ones. `taken` has the changes that apply at run time, with
 * their values; `later` names those that need a restart. `settings` is the result of applying `taken`.
 */
export function compareSettings(
  running: Settings,
  read: Settings,
): { taken: Record<string, string>; later: string[]; settings: Settings } {
  const changed = Array.from(flagsByName.keys()).filter(
    (name) => !isDeepStrictEqual(comparable(running[name]?.value), comparable(read[name]?.value)),
  )
  // The certificate files can change at run time, but turning TLS on or off needs a restart.
  const takes = (name: string): boolean =>
    (flagsByName.get(name)?.live ?? false) &&
    (!['tlscert', 'tlskey'].includes(name) ||
      (running[name]?.value === null) === (read[name]?.value === null))
  const taken = changed.filter(takes)
  return {
    taken: Object.fromEntries(taken.map((name) => [name, read[name]?.text ?? ''])),
    later: changed.filter((name) => !takes(name)),
    settings: { ...running, ...Object.fromEntries(taken.map((name) => [name, read[name]])) } as Settings,
  }
}

/** A value without its own functions, which are made anew by each reading. */
function comparable(value: unknown): unknown {
  if (typeof value !== 'object' || value === null || Object.getPrototypeOf(value) !== Object.prototype)
    return value
  return Object.entries(value).filter(([, part]) => typeof part !== 'function')
}
