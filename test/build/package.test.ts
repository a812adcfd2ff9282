import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import { cp, mkdtemp, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { test } from 'node:test'
import { promisify } from 'node:util'

test("npm packs the changelog and the files for deployment, but not an operator's settings", async (t) => {
  const folder = await mkdtemp(join(tmpdir(), 'plenum-pack-'))
  t.after(() => rm(folder, { recursive: true }))
  const shipped = ['CHANGELOG.md', 'LICENSE', 'deploy/compose.yaml', 'nginx.conf']
  for (const file of [...shipped, '.gitignore']) await cp(file, join(folder, file))
  await writeFile(join(folder, 'deploy/plenum.env'), 'PLENUM_DOMAIN=vote.example.org\n')
  // Its scripts would build the program.
  const manifest = { ...JSON.parse(await readFile('package.json', 'utf8')), scripts: {} }
  await writeFile(join(folder, 'package.json'), JSON.stringify(manifest))
  const { stdout } = await promisify(execFile)('npm', ['pack', '--dry-run', '--json', '--offline'], {
    cwd: folder,
  })
  const [{ files }] = JSON.parse(stdout)
  assert.deepEqual(new Set(files.map(({ path }) => path)), new Set([...shipped, 'package.json']))
})
