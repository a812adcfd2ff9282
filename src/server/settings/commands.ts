import { doors, mainDoor } from '../../doors.ts'
import type { Door, DoorCommand, LocalCommand, StagedCommand } from '../../hub/door.ts'
import { statusCommand } from '../../hub/nodes/status-command.ts'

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

/** Commands that run against the database: the nodes' status, and the doors' commands. */
export const doorCommands: readonly DoorCommand[] = [
  statusCommand,
  ...doors.flatMap(({ commands = [] }: Door) => commands),
]

/** Commands that need only their arguments. */
export const localCommands: readonly LocalCommand[] = doors.flatMap(
  ({ localCommands = [] }: Door) => localCommands,
)

/** Commands that start their own servers. */
export const stagedCommands: readonly StagedCommand[] = doors.flatMap(
  ({ stagedCommands = [] }: Door) => stagedCommands,
)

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
      'Does the same as migrate, then checks the configuration, the socket folders, the database and its privileges, and writes to each table in a transaction that is rolled back. If anything is missing, it prints the statements to run.',
  },
  {
    name: 'health',
    args: '',
    help: 'ask the server at -adminlisten or -listen if it is ready',
    manual: 'Asks the server at -adminlisten, or else -listen, whether it is ready.',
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
  { name: 'help', args: '', help: 'print the usage text', manual: 'Prints the usage text.' },
]
