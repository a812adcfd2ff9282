import { type ChildProcess, spawn } from 'node:child_process'
import type { Config } from './settings/config.ts'
import type { Settings } from './settings/settings.ts'
import type { Staged } from './settings/staged.ts'
import { type Env, toDatabase } from '../db/conninfo.ts'
import { SetupError } from '../db/schema.ts'
import { tether } from '../edge/process/tether.ts'
import type { Stage } from '../hub/door.ts'
import { maxDatabaseConnections } from './node.ts'

/** Describes the running program, and how to start another instance. */
export type Program = Readonly<{
  version: string
  runtime: string
  /** The runtime's executable, and its arguments up to the script. */
  file: string
  args: readonly string[]
  env: Env
}>

type Given = { staged: Staged; config: Config; settings: Settings }

/** Environment variables that apply to one process only, or are set afresh for the child. */
const notInherited = /^(PLENUM_|PG|LISTEN_|NOTIFY_SOCKET$|WATCHDOG_|JOURNAL_STREAM$)/

/**
 * Builds the context for a command that starts its own servers. Throws `SetupError` if no database is
 * configured.
 */
export function openStage(
  { staged, config, settings }: Given,
  { version, runtime, file, args, env }: Program,
  { say, signal }: Pick<Stage, 'say' | 'signal'>,
): Stage {
  const { database } = config
  if (!database) throw new SetupError('this needs a database, and -dburl is none')
  const inherited = Object.entries(env).filter(([name]) => !notInherited.test(name))
  const told = Object.entries(staged.env).filter(([, value]) => value !== undefined)
  return {
    ...{ database, version, runtime, say, signal },
    connections: maxDatabaseConnections,
    launch({ socket, admin, database: name }): ChildProcess {
      const own = [`-listen=${socket}`, `-adminlisten=${admin}`, '-socketmode=0666', '-logformat=json']
      const child = spawn(file, [...args, 'serve', ...staged.args, ...own], {
        stdio: ['ignore', 'ignore', 'pipe'],
        // Ctrl-C must reach only the parent, which then stops the child.
        detached: true,
        env: Object.fromEntries([
          ...inherited,
          ...told,
          // The password file may have an entry only for the configured database.
          ...(database.password === null ? [] : [['PGPASSWORD', database.password]]),
          ['PLENUM_DBURL', toDatabase(settings.dburl.text ?? '', name)],
        ]) as NodeJS.ProcessEnv,
      })
      tether(child, 'KILL')
      return child
    },
  }
}
