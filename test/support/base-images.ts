// Stand-ins for the public base images. Each gets the libraries of the Debian packages that the real image installs, and
// none because a program asks for it. So what the real image lacks is missing here too.

import { execFileSync, spawnSync } from 'node:child_process'
import { cp, mkdir, realpath, symlink, writeFile } from 'node:fs/promises'
import { dirname, join } from 'node:path'

export type BaseImage = {
  packages: string[]
  /** This machine's files or folders, by their paths in the image. */
  files: Record<string, string>
  texts?: Record<string, string>
  links?: Record<string, string>
  env?: Record<string, string>
}

const distrolessPackages = ['libc6', 'libgcc-s1', 'libstdc++6']
const samePaths = (...paths: string[]) => Object.fromEntries(paths.map((path) => [path, path]))

export const npm = (...args: string[]): string =>
  execFileSync('npm', args, { encoding: 'utf8', stdio: ['ignore', 'pipe', 'ignore'] }).trim()

/** node:26-trixie-slim */
export async function buildImage(): Promise<BaseImage> {
  const npmProgram = await realpath(execFileSync('which', ['npm'], { encoding: 'utf8' }).trim())
  const certificates = process.env['NODE_EXTRA_CA_CERTS']
  return {
    packages: ['libstdc++6', 'libatomic1'],
    files: {
      '/usr/local/bin/node': process.execPath,
      '/usr/local/lib/node_modules/npm': dirname(dirname(npmProgram)),
      '/usr/bin/env': '/usr/bin/env',
      ...(certificates && { '/etc/certificates.pem': certificates }),
    },
    links: { '/usr/local/bin/npm': '../lib/node_modules/npm/bin/npm-cli.js' },
    env: {
      npm_config_registry: npm('config', 'get', 'registry'),
      ...(certificates && { NODE_EXTRA_CA_CERTS: '/etc/certificates.pem' }),
    },
  }
}

/** distroless/nodejs26-debian13 */
export const nodeImage = (): BaseImage => ({
  packages: [...distrolessPackages, 'libatomic1'],
  files: { '/nodejs/bin/node': process.execPath },
  links: { '/var/run': '/run' },
})

/** deno:distroless */
export const denoImage = (deno: string): BaseImage => ({
  packages: distrolessPackages,
  files: { '/bin/deno': deno },
  links: { '/var/run': '/run' },
})

/** postgres:18-trixie, with Debian's PostgreSQL in `bin`. */
export function postgresImage(bin: string): BaseImage {
  const home = dirname(bin)
  const tools = ['sh', 'install', 'rm', 'mv', 'date', 'find', 'chmod'].map((name) => `/bin/${name}`)
  return {
    packages: ['coreutils', 'findutils', `postgresql-${/\d+$/.exec(home)?.[0]}`],
    files: samePaths(
      ...tools,
      `${bin}/postgres`,
      `${bin}/initdb`,
      home.replace('/lib/', '/share/'),
      '/usr/share/zoneinfo/Etc',
      '/usr/share/zoneinfo/UTC',
    ),
    texts: { '/etc/passwd': 'root:x:0:0::/:/bin/sh\npostgres:x:999:999::/:/bin/sh\n' },
    env: { PATH: '/usr/local/bin:/bin' },
  }
}

/** Prints nothing for a package that is not installed, such as a virtual one. */
const dpkgQuery = (...args: string[]): string => spawnSync('dpkg-query', args, { encoding: 'utf8' }).stdout

function librariesOf(packages: string[]): string[] {
  const all = new Set(packages)
  for (const name of all) {
    const needs = dpkgQuery('--show', '--showformat=${Pre-Depends}, ${Depends}', name)
    for (const [, needed] of needs.matchAll(/(?:^|, )([\w.+-]+)/g)) all.add(needed)
  }
  return dpkgQuery('--listfiles', ...all).match(/^\/\S+\.so(?:\.[\d.]+)?$/gm) ?? []
}

/** Writes an image's files below `root`. */
export async function layOut(
  root: string,
  { packages, files, texts = {}, links = {} }: BaseImage,
): Promise<void> {
  const place = async (path: string): Promise<string> => {
    await mkdir(join(root, dirname(path)), { recursive: true })
    return join(root, path)
  }
  for (const folder of ['bin', 'lib', 'lib64']) {
    await mkdir(join(root, 'usr', folder), { recursive: true })
    await symlink(`usr/${folder}`, join(root, folder))
  }
  for (const library of librariesOf(packages))
    await cp(library, await place(library), { verbatimSymlinks: true })
  for (const [path, source] of Object.entries(files))
    await cp(source, await place(path), { recursive: true, dereference: true })
  for (const [path, text] of Object.entries(texts)) await writeFile(await place(path), text)
  for (const [path, target] of Object.entries(links)) await symlink(target, await place(path))
}
