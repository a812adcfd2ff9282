import { execFileSync } from 'node:child_process'
import { mkdir, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { fileURLToPath } from 'node:url'
import { builtBundle } from '../../support/server.ts'
import type { Rule } from './judge.ts'
import { notesIn060 } from './rules/0.6.0-notes.ts'
import { resultsIn060 } from './rules/0.6.0-results.ts'
import { changesIn070 } from './rules/0.7.0.ts'
import { electionsIn060, electionsIn070 } from './rules/elections.ts'

/** `unknownFields` are left out of the scripts. `rules` name what has changed since on purpose. */
export type Release = Readonly<{ version: string; commit: string; unknownFields: string[]; rules: Rule[] }>

/** A bundle, and the checkout that has its texts. */
export type Build = Readonly<{ bundle: string; checkout: string }>

/** The oldest comes first. */
export const releases: readonly Release[] = [
  {
    version: '0.5.0',
    commit: '61c430049de17dbbfe3b86d17fa4eca50831f7f9',
    unknownFields: ['relation', 'purpose', 'inherits'],
    rules: [...resultsIn060, ...notesIn060, ...electionsIn060, ...changesIn070, ...electionsIn070],
  },
  {
    version: '0.6.0',
    commit: '34cada2519cc7a5e5a133ab23f1d78763d9fbee4',
    unknownFields: [],
    rules: [...changesIn070, ...electionsIn070],
  },
  {
    version: '0.7.0',
    commit: 'a02696a4e6ce5e22424a510e6b3f7a31c60772cf',
    unknownFields: [],
    rules: [],
  },
  {
    version: '0.8.0',
    commit: '55ebdc76d100e3af79ab821987b56bc9da49fcbe',
    unknownFields: [],
    rules: [],
  },
]

export const lastRelease = releases.at(-1)

const root = fileURLToPath(new URL('../../..', import.meta.url))

export const today: Build = { bundle: builtBundle, checkout: root }

/** Fills the folder with a commit's files, and with today's packages. */
export async function checkOut(commit: string, folder: string): Promise<void> {
  await mkdir(folder, { recursive: true })
  const archive = join(folder, 'release.tar')
  try {
    execFileSync('git', ['archive', '--output', archive, commit], { cwd: root })
  } catch (cause) {
    throw new Error(`this needs a git clone that has the commit ${commit}`, { cause })
  }
  execFileSync('tar', ['-xf', archive], { cwd: folder })
  for (const packages of ['node_modules', 'test/api-client/node_modules'])
    await symlink(join(root, packages), join(folder, packages))
}

/** Builds a release from git, below this folder. */
export async function buildRelease({ version, commit }: Release, folder: string): Promise<Build> {
  const checkout = join(folder, version)
  await checkOut(commit, checkout)
  execFileSync(process.execPath, ['build/build.js'], { cwd: checkout, stdio: 'inherit' })
  return { bundle: join(checkout, 'dist', 'plenum.js'), checkout }
}
