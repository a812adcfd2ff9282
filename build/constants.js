import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import { checkMigrations } from './check-migrations.js'
import { findCommit } from './commit.js'
import { buildHelp } from './help.js'
import { buildPages } from './pages.js'
import { buildJobs, buildThread } from './threads.js'

const { version, engines } = JSON.parse(readFileSync('package.json', 'utf8'))
export const oldestNode = Number.parseInt(engines.node.replace('>=', ''), 10)

export const htmlOf = ({ brotli }) => brotliDecompressSync(Buffer.from(brotli, 'base64'))

/** Builds all that the server has as constants. `define` has their code by name; for `reuse` see watch.js. */
export async function buildConstants(reuse = (_name, make) => make()) {
  checkMigrations()
  const commit = await reuse('commit', findCommit)
  // Scripts read the version and the runtime by their places, so the commit comes last.
  const commitNote = commit ? ` (commit ${commit})` : ''
  const { pages, modules, parts, style, metafiles } = await buildPages(reuse)
  const pageHash = createHash('sha256').update(htmlOf(pages.meeting)).digest('hex')
  const thread = await reuse('thread', buildThread)
  const PLENUM_STYLE = JSON.stringify({ text: style })
  // A page's policy has the hash of its style, so the threads must never keep a former one.
  const jobs = await reuse(`jobs with ${style}`, () => buildJobs({ PLENUM_STYLE }))
  const define = {
    PLENUM_VERSION: JSON.stringify(version),
    PLENUM_COMMIT_NOTE: JSON.stringify(commitNote),
    PLENUM_PAGES: JSON.stringify(pages),
    PLENUM_PAGE_HASH: JSON.stringify(pageHash),
    PLENUM_MODULES: JSON.stringify(modules),
    PLENUM_PARTS: JSON.stringify(parts),
    PLENUM_THREAD: JSON.stringify({ script: thread.script }),
    PLENUM_HELP: JSON.stringify({ packed: await reuse('help', buildHelp) }),
    PLENUM_JOBS: JSON.stringify({ packed: jobs.packed }),
    PLENUM_STYLE,
  }
  return { define, pages, parts, pageHash, metafiles: [thread.metafile, jobs.metafile, ...metafiles] }
}
