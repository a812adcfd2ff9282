import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { chmod, mkdir, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { findCommit } from './commit.js'
import { buildHelp } from './help.js'
import { buildPages } from './pages.js'
import { buildProgram, buildThread } from './program.js'
import { checkPatches } from './check-patches.js'

// Arguments: [bundle file [file to write the list of its contents to]]
const [, , bundle = 'dist/plenum.js', contents] = process.argv
const { version, engines } = JSON.parse(readFileSync('package.json', 'utf8'))
const oldestNode = Number.parseInt(engines.node.replace('>=', ''), 10)
const commit = findCommit()
// Scripts read the version and the runtime by their places, so the commit comes last.
const commitNote = commit ? ` (commit ${commit})` : ''

checkPatches()
const { pages, modules, parts, style, metafiles } = await buildPages()
const htmlOf = ({ brotli }) => brotliDecompressSync(Buffer.from(brotli, 'base64'))
const pageHash = createHash('sha256').update(htmlOf(pages.meeting)).digest('hex')
const thread = await buildThread()
const { script, sourceMap, metafile } = await buildProgram({
  oldestNode,
  define: {
    PLENUM_VERSION: JSON.stringify(version),
    PLENUM_COMMIT_NOTE: JSON.stringify(commitNote),
    PLENUM_PAGES: JSON.stringify(pages),
    PLENUM_PAGE_HASH: JSON.stringify(pageHash),
    PLENUM_MODULES: JSON.stringify(modules),
    PLENUM_PARTS: JSON.stringify(parts),
    PLENUM_THREAD: JSON.stringify({ script: thread.script }),
    PLENUM_HELP: JSON.stringify({ packed: buildHelp() }),
    PLENUM_STYLE: JSON.stringify({ text: style }),
  },
})

await mkdir(dirname(bundle), { recursive: true })
await writeFile(bundle, script)
await writeFile(`${bundle}.map`, sourceMap)
await chmod(bundle, 0o755)
if (contents) {
  const checkPage = htmlOf(pages.check).toString()
  await writeFile(
    contents,
    JSON.stringify({
      ...inOneFile([metafile, thread.metafile, ...metafiles]),
      pageHash,
      checkPage,
      tellerPage: htmlOf(pages.teller).toString(),
      pages,
      parts,
    }),
  )
}

/** Merges the esbuild metafiles of several builds, as if one build had produced one file. */
function inOneFile(metafiles) {
  const inputs = Object.assign({}, ...metafiles.map(({ inputs }) => inputs))
  const parts = metafiles.flatMap(({ outputs }) => Object.values(outputs).map(({ inputs }) => inputs))
  // Skip inputs that are not files: constants, a part's imports from its page, and Node's modules in a page.
  const inside = Object.entries(Object.assign({}, ...parts)).filter(
    ([name]) => !/^(<define|page|\(disabled\)):/.test(name),
  )
  return { inputs, outputs: { 'plenum.js': { inputs: Object.fromEntries(inside) } } }
}
