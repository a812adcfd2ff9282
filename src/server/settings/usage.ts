// The texts of `plenum help`.

import { doors } from '../../doors.ts'
import { type Command, commands } from './commands.ts'
import { flags } from './flags.ts'
import { lastFlags, serverFlags } from './server-flags.ts'

const meetingServerFlags = ['origin', 'behindproxy', 'dburl', 'listen', 'profilelisten']

const flagsBySubject: ReadonlyMap<string, readonly string[]> = new Map([
  ['server', Object.keys({ ...serverFlags, ...lastFlags })],
  ...doors.map((door) => [door.name, Object.keys(door.flags.flags)] as const),
])

const flagSyntax = `Flags take one dash or two, and their value after a space or =. In parentheses is the environment
variable that counts when the flag is not given.`

function flagLines(names: readonly string[]): string[] {
  return flags
    .filter(({ name }) => names.includes(name))
    .flatMap(({ name, env, value, default: normal, help }) => {
      const twin = `${env}${normal === null ? ', required by serve and check' : normal === '' ? '' : `, default ${normal}`}`
      return [`  -${name}${value === null ? '' : ` ${value}`}  (${twin})`, `        ${help}`]
    })
}

function commandLine({ name, args, help }: Command): string {
  const width = 36
  const called = `plenum ${name}${args && ` ${args}`}`
  return called.length < width ? `${called.padEnd(width)}${help}` : `${called}\n${' '.repeat(width)}${help}`
}

function ownFlagLines({ name, flags = {} }: Command): string[] {
  const lines = Object.entries(flags).flatMap(([flag, { value, default: normal, help }]) => [
    `  -${flag}${value === null ? '' : ` ${value}`}${normal && value !== null ? `  (default ${normal})` : ''}`,
    `        ${help}`,
  ])
  return lines.length === 0 ? [] : [`\n${name} has these besides:\n`, ...lines]
}

const wrapped = (text: string): string[] =>
  (text.match(/\S.{0,95}(?=\s|$)/g) ?? []).map((line) => `  ${line}`)

const overview = (): string[] => [
  'usage: plenum -data DIR                      serve an association from one folder, on this machine',
  '       plenum -data DIR -domain NAME         the same, in public under https',
  '       plenum -origin ORIGIN -dburl URL      serve pgeu-system, in place of pgeu-meetingserver',
  '       plenum COMMAND [arguments] [flags]',
  '\nThe flags of pgeu-meetingserver:',
  ...flagLines(meetingServerFlags),
  '\nCommands:',
  ...wrapped(commands.map(({ name }) => name).join(', ')),
  '\nMore:',
  '  plenum help commands    what each command does',
  '  plenum help COMMAND     one command, with its own flags',
  `  plenum help SUBJECT     the flags of: ${[...flagsBySubject.keys()].join(', ')}`,
  '  plenum help all         every command and flag',
]

function linesAbout(subject: string): string[] {
  if (subject === 'commands') return commands.map(commandLine)
  if (subject === 'all')
    return [
      ...commands.map(commandLine),
      `\n${flagSyntax}\n`,
      ...flagLines(flags.map(({ name }) => name)),
      ...commands.flatMap(ownFlagLines),
    ]
  const command = commands.find(({ name }) => name === subject)
  const names = flagsBySubject.get(subject)
  if (!command && !names) return overview()
  return [
    ...(command ? [`${commandLine(command)}\n`, ...wrapped(command.manual), ...ownFlagLines(command)] : []),
    ...(names ? [`\n${flagSyntax}\n`, ...flagLines(names)] : []),
  ]
}

/** An unknown subject gets the overview, which names the subjects. */
export const usage = (subject = ''): string => `${linesAbout(subject).join('\n').trimStart()}\n`
