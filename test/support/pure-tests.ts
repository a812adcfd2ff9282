import type { Metafile } from 'esbuild'

/** The helpers that use the runner's PostgreSQL or the built server. */
const impureHelper = /^test\/support\/(database|server|fetch)\.ts$/

/** A file, and all files of the checkout that it imports, directly or not. */
export function importsOf(start: string, inputs: Metafile['inputs']): Set<string> {
  const reached = new Set([start])
  for (const file of reached)
    for (const { path, external } of inputs[file]?.imports ?? []) if (!external) reached.add(path)
  return reached
}

/** Whether a test needs neither a build nor a database, judged by all that it imports. */
export function isPureTest(test: string, inputs: Metafile['inputs']): boolean {
  // Nothing tells what another process will need. Those of the source are not the built server.
  const startsProcess = (file: string): boolean =>
    !file.startsWith('src/') && inputs[file]?.imports.some(({ path }) => path === 'node:child_process')
  return ![...importsOf(test, inputs)].some((file) => impureHelper.test(file) || startsProcess(file))
}
