import { build } from 'esbuild'
import { target } from './browsers.js'

/** The pages' way of keeping drafts, as a script for the forms that the server writes itself. */
export async function buildDraftScript() {
  const { outputFiles } = await build({
    entryPoints: ['src/page/client/kit/drafts/document.ts'],
    write: false,
    bundle: true,
    minify: true,
    format: 'iife',
    target,
  })
  return outputFiles[0].text.trim()
}
