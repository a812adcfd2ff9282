// Builds the scripts that the server's threads run. They get them as text, and have `require` but no `import()`.
import { readdirSync, readFileSync } from 'node:fs'
import { build } from 'esbuild'
import { packText } from './compress.js'
import { aliases, inAscii } from './program.js'
import { translationsInside } from './texts.js'

async function buildScript(name, options) {
  const { outputFiles, metafile } = await build({
    write: false,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    banner: { js: "'use strict';" },
    supported: { 'dynamic-import': false },
    legalComments: 'none',
    metafile: true,
    logLevel: 'warning',
    ...options,
  })
  return { packed: await packText(name, inAscii(outputFiles[0].text)), metafile }
}

/** The arithmetic of secret elections. */
export const buildThread = () =>
  buildScript('thread', {
    entryPoints: ['src/meeting/thread.ts'],
    minify: true,
    // libsodium asks for its own address, and does not use it.
    define: { 'import.meta.url': '"file:///"' },
  })

/** The file of each function that is declared as threaded, by its name. */
function findJobs() {
  const files = new Map()
  for (const file of readdirSync('src', { recursive: true, encoding: 'utf8' }).sort()) {
    if (!/(?<!\.test)\.ts$/.test(file)) continue
    for (const [, name] of readFileSync(`src/${file}`, 'utf8').matchAll(/\bthreaded\w*\(\s*'(\w+)'/g)) {
      if (files.has(name)) throw new Error(`src/${file} and src/${files.get(name)} both have a job ${name}`)
      files.set(name, file)
    }
  }
  return files
}

/** The work over whole voting lists. It keeps its names for stack traces. */
export function buildJobs(define) {
  const loaders = Array.from(
    findJobs(),
    ([name, file]) => `${name}: () => import(${JSON.stringify(`./${file}`)})`,
  )
  return buildScript('jobs', {
    stdin: {
      contents: `import { serveJobs } from './db/threads/threaded.ts'; serveJobs({ ${loaders.join(', ')} })`,
      resolveDir: 'src',
    },
    minifyWhitespace: true,
    alias: aliases,
    plugins: [translationsInside],
    define,
  })
}
