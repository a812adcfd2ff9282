import { readFileSync } from 'node:fs'
import { builtinModules } from 'node:module'
import { build } from 'esbuild'
import { translationsInside } from './texts.js'
import { leanAge } from './age.js'

const { engines } = JSON.parse(readFileSync('package.json', 'utf8'))
const [oldestNode] = engines.node.match(/\d+/)
const [oldestDeno, denoMajor, denoMinor] = engines.deno.match(/(\d+)\.(\d+)/)

/**
 * The file has neither static imports nor top-level await, so it runs both as an ES module and as a plain script,
 * wherever it is copied and whatever a nearby package.json says.
 */
const opening = `#!/usr/bin/env node
(async () => {
'use strict'
const runtime = globalThis.Deno ? 'Deno ' + Deno.version.deno : 'Node ' + process.versions.node
const [major, minor] = runtime.slice(5).split('.').map(Number)
if (globalThis.Deno ? major < ${denoMajor} || (major === ${denoMajor} && minor < ${denoMinor}) : major < ${oldestNode}) {
  console.error('plenum needs Node ${oldestNode} or newer, or Deno ${oldestDeno} or newer; this is ' + runtime)
  globalThis.Deno ? Deno.exit(1) : process.exit(1)
}
const require = (await import('node:module')).createRequire('file:///')
;(() => {`

/** One other character would double the memory that the script's text takes. esbuild escapes all but those in regular expressions. */
export const inAscii = (script) =>
  script.replace(/[\u0080-\uffff]/g, (one) => `\\u${one.charCodeAt(0).toString(16).padStart(4, '0')}`)

/** Puts a text at the end of the script, above the line that names its source map. */
export function withComment(script, text) {
  const lines = inAscii(text)
    .split(/\r\n?|\n/)
    .map((line) => `// ${line}`.trimEnd())
  const end = script.lastIndexOf('//# sourceMappingURL')
  return `${script.slice(0, end)}${lines.join('\n')}\n${script.slice(end)}`
}

/** Deno knows Node's modules by their full names only. */
const fullModuleNames = Object.fromEntries(
  builtinModules.filter((name) => !name.startsWith('node:')).map((name) => [name, `node:${name}`]),
)

/** The main file of jsonc-parser loads its parts in a way that cannot be bundled. */
export const aliases = { ...fullModuleNames, 'jsonc-parser': 'jsonc-parser/lib/esm/main.js' }

/** Only jobs write files for Word, and the threads' program has that library already. */
const wordOnlyInThreads = {
  name: 'Word only in threads',
  setup({ onLoad }) {
    onLoad({ filter: /[\\/]documents[\\/]word[\\/]docx\.ts$/ }, () => ({
      contents: "export function docxOf() { throw new Error('only a thread can write a file for Word') }",
    }))
  },
}

/** Builds the server into one script. `metafile` is esbuild's word on what is in it. */
export async function buildProgram({ constants }) {
  const { outputFiles, metafile } = await build({
    entryPoints: ['src/main.ts'],
    outfile: 'dist/plenum.js',
    write: false,
    bundle: true,
    platform: 'node',
    format: 'cjs',
    // Syntax that Node 14 can parse, so that an older runtime reaches the version check and reports what it
    // needs instead of dying of a syntax error.
    target: 'node14.18',
    supported: { 'dynamic-import': false },
    banner: { js: `${opening}\n${constants}` },
    footer: { js: '})()\n})()' },
    plugins: [translationsInside, leanAge, wordOnlyInThreads],
    alias: aliases,
    sourcemap: 'linked',
    sourcesContent: false,
    legalComments: 'none',
    metafile: true,
    logLevel: 'warning',
  })
  const textOf = (end) => outputFiles.find(({ path }) => path.endsWith(end)).text
  return { script: inAscii(textOf('.js')), sourceMap: textOf('.map'), metafile }
}
