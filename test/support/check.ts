import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { existsSync } from 'node:fs'
import { changedSince } from './changed.ts'

/** Runs a package.json script, and resolves to whether it succeeded. */
export async function runScript(name: string, ...args: string[]): Promise<boolean> {
  const child = spawn('npm', ['run', '--silent', name, '--', ...args], { stdio: 'inherit' })
  const [code] = (await once(child, 'exit')) as [number | null]
  return code === 0
}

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
  if (!(await runScript('check:basic'))) return false
  return changed?.length === 0 || (await runScript('check:typed', ...(changed ?? [])))
}
