import { createHash } from 'node:crypto'
import { readFileSync } from 'node:fs'
import { brotliDecompressSync } from 'node:zlib'
import { checkMigrations } from './check-migrations.js'
import { findCommit } from './commit.js'
import { buildDraftScript } from './draft-script.js'
import { buildHelp } from './help.js'
import { buildPages } from './pages.js'
import { buildTranslations } from './texts.js'
import { buildJobs, buildThread } from './threads.js'

const { version } = JSON.parse(readFileSync('package.json', 'utf8'))

export const htmlOf = ({ brotli }) => brotliDecompressSync(Buffer.from(brotli, 'base64'))

/** The code of a text, or of an object of texts. Each is behind a getter, as V8 copies a literal once it compiles the code around it. */
function codeOf(value) {
  if (typeof value === 'string') return JSON.stringify(value)
  const getters = Object.entries(value).map(
    ([key, inner]) => `get ${JSON.stringify(key)}() { return ${codeOf(inner)} }`,
  )
  return `{ ${getters.join(', ')} }`
}

/** Builds all that the server has as constants. `constants` is one line that declares them; for `reuse` see watch.js. */
export async function buildConstants(reuse = (_name, make) => make()) {
  checkMigrations()
  const commit = await reuse('commit', findCommit)
  // Scripts read the version and the runtime by their places, so the commit comes last.
  const commitNote = commit ? ` (commit ${commit})` : ''
  const { pages, modules, parts, style, standalone, metafiles } = await buildPages(reuse)
  const pageHash = createHash('sha256').update(htmlOf(pages.meeting)).digest('hex')
  const thread = await reuse('thread', buildThread)
  const draftScript = await buildDraftScript()
  // A page's policy has the hashes of its style and script, so the threads must never keep former ones.
  const jobs = await reuse(`jobs with ${style} ${draftScript}`, () =>
    buildJobs({ PLENUM_STYLE: JSON.stringify(style), PLENUM_DRAFT_SCRIPT: JSON.stringify(draftScript) }),
  )
  const values = {
    PLENUM_VERSION: version,
    PLENUM_COMMIT_NOTE: commitNote,
    PLENUM_PAGES: pages,
    PLENUM_PAGE_HASH: pageHash,
    PLENUM_MODULES: modules,
    PLENUM_PARTS: parts,
    PLENUM_THREAD: { packed: thread.packed },
    PLENUM_HELP: { packed: await reuse('help', buildHelp) },
    PLENUM_JOBS: { packed: jobs.packed },
    PLENUM_TEXTS: await reuse('translations', buildTranslations),
    PLENUM_STYLE: style,
    PLENUM_DRAFT_SCRIPT: draftScript,
  }
  const constants = Object.entries(values)
    .map(([name, value]) => `const ${name} = ${codeOf(value)};`)
    .join(' ')
  return {
    constants,
    pages,
    modules,
    parts,
    pageHash,
    standalone,
    metafiles: [thread.metafile, jobs.metafile, ...metafiles],
  }
}
