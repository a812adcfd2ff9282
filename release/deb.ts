import { execFile } from 'node:child_process'
import { createHash } from 'node:crypto'
import { chmod, lutimes, mkdir, mkdtemp, readdir, readFile, rm, symlink, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'
import { gzip } from 'node:zlib'
import { thirdPartyLicences } from '../build/licences.ts'
import type { BundledPackage } from '../build/packages.ts'

const run = promisify(execFile)
const compress = promisify(gzip)

export type PackageContents = Readonly<{
  version: string
  maintainer: string
  oldestNode: number
  date: Date
  bundle: Uint8Array
  verifiers: readonly Readonly<{ name: string; content: Uint8Array }>[]
  manual: string
  ownLicence: string
  packages: readonly BundledPackage[]
}>

type Entry = Readonly<{ path: string; content: string | Uint8Array; mode?: number }>

const debian = new URL('debian/', import.meta.url)
const deploy = new URL('../deploy/', import.meta.url)
const scripts = ['config', 'postinst', 'prerm', 'postrm'] as const
/** It may hold a password. */
const settings = { path: 'etc/default/plenum', mode: 0o600 }
const program = 'usr/share/plenum/plenum.js'
const siteTemplate = 'pgeu-system/template/membership/webmeeting_implementation.html'
const overrides = `# It may hold a password.
plenum: non-standard-file-perm 0600 != 0644 [${settings.path}]
`
const handmade = '/usr/local/bin/plenum'

/** Debian sorts 1.0~rc.1 before 1.0, as npm does 1.0-rc.1. */
export function debianVersion(version: string): string {
  return version.replace('-', '~')
}

/** Builds the Debian package reproducibly: the same contents give the same bytes, on any machine and at any time. */
export async function makePackage(file: string, contents: PackageContents): Promise<void> {
  const { date } = contents
  const stage = await mkdtemp(join(tmpdir(), 'plenum-deb-'))
  try {
    const entries = await packageEntries(contents)
    for (const entry of [...entries, ...(await controlEntries(contents, entries))]) await place(stage, entry)
    await mkdir(join(stage, 'usr/bin'))
    await symlink('../share/plenum/plenum.js', join(stage, 'usr/bin/plenum'))
    await settle(stage, date)
    await run('dpkg-deb', ['--root-owner-group', '-Zxz', '--build', stage, file], {
      env: {
        ...process.env,
        SOURCE_DATE_EPOCH: String(date.getTime() / 1000),
        // xz produces different output if it may use several threads.
        DPKG_DEB_THREADS_MAX: '1',
      },
    })
  } finally {
    await rm(stage, { recursive: true, force: true })
  }
}

async function packageEntries(contents: PackageContents): Promise<Entry[]> {
  const { bundle, verifiers, manual, ownLicence, packages, version } = contents
  const changelog = await readFile(new URL('changelog', debian), 'utf8')
  if (!changelog.startsWith(`plenum (${debianVersion(version)}) `))
    throw new Error(`release/debian/changelog does not begin with version ${debianVersion(version)}`)
  return [
    { path: program, content: bundle, mode: 0o755 },
    ...verifiers.map(({ name, content }) => ({
      path: `usr/share/plenum/${name}`,
      content,
      mode: name.endsWith('.mjs') ? 0o755 : 0o644,
    })),
    {
      path: 'usr/share/plenum/nginx.conf',
      content: await readFile(new URL('../nginx.conf', deploy), 'utf8'),
    },
    {
      path: `usr/share/plenum/${siteTemplate}`,
      content: await readFile(new URL(siteTemplate, deploy)),
    },
    { ...settings, content: await readFile(new URL('plenum.default', deploy), 'utf8') },
    { path: 'usr/lib/systemd/system/plenum.service', content: await unit('plenum.service') },
    { path: 'usr/lib/systemd/system/plenum.socket', content: await unit('plenum.socket') },
    { path: 'usr/lib/systemd/system/plenum@.service', content: await unit('plenum@.service') },
    {
      path: 'usr/lib/systemd/system-generators/plenum-generator',
      content: await readFile(new URL('plenum-generator', deploy)),
      mode: 0o755,
    },
    { path: 'usr/share/man/man1/plenum.1.gz', content: await compress(manual, { level: 9 }) },
    {
      path: 'usr/share/doc/plenum/CHANGELOG.md',
      content: await readFile(new URL('../CHANGELOG.md', deploy)),
    },
    { path: 'usr/share/doc/plenum/changelog.gz', content: await compress(changelog, { level: 9 }) },
    {
      path: 'usr/share/doc/plenum/copyright',
      content: `${ownLicence}\n${thirdPartyLicences(packages, licenceOnDebian)}`,
    },
    ...(await manualEntries()),
    { path: 'usr/share/lintian/overrides/plenum', content: overrides },
  ]
}

async function manualEntries(): Promise<Entry[]> {
  const docs = new URL('../docs/', deploy)
  const files = (await readdir(docs, { recursive: true })).filter((name) => /\.\w+$/.test(name)).sort()
  return await Promise.all(
    files.map(async (name) => ({
      path: `usr/share/doc/plenum/manual/${name}`,
      content: await readFile(new URL(name, docs)),
    })),
  )
}

/** Debian has the text of the Apache licence on each machine, and its packages refer to it. */
function licenceOnDebian({ licence, licenceText }: BundledPackage): string {
  if (licence !== 'Apache-2.0') return licenceText
  const holders = licenceText.match(/^ *Copyright \d.*$/gm) ?? []
  const reference =
    'Licensed under the Apache License, Version 2.0; the text is in /usr/share/common-licenses/Apache-2.0.'
  return [...holders.map((holder) => holder.trim()), reference].join('\n')
}

/** Adapts a unit from deploy/ to the package's paths, and strips the manual installation notes. */
async function unit(name: string): Promise<string> {
  const text = await readFile(new URL(name, deploy), 'utf8')
  if (name.endsWith('.service') && !text.includes(`ExecStart=${handmade} `))
    throw new Error(`deploy/${name} does not start ${handmade}`)
  return text.slice(text.indexOf('[Unit]')).replaceAll(handmade, '/usr/bin/plenum')
}

async function controlEntries(contents: PackageContents, entries: readonly Entry[]): Promise<Entry[]> {
  const sums = entries
    .filter(({ path }) => path !== settings.path)
    .map(({ path, content }) => `${createHash('md5').update(content).digest('hex')}  ${path}\n`)
  const kibibytes = entries.reduce(
    (sum, { content }) => sum + Math.ceil(Buffer.byteLength(content) / 1024),
    0,
  )
  const maintainerScripts = scripts.map(async (name) => ({
    path: `DEBIAN/${name}`,
    content: await readFile(new URL(name, debian)),
    mode: 0o755,
  }))
  return [
    { path: 'DEBIAN/control', content: control(contents, kibibytes) },
    { path: 'DEBIAN/conffiles', content: `/${settings.path}\n` },
    { path: 'DEBIAN/templates', content: await readFile(new URL('templates', debian)) },
    { path: 'DEBIAN/md5sums', content: sums.sort().join('') },
    ...(await Promise.all(maintainerScripts)),
  ]
}

function control({ version, maintainer, oldestNode }: PackageContents, kibibytes: number): string {
  return `Package: plenum
Version: ${debianVersion(version)}
Architecture: all
Maintainer: ${maintainer}
Installed-Size: ${kibibytes}
Depends: nodejs (>= ${oldestNode}), libatomic1, adduser, debconf (>= 0.5) | debconf-2.0
Recommends: postgresql, ca-certificates
Suggests: nginx
Section: web
Priority: optional
Description: general assemblies of an association, in the browser
 Agenda, quorum, proxies, open and secret votes, and minutes that anybody can
 verify. It runs from one folder with a PostgreSQL of its own, or serves the
 web meetings of pgeu-system from that site's database.
`
}

async function place(stage: string, { path, content, mode = 0o644 }: Entry): Promise<void> {
  const file = join(stage, path)
  await mkdir(dirname(file), { recursive: true })
  await writeFile(file, content)
  await chmod(file, mode)
}

/** Normalizes file modes and times, so that the package is reproducible. */
async function settle(stage: string, date: Date): Promise<void> {
  const entries = await readdir(stage, { recursive: true, withFileTypes: true })
  for (const entry of entries) {
    const path = join(entry.parentPath, entry.name)
    if (entry.isDirectory()) await chmod(path, 0o755)
    await lutimes(path, date, date)
  }
  await chmod(stage, 0o755)
  await lutimes(stage, date, date)
}
