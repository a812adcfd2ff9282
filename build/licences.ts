import { readFile } from 'node:fs/promises'
import type { Metafile } from 'esbuild'
import { type BundledPackage, bundledPackages } from './packages.ts'

const rule = '-'.repeat(78)

/** The licences of the bundle's contents: in full, or as returned by `textOf`. */
export function thirdPartyLicences(
  packages: readonly BundledPackage[],
  textOf: (one: BundledPackage) => string = ({ licenceText }) => licenceText,
  file = 'plenum.js',
): string {
  const sections = packages.map((one) => {
    const { name, version, licence, homepage, notice } = one
    const head = [rule, `${name} ${version} (${licence})`, ...(homepage ? [homepage] : [])].join('\n')
    return [head, textOf(one), ...(notice ? [notice] : [])].join('\n\n')
  })
  return `${file} contains the following packages, each under the licence that is printed with it.\n\n${sections.join('\n\n')}\n`
}

/** The licences ask for their text with each copy, so the bundle ends with Plenum's own and those of its packages. */
export async function licencesOfBundle(metafile: Metafile, file: string): Promise<string> {
  const { packages } = await bundledPackages(metafile, '.')
  return `${await readFile('LICENSE', 'utf8')}\n${thirdPartyLicences(packages, undefined, file)}`
}
