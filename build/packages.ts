import { existsSync } from 'node:fs'
import { readdir, readFile } from 'node:fs/promises'
import { join } from 'node:path'
import type { Metafile } from 'esbuild'

/** A package that contributes to the bundle. */
export type BundledPackage = Readonly<{
  name: string
  version: string
  /** An SPDX identifier, one of `knownLicences`. */
  licence: string
  licenceText: string
  /** The notice that the Apache licence requires to be passed on, if there is one. */
  notice: string | null
  homepage: string | null
  /** The downloaded package's hash from package-lock.json, or null if it has none. */
  integrity: string | null
  /** Names of the bundled packages that it imports. */
  imports: readonly string[]
}>

/** The licences allowed in a release, with a pattern that recognizes each text. */
const knownLicences: Readonly<Record<string, RegExp>> = {
  MIT: /Permission is hereby granted, free of charge.*shall be\s+included in\s+all/s,
  'MIT-0': /Permission is hereby granted, free of charge.*without restriction/s,
  'Apache-2.0': /Apache License\s+Version 2\.0, January 2004/,
  'BSD-2-Clause': /Redistribution and use in source and binary forms/,
  'BSD-3-Clause': /Redistribution and use in source and binary forms.*Neither the name/s,
  'BlueOak-1.0.0': /Blue Oak Model License\s.*Version 1\.0\.0\s.*Each contributor licenses you/s,
  ISC: /Permission to use, copy, modify, and\/or distribute this software/,
  '0BSD': /Permission to use, copy, modify, and\/or distribute this software/,
  Unlicense: /free and unencumbered software released into the public domain/,
}

const modules = 'node_modules'
/** The package folder of our own code. */
const own = ''

/** Licence texts for packages that lack a complete one, and notices for code embedded in them (`NAME.notice.txt`). */
const suppliedTexts = new URL('licences/', import.meta.url)

/** The third-party packages in a bundle. Our own code imports the `direct` ones. */
export type Contents = Readonly<{ direct: readonly string[]; packages: readonly BundledPackage[] }>

/**
 * Returns the packages left in a bundle after tree shaking, by name. Throws if a licence or its text is missing or
 * unknown.
 */
export async function bundledPackages(metafile: Metafile, root: string): Promise<Contents> {
  const [output, ...more] = Object.values(metafile.outputs)
  if (!output || more.length > 0) throw new Error('the build has not made one file')
  const inside = Object.keys(output.inputs).filter((file) => output.inputs[file]?.bytesInOutput !== 0)
  const folders = new Set(inside.map(packageFolder))
  const importedBy = (folder: string): string[] => {
    const files = inside.filter((file) => packageFolder(file) === folder)
    const imports = files.flatMap((file) => metafile.inputs[file]?.imports ?? [])
    const others = new Set(imports.map(({ path }) => packageFolder(path)))
    return [...others]
      .filter((other) => other !== folder && other !== own && folders.has(other))
      .map(packageName)
      .sort()
  }
  const integrities = await readIntegrities(root)
  const packages = [...folders]
    .filter((folder) => folder !== own)
    .map(async (folder) => ({
      ...(await describePackage(join(root, folder))),
      integrity: integrities.get(folder) ?? null,
      imports: importedBy(folder),
    }))
  return { direct: importedBy(own), packages: (await Promise.all(packages)).sort(byName) }
}

function byName(a: BundledPackage, b: BundledPackage): number {
  return a.name < b.name ? -1 : a.name > b.name ? 1 : 0
}

/** The folder of the innermost package that contains a path from the metafile. */
function packageFolder(path: string): string {
  const start = path.lastIndexOf(`${modules}/`)
  if (start < 0) return own
  const [scope = '', name = ''] = path.slice(start + modules.length + 1).split('/')
  return path.slice(0, start) + [modules, scope, ...(scope.startsWith('@') ? [name] : [])].join('/')
}

function packageName(folder: string): string {
  return folder.slice(folder.lastIndexOf(`${modules}/`) + modules.length + 1)
}

async function readIntegrities(root: string): Promise<Map<string, string>> {
  const { packages } = JSON.parse(await readFile(join(root, 'package-lock.json'), 'utf8')) as {
    packages: Record<string, { integrity?: string }>
  }
  return new Map(
    Object.entries(packages).flatMap(([folder, { integrity }]) => (integrity ? [[folder, integrity]] : [])),
  )
}

async function describePackage(folder: string): Promise<Omit<BundledPackage, 'integrity' | 'imports'>> {
  const { name, version, license, homepage } = JSON.parse(
    await readFile(join(folder, 'package.json'), 'utf8'),
  ) as { name: string; version: string; license?: unknown; homepage?: string }
  const words = typeof license === 'string' ? knownLicences[license] : undefined
  if (typeof license !== 'string' || !words)
    throw new Error(`${name} ${version} has the licence ${JSON.stringify(license)}, which is not a known one`)
  const licenceText = (await readSupplied(name)) ?? (await readTexts(folder, /^(?:un)?licen[cs]e|^copying/i))
  if (licenceText === null)
    throw new Error(
      `${name} comes without the text of its licence: build/licences/${suppliedFile(name)} would have it`,
    )
  if (!words.test(licenceText))
    throw new Error(`${name} ${version} says that its licence is ${license}, but the text is another`)
  const notice = (await readTexts(folder, /^notice/i)) ?? (await readSupplied(`${name}.notice`))
  return { name, version, licence: license, licenceText, notice, homepage: homepage ?? null }
}

/** Reads the package's files with matching names; null if there are none. */
async function readTexts(folder: string, names: RegExp): Promise<string | null> {
  const files = (await readdir(folder)).filter((file) => names.test(file)).sort()
  const texts = await Promise.all(files.map((file) => readFile(join(folder, file), 'utf8')))
  return texts.length > 0 ? texts.map((text) => text.replaceAll('\r\n', '\n').trimEnd()).join('\n\n') : null
}

const suppliedFile = (name: string): string => `${name.replace('/', '__')}.txt`

async function readSupplied(name: string): Promise<string | null> {
  const file = new URL(suppliedFile(name), suppliedTexts)
  return existsSync(file) ? (await readFile(file, 'utf8')).trimEnd() : null
}
