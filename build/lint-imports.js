// Rules for oxlint that enforce the tables of layers.js. They go by the file that an import leads to, not by its spelling.

import { posix, relative, resolve, sep } from 'node:path'
import { boundaries, layers } from './layers.js'

const source = resolve(import.meta.dirname, '../src')
const pathOf = (context) => relative(source, context.filename).replaceAll(sep, '/')

/** Calls `check` for each relative import, with the imported file's path below src/. */
function onImports(context, check) {
  const visit = (node) => {
    const written = node.source?.value
    if (written?.startsWith('.')) check(node, posix.join(pathOf(context), '..', written))
  }
  return {
    ImportDeclaration: visit,
    ImportExpression: visit,
    ExportNamedDeclaration: visit,
    ExportAllDeclaration: visit,
  }
}

const entryOf = (folder, path) => path.slice(folder.length).split('/')[0]
const rowOf = (folder, path) => layers[folder].findIndex((row) => row.includes(entryOf(folder, path)))

const order = {
  create(context) {
    const file = pathOf(context)
    const folders = Object.keys(layers).filter((folder) => file.startsWith(folder))
    return {
      Program(node) {
        for (const folder of folders.filter((one) => rowOf(one, file) < 0))
          context.report({
            node,
            message: `${folder}${entryOf(folder, file)} is in no row of build/layers.js.`,
          })
      },
      ...onImports(context, (node, target) => {
        if (node.importKind === 'type' || node.exportKind === 'type') return
        for (const folder of folders.filter((one) => target.startsWith(one))) {
          const [from, to] = [entryOf(folder, file), entryOf(folder, target)]
          if (from !== to && rowOf(folder, target) <= rowOf(folder, file))
            context.report({ node, message: `${to} is not below ${from} in build/layers.js.` })
        }
      }),
    }
  },
}

const inRegExp = { '**': '.*', '*': '[^/]*', '{': '(?:', ',': '|', '}': ')', '.': '\\.' }
const matcher = (pattern) => new RegExp(`^${pattern.replaceAll(/\*\*|[*{,}.]/g, (sign) => inRegExp[sign])}$`)
const compiled = boundaries.map(({ files, allowed, types = [], reason }) => ({
  files: matcher(files),
  allowed: matcher(`{${allowed.join()}}`),
  types,
  reason,
}))

const boundary = {
  create(context) {
    const applying = compiled.filter(({ files }) => files.test(pathOf(context)))
    return onImports(context, (node, target) => {
      // A pattern that begins with ./ means the importing file's own folder.
      for (const { allowed, types, reason } of applying) {
        if (node.importKind === 'type' && types.includes(target)) continue
        if (!allowed.test(target) && !allowed.test(node.source.value))
          context.report({ node, message: reason })
      }
    })
  },
}

export default { meta: { name: 'plenum' }, rules: { order, boundary } }
