import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { changedSince } from './changed.ts'

async function succeeds(program: string, args: string[]): Promise<boolean> {
  const [code] = (await once(spawn(program, args, { stdio: 'inherit' }), 'exit')) as [number | null]
  return code === 0
}

/** Runs a package.json script, and resolves to whether it succeeded. */
export const runScript = (name: string, ...args: string[]): Promise<boolean> =>
  succeeds('npm', ['run', '--silent', name, '--', ...args])

/** Resolves to whether the build is good. */
export const buildIfChanged = (): Promise<boolean> => succeeds(process.execPath, ['build/if-changed.js'])

/** The source files that differ from the last commit; null outside a Git checkout. */
function changedFiles(): string[] | null {
  try {
    return changedSince('HEAD').filter((file) => /\.tsx?$/.test(file) && existsSync(file))
  } catch {
    return null
  }
}

/**
 * Does what `npm run check` does, and resolves to whether it passed. The lint rules that need types take most
 * of the time, so here they check only the files that differ from the last commit.
 */
export async function checkQuickly(): Promise<boolean> {
  const changed = changedFiles()
  if (changed === null) return await runScript('check')
  if (!(await runScript('check:basic')) || !(await runScript('lint'))) return false
  return changed.length === 0 || (await runScript('lint', '--type-aware', ...changed))
}
