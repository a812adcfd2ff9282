// A part takes Preact, part.ts and one hooks.ts from its page, which lays them out for it (client/kit/part.ts): components
// of two Preacts do not mix, nor does a context that is there twice. That hooks.ts is the only list of what is shared.
import { readFileSync } from 'node:fs'
import { dirname, resolve } from 'node:path'
import { build } from 'esbuild'

const partLoader = resolve('src/page/client/kit/part.ts')

/**
 * What a page passes on to its parts. `names` are the exports of its hooks.ts. `files` are that file, and the modules that
 * it exports whole. `metafile` is the page's, and `options` are those of its build.
 */
export async function findShared(page, metafile, options) {
  const found = Object.keys(metafile.inputs).filter((file) => /^src\/.*\/hooks\.ts$/.test(file))
  if (found.length !== 1)
    throw new Error(`the page ${page} has parts, so it needs one hooks.ts, but it has ${found.length}`)
  const hooks = resolve(found[0])
  const { metafile: built } = await build({ ...options, entryPoints: [hooks], minify: false })
  const whole = readFileSync(hooks, 'utf8').matchAll(/^export \* from '(.+)'/gm)
  return {
    names: Object.values(built.outputs).find(({ entryPoint }) => entryPoint).exports,
    files: [hooks, ...Array.from(whole, ([, path]) => resolve(dirname(hooks), path))],
  }
}

const moduleAt = (path) => `globalThis.pagesModules[${JSON.stringify(path)}]`

/** A module with just these exports, so that esbuild refuses the import of any other name. */
const exporting = (path, names) =>
  [
    `const take = (name) => ${moduleAt(path)}[name]`,
    ...names.map((name) => `export const ${name} = /* @__PURE__ */ take('${name}')`),
  ].join('\n')

/** Gives a part the page's modules in place of its own copies. It brings any other module itself. */
export const takenFromPage = ({ names, files }) => ({
  name: 'what a page shares with its parts',
  setup({ initialOptions, onResolve, onLoad }) {
    // A missing name of `import * as` is only a warning otherwise.
    initialOptions.logOverride = { 'import-is-undefined': 'error' }
    const exportsOf = { './hooks.ts': names, './part.ts': ['loadPart'] }
    onResolve({ filter: /^preact(\/hooks|\/jsx-runtime)?$/ }, ({ path }) => ({ path, namespace: 'page' }))
    onResolve({ filter: /^\..*\.tsx?$/ }, ({ path, resolveDir }) => {
      const file = resolve(resolveDir, path)
      if (file === partLoader) return { path: './part.ts', namespace: 'page' }
      return files.includes(file) ? { path: './hooks.ts', namespace: 'page' } : undefined
    })
    onLoad({ filter: /./, namespace: 'page' }, async ({ path }) => ({
      contents: exporting(path, exportsOf[path] ?? Object.keys(await import(path))),
    }))
  },
})
