import { builtinModules } from 'node:module'
import { basename, relative, resolve } from 'node:path'
import { build, transform } from 'esbuild'
import { compress } from './build-compress.js'

const main = 'src/main.ts'
const folder = 'out'

/** Whatever is loaded by `import()` knows the program: so what both need is there once, and the program is in one piece. */
const partsKnowTheProgram = {
  name: 'parts know the program',
  setup(build) {
    build.onResolve({ filter: /./ }, async ({ path, kind, resolveDir, pluginData }) => {
      if (kind !== 'dynamic-import' || pluginData === 'found') return
      const found = await build.resolve(path, { kind, resolveDir, pluginData: 'found' })
      return found.external ? found : { path: relative('', found.path), namespace: 'part' }
    })
    build.onLoad({ filter: /./, namespace: 'part' }, ({ path }) => ({
      contents: `import ${JSON.stringify(resolve(main))}; export * from ${JSON.stringify(resolve(path))}`,
      resolveDir: resolve(''),
    }))
  },
}

/**
 * Builds the server into one script, which takes Node's modules from a function `builtin`. What it loads by `import()`, and other data
 * that it has as Base64, is in comments: there it takes a quarter of the time of a program until it is needed. `metafile` is
 * esbuild's word on what is in it.
 */
export async function buildProgram({ define, target }) {
  const { outputFiles, metafile } = await build({
    entryPoints: [main],
    outdir: folder,
    chunkNames: '[name]-[hash]',
    write: false,
    bundle: true,
    splitting: true,
    platform: 'node',
    format: 'esm',
    target,
    define,
    // Deno knows Node's modules by their full names only.
    alias: Object.fromEntries(
      builtinModules.filter((name) => !name.startsWith('node:')).map((name) => [name, `node:${name}`]),
    ),
    legalComments: 'none',
    metafile: true,
    logLevel: 'warning',
    plugins: [partsKnowTheProgram],
  })
  const [program, ...others] = metafile.outputs[`${folder}/main.js`].imports
  if (!program || others.length > 0) throw new Error('what runs at the start is in several pieces')
  const files = outputFiles.filter(({ path }) => basename(path) !== 'main.js')
  const rename = numbering(files.map(({ path }) => basename(path)))
  const name = rename(`./${basename(program.path)}`)
  const texts = await Promise.all(
    files.map(async ({ path, text }) => [
      rename(`./${basename(path)}`),
      await toCommonJs(rename(text), target),
    ]),
  )
  const { [name]: text, ...parts } = Object.fromEntries(texts)
  const packed = await Promise.all(
    Object.entries(parts).map(async ([name, text]) => [name, await compress(name, text)]),
  )
  return { script: assemble(name, text, packed), metafile }
}

/**
 * Returns a function that replaces the hashes in these files' names by numbers. Each hash changes with the program, and
 * all parts would have to be compressed again.
 */
const numbering = (files) => (text) =>
  files.reduce((text, file, index) => text.replaceAll(file, file.replace(/\w+\.js$/, `${index}.js`)), text)

async function toCommonJs(text, target) {
  const { code } = await transform(text, {
    target,
    platform: 'node',
    format: 'cjs',
    // It becomes one of `require`, which knows the parts.
    supported: { 'dynamic-import': false },
    logLevel: 'warning',
  })
  return code
}

function assemble(name, program, parts) {
  const hidden = []
  const hide = (base64) => `hidden[${hidden.push(base64) - 1}]`
  const text = program.replace(/"([\w+/=]{1000,})"/g, (_all, base64) => `read(${hide(base64)})`)
  const packed = parts.map(([name, bytes]) => `${JSON.stringify(name)}: ${hide(bytes.toString('base64'))}`)
  return `const hidden = [
${hidden.map((base64) => `() => {/*${base64}*/}`).join(',\n')}
]
// A function's text has the comments that are in it.
const read = (hidden) => String(hidden).slice(9, -3)
const parts = { ${packed.join(', ')} }
const loaded = { ${JSON.stringify(name)}: { exports: {} } }
const load = (name) => {
  const text = builtin('node:zlib').brotliDecompressSync(builtin('node:buffer').Buffer.from(read(parts[name]), 'base64'))
  const start = builtin('node:vm').runInThisContext(
    "(function (require, module) { 'use strict'; " + text + '\\n})', { filename: 'plenum.js, ' + name })
  start(require, (loaded[name] = { exports: {} }))
}
const require = (name) => {
  if (!(name in parts || name in loaded)) return builtin(name)
  if (!(name in loaded)) load(name)
  return loaded[name].exports
}
;(function (require, module) {
${text}
})(require, loaded[${JSON.stringify(name)}])
`
}
