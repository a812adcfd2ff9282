import { cp, symlink } from 'node:fs/promises'
import { join } from 'node:path'
import { root } from './manual.ts'

/** Copies all that build/build.js reads into a folder, where a test can change it. */
export async function copySource(folder: string): Promise<void> {
  for (const part of ['src', 'build', 'docs', 'patches', 'package.json', 'package-lock.json', 'LICENSE'])
    await cp(join(root, part), join(folder, part), { recursive: true })
  await symlink(join(root, 'node_modules'), join(folder, 'node_modules'))
}
