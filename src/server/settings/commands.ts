import { contents, file, type Flag, onOff, Reason } from '../../config/flag.ts'
import { commandsOfDoors } from '../../door-commands.ts'
import { doors, mainDoor } from '../../doors.ts'
import type { Door, DoorCommand, LocalCommand, StagedCommand } from '../../hub/door.ts'
import { statusCommand } from '../../hub/nodes/status-command.ts'
import { offsiteCommand } from '../offsite/command.ts'

/**
 * A command's documentation. `args` follows its name in the usage ('' for none); `flags` are its own flags.
 */
export type Command = Readonly<{
  name: string
  args: string
  help: string
  manual: string
  flags?: StagedCommand['flags']
}>

/** Commands that run against the database: off-site backups, the nodes' status, and the doors' commands. */
export const doorCommands: readonly DoorCommand[] = [
  offsiteCommand,
  statusCommand,
  ...commandsOfDoors.flatMap(({ commands = [] }) => commands),
]

/** Commands that need only their arguments. */
export const localCommands: readonly LocalCommand[] = commandsOfDoors.flatMap(
  ({ localCommands = [] }) => localCommands,
)

/** Commands that start their own servers. */
export const stagedCommands: readonly StagedCommand[] = commandsOfDoors.flatMap(
  ({ stagedCommands = [] }) => stagedCommands,
)

const real = {
  ...onOff,
  help: 'this is the real server, not a trial: running votes go on, and voters are told',
}
const copy = { ...onOff, help: 'this is a trial: no link makes it the real server' }
const key: Omit<Flag<string | null>, 'meaning'> = {
  ...contents,
  secret: true,
  takes: 'a file',
  help: 'the key of an off-site backup; without it, the key is asked for',
  parse(text, context) {
    if (/^AGE-SECRET/i.test(text)) throw new Reason('leave it out to type the key itself')
    return contents.parse(text, context)
  },
}

/** Commands whose one argument is a backup's file. */
export const backupCommands = [
  {
    name: 'backup',
    args: 'FILE',
    help: 'write everything into one file, the signing key included',
    manual:
      "Writes all of Plenum's tables as they are at one moment, the key of -signkey and, with -data, the settings into FILE, or to standard output for -. The server may run meanwhile. An earlier backup of the same association is replaced once the new one is whole, unless the association has become empty; no other file is. A damaged backup is kept under another name. A site's database is refused: it needs pg_dump.",
  },
  {
    name: 'restore',
    args: 'FILE',
    help: 'fill a new folder or an empty database from a backup',
    manual:
      'Fills a new folder (-data) or an empty database from the backup in FILE, or on standard input for -, wholly or not at all. PostgreSQL may be of another version, and Plenum newer. Without -data the signing key is written as signing.pem into the folder of -files. If a vote is not over, mail waits or backups go off-site, the server starts as a copy that sends and counts nothing, unless -real is given. A copy becomes the real server when a valid link reaches it at the address in the backup, unless -copy is given.',
    flags: {
      real,
      copy,
      key,
      files: {
        ...file,
        value: 'DIR',
        default: '.',
        takes: 'a folder',
        help: 'without -data, the folder that gets the signing key',
      },
    },
  },
] as const satisfies readonly Command[]

/** All commands, in the order in which they are shown. */
export const commands: readonly Command[] = [
  {
    name: 'serve',
    args: '',
    help: `serve ${mainDoor.rooms}`,
    manual: `Serves ${mainDoor.rooms}. This is the default command.`,
  },
  {
    name: 'migrate',
    args: '',
    help: "create or update Plenum's tables, then exit",
    manual: [
      'Creates the schema plenum in the database, or brings it up to date.',
      ...doors.flatMap(({ schema }: Door) => schema.makeManual ?? []),
    ].join(' '),
  },
  {
    name: 'check',
    args: '',
    help: 'check configuration and database, then exit',
    manual:
      'Does the same as migrate, then checks the configuration, the socket folders, the database and its privileges, and writes to each table in a transaction that is rolled back. If anything is missing, it prints the statements to run. While an older version serves from the database, it only reads the settings.',
  },
  {
    name: 'health',
    args: '',
    help: 'ask the server at -adminlisten or -listen if it is ready',
    manual: 'Asks the server at -adminlisten, or else -listen, whether it is ready.',
  },
  ...backupCommands,
  {
    name: 'rebuild',
    args: '[FILE]',
    help: "move the folder of -data to the machine's newest PostgreSQL",
    manual:
      "Moves the folder of -data to the newest PostgreSQL of this machine, by a backup and a restore, and keeps the old files unless they may hold a vote's secrets and the backup has all their data. The server must be stopped. With FILE, the folder gets that backup's data instead of its own, as by restore.",
    flags: { real, copy, key },
  },
  ...doorCommands,
  ...stagedCommands,
  ...localCommands,
  {
    name: 'version',
    args: '',
    help: 'print the version',
    manual: 'Prints the version, the runtime, and the commit that was built.',
  },
  {
    name: 'help',
    args: '[SUBJECT]',
    help: 'print the usage text',
    manual:
      'Prints the usual ways to start, and names the subjects. With a command or a subject it prints their flags, and with "all" every flag.',
  },
]
