import { type ChildProcess, fork } from 'node:child_process'
import { mkdtempSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { buildSync } from 'esbuild'
import { tether } from '../src/edge/process/tether.ts'
import { sized } from './size.ts'

const bundles = new Map<string, string>()
let folder: string | undefined

/** Bundles a program of the benchmarks once, because compiling it at each start would take longer than many steps. */
export function bundleOf(source: string): string {
  const known = bundles.get(source)
  if (known !== undefined) return known
  if (folder === undefined) {
    const made = (folder = mkdtempSync(join(tmpdir(), 'plenum-bench-')))
    process.once('exit', () => rmSync(made, { recursive: true, force: true }))
  }
  const outfile = join(folder, `${source.replaceAll(/\W/g, '-')}.mjs`)
  buildSync({
    entryPoints: [source],
    outfile,
    bundle: true,
    platform: 'node',
    format: 'esm',
    banner: {
      js: "import { createRequire as requireFrom } from 'node:module'\nconst require = requireFrom(import.meta.url)",
    },
    logLevel: 'warning',
  })
  bundles.set(source, outfile)
  return outfile
}

/** Starts a part of the load in a process of its own, which ends with this one. */
export function forkWorker(source: string, args: readonly string[] = []): ChildProcess {
  const child = fork(bundleOf(source), [...args, ...sized([], ['--tiny'])], { execArgv: [] })
  tether(child, 'KILL')
  return child
}
