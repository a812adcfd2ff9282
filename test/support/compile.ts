import { mkdir, readFile, symlink, writeFile } from 'node:fs/promises'
import { SourceMap } from 'node:module'
import type { SourceMapPayload } from 'node:module'
import { join, relative, resolve } from 'node:path'
import { fileURLToPath, pathToFileURL } from 'node:url'
import { build } from 'esbuild'
import type { Metafile, Plugin } from 'esbuild'

/** A test's location in its source. */
export type Place = { file: string; line: number; column: number }

/**
 * Compiles all test files into `folder` at once, because a compiler per process would take longer than many tests.
 * Shared imports remain single modules. The working directory must be the checkout.
 * `replaced` has texts to take instead of some files' own.
 */
export async function compileTests(
  files: readonly string[],
  folder: string,
  replaced: ReadonlyMap<string, string> = new Map(),
): Promise<CompiledTests> {
  await mkdir(folder, { recursive: true })
  await symlink(resolve('node_modules'), join(folder, 'node_modules'))
  await writeFile(join(folder, 'package.json'), '{ "type": "module" }')
  const { metafile } = await build({
    entryPoints: [...files],
    outdir: folder,
    outbase: '.',
    bundle: true,
    splitting: true,
    packages: 'external',
    platform: 'node',
    format: 'esm',
    target: `node${process.versions.node}`,
    sourcemap: true,
    sourcesContent: false,
    metafile: true,
    logLevel: 'warning',
    define: { 'import.meta.url': 'sourceAddress' },
    plugins: [ownAddress(replaced)],
  })
  return new CompiledTests(folder, metafile.inputs)
}

/** Gives modules their source URL, because they look for files next to themselves. */
const ownAddress = (replaced: ReadonlyMap<string, string>): Plugin => ({
  name: 'own address',
  setup(build) {
    build.onLoad({ filter: /\.ts$/ }, async ({ path }) => {
      const text = replaced.get(relative('', path)) ?? (await readFile(path, 'utf8'))
      // This goes into the first line, so that line numbers stay the same.
      const address = text.includes('import.meta.url')
        ? `const sourceAddress = '${pathToFileURL(path).href}'; `
        : ''
      return { loader: 'ts', contents: address + text }
    })
  },
})

export class CompiledTests {
  /** What each source file imports. */
  readonly inputs: Metafile['inputs']
  readonly #folder: string
  readonly #maps = new Map<string, SourceMap | null>()

  constructor(folder: string, inputs: Metafile['inputs']) {
    this.inputs = inputs
    this.#folder = folder
  }

  /** Returns the URL of a source file's compiled version. */
  address(file: string): string {
    return pathToFileURL(join(this.#folder, file.replace(/\.ts$/, '.js'))).href
  }

  /** Maps a location in a compiled file to its source. Other locations are returned unchanged. */
  async source(place: Place): Promise<Place> {
    const file = place.file.startsWith('file:') ? fileURLToPath(place.file) : place.file
    if (!file.startsWith(this.#folder)) return place
    const found = (await this.#map(file))?.findEntry(place.line - 1, place.column - 1)
    if (!found || !('originalSource' in found)) return place
    const { originalSource, originalLine, originalColumn } = found
    const source = relative('', resolve(file, '..', originalSource))
    return { file: source, line: originalLine + 1, column: originalColumn + 1 }
  }

  async #map(file: string): Promise<SourceMap | null> {
    const known = this.#maps.get(file)
    if (known !== undefined) return known
    const text = await readFile(`${file}.map`, 'utf8').catch(() => null)
    const map = text === null ? null : new SourceMap(JSON.parse(text) as SourceMapPayload)
    this.#maps.set(file, map)
    return map
  }
}
