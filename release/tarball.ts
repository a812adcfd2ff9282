import { execFile } from 'node:child_process'
import { chmod, cp, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { promisify } from 'node:util'

/** Fields of package.json that only a checkout needs. With its scripts, npm would build the program again. */
const ofCheckout = new Set(['scripts', 'devDependencies', 'overrides', 'inlined', 'browser'])

/** Packs the built program for npm into `folder`, and returns the name of the file. */
export async function makeTarball(root: string, bundle: string, folder: string): Promise<string> {
  const manifest = JSON.parse(await readFile(join(root, 'package.json'), 'utf8')) as {
    files: string[]
    bin: { plenum: string }
  }
  const built: Record<string, string> = {
    [manifest.bin.plenum]: bundle,
    'dist/clients': join(dirname(bundle), 'clients'),
  }
  const copy = await mkdtemp(join(tmpdir(), 'plenum-tarball-'))
  try {
    for (const path of ['LICENSE', 'README.md', ...manifest.files.filter((one) => !one.startsWith('!'))])
      await cp(built[path] ?? join(root, path), join(copy, path), { recursive: true })
    const fields = Object.entries(manifest).filter(([name]) => !ofCheckout.has(name))
    await writeFile(join(copy, 'package.json'), `${JSON.stringify(Object.fromEntries(fields), null, 2)}\n`)
    // npm fixes the times, but would pack the modes that the umask has left.
    for (const path of await readdir(copy, { recursive: true })) {
      const { mode } = await stat(join(copy, path))
      await chmod(join(copy, path), mode & 0o100 ? 0o755 : 0o644)
    }
    const { stdout } = await promisify(execFile)('npm', ['pack', '--offline', '--pack-destination', folder], {
      cwd: copy,
    })
    return stdout.trim()
  } finally {
    await rm(copy, { recursive: true, force: true })
  }
}
