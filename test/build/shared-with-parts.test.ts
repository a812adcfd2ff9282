import assert from 'node:assert/strict'
import { resolve } from 'node:path'
import { test } from 'node:test'
import { build } from 'esbuild'
import { findShared, takenFromPage } from '../../build/shared-with-parts.js'

const folder = 'src/page/client/long-vote'
const options = {
  outdir: 'out',
  write: false,
  bundle: true,
  metafile: true,
  format: 'esm',
  logLevel: 'silent',
} as const
const pageWith = (...files: string[]) => ({ inputs: Object.fromEntries(files.map((file) => [file, {}])) })

/** Builds a part of the page of a written vote, and returns the files of which it has a copy. */
async function buildPart(contents: string): Promise<string[]> {
  const shared = await findShared('long-vote', pageWith(`${folder}/hooks.ts`), options)
  const stdin = { contents, resolveDir: resolve(folder) }
  const { metafile } = await build({ ...options, stdin, plugins: [takenFromPage(shared)] })
  return Object.keys(metafile.inputs).filter((file) => file.startsWith('src/page/'))
}

test('a part takes from its page what that passes on, and brings the rest itself', async () => {
  assert.deepEqual(await buildPart("export { request } from '../kit/request.ts'"), [])
  assert.deepEqual(await buildPart("export { Contained } from '../kit/contained.tsx'"), [
    'src/page/client/kit/talk/texts.ts',
    'src/page/client/kit/contained.tsx',
  ])
})

test('a part that uses a name which its page does not pass on is not built', async () => {
  await assert.rejects(buildPart("export { Contained } from './hooks.ts'"), /Contained/)
  await assert.rejects(buildPart("import * as hooks from './hooks.ts'; hooks.Contained()"), /Contained/)
})

test('a page with parts has one list of what it passes on', async () => {
  const page = pageWith(`${folder}/hooks.ts`, 'src/page/client/live/hooks.ts')
  await assert.rejects(findShared('long-vote', page, options), /needs one hooks\.ts, but it has 2/)
})
