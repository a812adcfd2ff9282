import type { Metafile } from 'esbuild'

/** The helpers that use the runner's PostgreSQL or the built server. */
const impureHelper = /^test\/support\/(database|server|fetch)\.ts$/

/** Whether a test needs neither a build nor a database, judged by all that it imports. */
export function isPureTest(test: string, inputs: Metafile['inputs']): boolean {
  const reached = new Set([test])
  for (const file of reached)
    for (const { path, external } of inputs[file]?.imports ?? []) {
      // Nothing tells what another process will need. Those of the source are not the built server.
      if (path === 'node:child_process' && !file.startsWith('src/')) return false
      if (impureHelper.test(path)) return false
      if (!external) reached.add(path)
    }
  return true
}
