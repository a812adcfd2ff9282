import { execFileSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { chmod, mkdir, writeFile } from 'node:fs/promises'
import { dirname } from 'node:path'
import { brotliDecompressSync } from 'node:zlib'
import { buildPages } from './build-pages.js'
import { buildProgram } from './build-program.js'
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
const meetingPage = brotliDecompressSync(Buffer.from(pages.meeting.brotli, 'base64'))
const pageHash = createHash('sha256').update(meetingPage).digest('hex')
const { script, metafile } = await buildProgram({
  // Syntax that Node 14 can parse, so that an older runtime reaches the version check and reports what it
  // needs instead of dying of a syntax error.
  target: 'node14.18',
  define: {
    PLENUM_VERSION: JSON.stringify(version),
    PLENUM_COMMIT_NOTE: JSON.stringify(commitNote),
    PLENUM_PAGES: JSON.stringify(pages),
    PLENUM_PAGE_HASH: JSON.stringify(pageHash),
    PLENUM_MODULES: JSON.stringify(modules),
    PLENUM_PARTS: JSON.stringify(parts),
    PLENUM_STYLE: JSON.stringify({ text: style }),
  },
})

// The file has neither static imports nor top-level await, so it runs both as an ES module and as a plain
// script, wherever it is copied and whatever a nearby package.json says.
const text = `#!/usr/bin/env node
(async () => {
'use strict'
const runtime = globalThis.Deno ? 'Deno ' + Deno.version.deno : 'Node ' + process.versions.node
if (Number.parseInt(runtime.slice(5), 10) < (globalThis.Deno ? 2 : ${oldestNode})) {
  console.error('plenum needs Node ${oldestNode} or newer, or Deno 2; this is ' + runtime)
  globalThis.Deno ? Deno.exit(1) : process.exit(1)
}
if (process.argv.length === 3 && process.argv[2] === '--version') {
  // Answer without starting the program, unless the write fails and there is an error to report.
  try {
    (await import('node:fs')).writeSync(1, 'plenum ${version} (' + runtime.toLowerCase() + ')${commitNote}\\n')
    return
  } catch {}
}
const { createRequire } = await import('node:module')
const builtin = createRequire('file:///')
${script}})()
`
await mkdir(dirname(bundle), { recursive: true })
await writeFile(bundle, text)
await chmod(bundle, 0o755)
if (contents) await writeFile(contents, JSON.stringify({ ...inOneFile([metafile, ...metafiles]), pageHash }))

/**
 * The commit that is being built, with `-modified` if tracked files differ from it; '' if nothing tells.
 * PLENUM_COMMIT names it for a copy of the source that is neither a checkout nor made by `git archive`.
 */
function findCommit() {
  const given = process.env.PLENUM_COMMIT
  if (given && !/^[\da-f]{7,64}(-modified)?$/.test(given))
    throw new Error('PLENUM_COMMIT takes the hash of a commit')
  if (given) return given.replace(/(?<=^.{12})[\da-f]+/, '')
  // `git archive` fills this in (.gitattributes).
  const archived = '$Format:%H$'
  if (!archived.startsWith('$')) return archived.slice(0, 12)
  // Without this, git would answer for a repository further up.
  if (!existsSync('.git')) return ''
  const git = (...args) => execFileSync('git', args, { encoding: 'utf8', stdio: 'pipe' })
  try {
    const changes = git('--no-optional-locks', 'status', '--porcelain', '--untracked-files=no')
    return git('rev-parse', 'HEAD').slice(0, 12) + (changes ? '-modified' : '')
  } catch {
    return ''
  }
}

/** Merges the esbuild metafiles of several builds, as if one build had produced one file. */
function inOneFile(metafiles) {
  const inputs = Object.assign({}, ...metafiles.map(({ inputs }) => inputs))
  for (const { imports } of Object.values(inputs))
    for (const one of imports) one.path = one.path.replace(/^part:/, '')
  const parts = metafiles.flatMap(({ outputs }) => Object.values(outputs).map(({ inputs }) => inputs))
  // Skip inputs that are not files: constants, and a part's imports from its page or the program.
  const inside = Object.entries(Object.assign({}, ...parts)).filter(
    ([name]) => !/^(<define|page|part):/.test(name),
  )
  return { inputs, outputs: { 'plenum.js': { inputs: Object.fromEntries(inside) } } }
}
