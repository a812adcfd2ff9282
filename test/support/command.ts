import { runPlenum } from './server.ts'

/**
 * Runs a door's command in this process, which saves starting the program. Other commands, and all commands on another
 * runtime or build, get a process. Use `runPlenum` if the process, its environment or its streams are the subject, and for
 * what only the build has: `verify` of an archive or a page.
 */
export async function runCommand(args: string[]): ReturnType<typeof runPlenum> {
  const { PLENUM_RUNTIME = 'node', PLENUM_BUNDLE } = process.env
  if (PLENUM_RUNTIME !== 'node' || PLENUM_BUNDLE) return await runPlenum(args)
  // Loading the source costs as much as a few starts, so a file that runs no command does not load it.
  const { runInProcess } = await import('./in-process.ts')
  return (await runInProcess(args)) ?? (await runPlenum(args))
}
