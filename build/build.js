import { chmod, mkdir, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'
import { buildConstants, htmlOf } from './constants.js'
import { licencesOfBundle } from './licences.ts'
import { buildProgram, withComment } from './program.js'
import { checkPatches, checkPatchesBundled } from './check-patches.js'

// Arguments: [bundle file [file to write the list of its contents to]]
const [, , bundle = 'dist/plenum.js', contents] = process.argv

checkPatches()
const { constants, pages, modules, parts, pageHash, standalone, metafiles } = await buildConstants()
const { script, sourceMap, metafile } = await buildProgram({ constants })
checkPatchesBundled(metafile)
const inside = inOneFile([metafile, ...metafiles])

await mkdir(dirname(bundle), { recursive: true })
await writeFile(bundle, withComment(script, await licencesOfBundle(inside, 'plenum.js')))
await writeFile(`${bundle}.map`, sourceMap)
await chmod(bundle, 0o755)
await writeModules(join(dirname(bundle), 'clients'))
if (contents) {
  await writeFile(
    contents,
    JSON.stringify({
      ...inside,
      pageHash,
      checkPage: await pageAsFile('check'),
      tellerPage: await pageAsFile('teller'),
      pages,
      parts,
    }),
  )
}

/** The doors' modules, which the package exports. There no server has served them, so their types demand a `url`. */
async function writeModules(folder) {
  await mkdir(folder, { recursive: true })
  for (const [door, { script, types }] of Object.entries(modules)) {
    const withUrl = types
      .replace(' It defaults to the server that served this module.', '')
      .replace('url?:', 'url:')
      .replace(/connect\(options\?: .*\):/, 'connect(options: Options):')
    await writeFile(join(folder, `${door}.js`), `${script}\n`)
    await writeFile(join(folder, `${door}.d.ts`), withUrl)
  }
}

/** A page that is handed out alone ends with the licences of what is in it. */
async function pageAsFile(name) {
  const licences = await licencesOfBundle(inOneFile([standalone[name]]), `${name}.html`)
  return `${htmlOf(pages[name]).toString()}<!--\n${licences.replace(/--!?>/g, '-- >')}-->\n`
}

/** Merges the esbuild metafiles of several builds, as if one build had produced one file. */
function inOneFile(metafiles) {
  // A file can be in several builds, with other imports, or shaken out of one.
  const inputs = {}
  for (const [name, input] of metafiles.flatMap((one) => Object.entries(one.inputs)))
    inputs[name] = { ...input, imports: [...(inputs[name]?.imports ?? []), ...input.imports] }
  const parts = {}
  for (const output of metafiles.flatMap(({ outputs }) => Object.values(outputs)))
    for (const [name, { bytesInOutput }] of Object.entries(output.inputs))
      parts[name] = { bytesInOutput: (parts[name]?.bytesInOutput ?? 0) + bytesInOutput }
  // Skip inputs that are not files: the threads' entry, constants, a part's imports from its page, and Node's modules in a page.
  const inside = Object.entries(parts).filter(
    ([name]) => name !== '<stdin>' && !/^(<define|page|\(disabled\)):/.test(name),
  )
  return { inputs, outputs: { 'plenum.js': { inputs: Object.fromEntries(inside) } } }
}
