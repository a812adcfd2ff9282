import { execFile } from 'node:child_process'
import { existsSync } from 'node:fs'
import { mkdtemp, readFile, rename } from 'node:fs/promises'
import { join } from 'node:path'
import { promisify } from 'node:util'
import type { Metafile } from 'esbuild'

/** What build/build.js says is in a bundle. Pages and parts are compressed, in Base64. */
type Contents = Metafile & { pages: Record<string, { brotli: string }>; parts: Record<string, string> }

/** Returns a build that is independent of the one in dist. The first test file to ask makes it for the whole run. */
export async function secondBuild(): Promise<{ bundle: Buffer; contents: Contents }> {
  const folder = process.env['PLENUM_TEST_SECOND_BUILD']
  if (!folder) throw new Error('this test needs the runner: npm test -- NAME')
  if (!existsSync(folder)) {
    const draft = await mkdtemp(`${folder}-`)
    const files = [join(draft, 'plenum.js'), join(draft, 'contents.json')]
    await promisify(execFile)(process.execPath, ['build/build.js', ...files])
    await rename(draft, folder).catch((error: unknown) => {
      // Another test file may have finished the same build meanwhile.
      if (!existsSync(folder)) throw error
    })
  }
  const contents = JSON.parse(await readFile(join(folder, 'contents.json'), 'utf8')) as Contents
  return { bundle: await readFile(join(folder, 'plenum.js')), contents }
}
