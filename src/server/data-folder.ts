import { mkdir, stat } from 'node:fs/promises'
import { join } from 'node:path'
import { exists } from '../db/local/account.ts'
import { LocalPostgres, type LocalOptions } from '../db/local/local-postgres.ts'
import { lacksAll } from '../db/rights.ts'
import { SetupError } from '../db/schema.ts'
import { doors } from '../doors.ts'
import { whyUnwritable, writeWhole } from '../edge/write-file.ts'
import type { Door } from '../hub/door.ts'
import { runCommand, withDatabase } from './commands.ts'
import { doorCommands } from './settings/commands.ts'
import type { Config } from './settings/config.ts'
import { folderFiles, postgresName, settingsName } from './settings/folder-defaults.ts'

const firstSettings = `# Plenum's settings: one NAME=value a line. "plenum help" lists the variables. Restart Plenum after a change.
# Where it listens. :8199 lets the other devices of your network in:
#PLENUM_LISTEN=127.0.0.1:8199
# Behind a web server, the address in members' browsers:
#PLENUM_ORIGIN=https://meetings.example.org
#PLENUM_BEHINDPROXY=true
`

/** Commands that may make a folder. For the others a missing one is a mistyped path. */
const makers = new Set(['serve', 'init', 'restore'])

/**
 * Opens the data folder for a command: makes what is missing, and starts its PostgreSQL unless that runs. The settings
 * have to be read again afterwards.
 *
 * @throws SetupError
 */
export async function openFolder(
  folder: string,
  command: string,
  { machine, log }: Omit<LocalOptions, 'alone'>,
): Promise<LocalPostgres> {
  const postgres = join(folder, postgresName)
  try {
    if (makers.has(command)) await mkdir(folder, { recursive: true, mode: 0o700 })
    else await stat(join(postgres, 'data'))
    const alone = command === 'serve' || command === 'restore'
    const local = await LocalPostgres.open(postgres, { machine, log, alone })
    // A restore brings its own files.
    if (!makers.has(command) || command === 'restore') return local
    for (const { name, make } of [...folderFiles, { name: settingsName, make: () => firstSettings }]) {
      const file = join(folder, name)
      if (!(await exists(file)) && (await writeWhole(file, [make()], { replace: false, asFolder: true })))
        log({ level: 'info', event: 'fileMade', file })
    }
    return local
  } catch (error) {
    if (!(error instanceof Error && 'syscall' in error)) throw error
    if ('code' in error && error.code === 'ENOENT' && !makers.has(command))
      throw new SetupError(
        `-data: ${folder} is not a folder of Plenum's; "plenum -data" or "plenum init -data" makes a new one`,
      )
    throw new SetupError(`-data: ${folder} cannot be used: ${whyUnwritable(error)}`, { cause: error })
  }
}

/** Does what `plenum init` does if the database has no members' tables yet, and returns the organiser's link; else null. */
export async function initialiseFolder(config: Config): Promise<string | null> {
  const foreign = doors.flatMap(({ schema }: Door) => schema.foreign ?? [])
  const init = doorCommands.find(({ name }) => name === 'init')
  const lacks = await withDatabase(config, (sql) =>
    Promise.all(foreign.map((tables) => lacksAll(sql, tables))),
  )
  if (!init || lacks.includes(false)) return null
  const { text, ok } = await runCommand(config, init, null)
  if (!ok) throw new SetupError(text)
  return text
}
