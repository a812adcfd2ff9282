// Finds the tests of changed files, by folders and imports.
import { execFileSync } from 'node:child_process'
import { existsSync, readdirSync, readFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'

/** The folders of tests that neither folders nor imports lead to, by the start of a changed path. */
const otherTests: Readonly<Record<string, readonly string[]>> = {
  'src/texts/': ['src/texts', 'test/docs'],
  'src/main.ts': ['test/server'],
  'src/page/': ['test/page/served'],
  'src/chat/': ['test/page/chat'],
  'src/document/': ['test/page/sketch'],
  'src/presence/': ['test/page/presence'],
  'src/topic/': ['test/page/topics'],
  'src/db/': ['test/server', 'test/faults'],
  'src/counting/': ['test/meeting/voting'],
  'src/belenios/': ['test/meeting/long/secret'],
  'docs/': ['test/docs', 'test/page/served'],
  'build/': ['test/build', 'test/page/served'],
  'bench/': ['test/bench'],
  'demo/': ['test/demo'],
  'deploy/': ['test/deployment'],
  'release/': ['test/deployment', 'test/docs'],
  'release/verify-': ['test/meeting/minutes', 'test/meeting/parts/ballot'],
  'nginx.conf': ['test/deployment'],
  Containerfile: ['test/deployment'],
  'test/run.': ['test/runner'],
  'test/support/shared-process.ts': ['src', 'test/meeting/real'],
  'test/support/code-cache.ts': ['test/meeting/parts'],
  'test/support/fonts/': ['test/page'],
  'package-lock.json': ['src', 'test'],
  'package.json': ['test/build', 'test/docs'],
  'patches/': ['src', 'test'],
}

/** What a migration can break, wherever its door is. */
const migrationTests = ['src/doors.test.ts', 'src/tables.test.ts', 'test/releases/data.test.ts']

/** A relative path, a neighbour's name in `new URL()`, or a test's helper by its path in the checkout. */
const namedFile = /'(\.\.?\/[\w./-]+)'|new URL\('([\w.-]+)'|join\(root, '(test\/[\w./-]+)'/g

const pages = 'src/page/client/'
const isTest = (file: string): boolean => file.endsWith('.test.ts')

/** The files that differ from a commit, new and deleted ones included. Throws if git does not know it. */
export function changedSince(commit: string): string[] {
  const list = (...args: string[]): string[] =>
    execFileSync('git', args, { encoding: 'utf8', stdio: 'pipe' }).split('\0').filter(Boolean)
  return [
    ...list('diff', '-z', '--name-only', '--relative', '--no-renames', commit, '--'),
    ...list('ls-files', '-z', '--others', '--exclude-standard'),
  ]
}

/** For each file, those that name it, as an import does. */
export function readImporters(): Map<string, string[]> {
  const importers = new Map<string, string[]>()
  for (const root of ['src', 'test', 'demo', 'bench', 'release'])
    for (const path of readdirSync(root, { recursive: true, encoding: 'utf8' })) {
      if (!/\.(tsx?|js|css)$/.test(path) || path.includes('node_modules')) continue
      const file = join(root, path)
      for (const [, relative, neighbour, fromRoot] of readFileSync(file, 'utf8').matchAll(namedFile)) {
        const target = fromRoot ?? join(dirname(file), relative ?? neighbour)
        importers.set(target, [...(importers.get(target) ?? []), file])
      }
    }
  return importers
}

/** The folder below test/ that follows this source file's, or the nearest above it. Null for shared code, which has none. */
function testFolderOf(file: string): string | null {
  if (!file.startsWith('src/')) return null
  let folder = dirname(file.replace(pages, 'src/page/')).replace('src', 'test')
  while (folder !== 'test' && !(existsSync(folder) && readdirSync(folder).some(isTest)))
    folder = dirname(folder)
  return folder === 'test' ? null : folder
}

/**
 * Chooses among `tests`. A source file brings the tests beside it, those that import it, those of its folder below test/,
 * and those of the pages that import it.
 * Shared code brings the tests of the files that import it.
 */
export function testsOf(
  changed: readonly string[],
  tests: readonly string[],
  importers = readImporters(),
): string[] {
  const trees = new Set<string>()
  const folders = new Set<string>()
  // Code imports only the English catalogue.
  const reached = new Set(changed.map((file) => file.replace(/^src\/texts\/\w+\//, 'src/texts/en/')))

  for (const file of changed) {
    for (const [start, some] of Object.entries(otherTests))
      if (file.startsWith(start)) for (const folder of some) trees.add(folder)
    if (file.endsWith('.md')) trees.add('test/docs')
    if (/^src\/.*schema\.ts$/.test(file)) for (const test of migrationTests) reached.add(test)
    // Tests read their data by computed paths.
    if (file.startsWith('test/') && !/\.[jt]s$/.test(file)) {
      const name = dirname(file).split('/').slice(-2).join('/')
      for (const target of importers.keys()) if (target.includes(`${name}/`)) reached.add(target)
      for (const test of tests) if (readFileSync(test, 'utf8').includes(basename(file))) reached.add(test)
      folders.add(dirname(dirname(file)))
    }
  }

  for (const file of reached) {
    if (isTest(file)) continue
    const own = testFolderOf(file)
    if (own) trees.add(own)
    if (file.startsWith('src/')) folders.add(dirname(file))
    for (const user of importers.get(file) ?? []) {
      // The tests' helpers import much of the source, and would bring every test.
      const isHelper = file.startsWith('src/') && !user.startsWith('src/')
      // A file may act on other folders only through its neighbours.
      const isNeighbour = dirname(user) === dirname(file)
      if (isTest(user) || isNeighbour || (!own && !isHelper)) reached.add(user)
    }
  }

  if (reached.has('test/run.ts')) trees.add('test/runner')

  // Browsers are slow, so only code that is a part of a page brings its tests.
  for (const file of reached)
    if (file.startsWith(pages) || changed.includes(file))
      for (const user of [file, ...(importers.get(file) ?? [])]) {
        const folder = user.startsWith(pages) && !isTest(user) && testFolderOf(user)
        if (folder) folders.add(folder).add(join(...folder.split('/').slice(0, 3), 'journeys'))
      }

  return tests.filter(
    (test) =>
      reached.has(test) ||
      folders.has(dirname(test)) ||
      [...trees].some((tree) => test.startsWith(`${tree}/`)),
  )
}
