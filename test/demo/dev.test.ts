import assert from 'node:assert/strict'
import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { cp, readFile, rename, rm, symlink, writeFile } from 'node:fs/promises'
import { join, resolve } from 'node:path'
import { test } from 'node:test'
import { newDemoFolder } from '../support/demo.ts'
import { fetch } from '../support/fetch.ts'
import { until } from '../support/until.ts'

test('npm run dev serves a changed page and a changed server, and outlasts a slip', async (t) => {
  const folder = await newDemoFolder()
  for (const path of ['src', 'docs', 'build', 'demo', 'release', 'package.json', 'tsconfig.json'])
    await cp(path, join(folder, path), { recursive: true })
  await symlink(resolve('node_modules'), join(folder, 'node_modules'))
  const { scripts } = JSON.parse(await readFile('package.json', 'utf8'))
  const dev = spawn(process.execPath, scripts.dev.split(' ').slice(1), { cwd: folder })
  const ended = once(dev, 'close')
  t.after(async () => {
    dev.kill()
    await ended
    await rm(folder, { recursive: true, maxRetries: 10 })
  })
  let said = ''
  for (const stream of [dev.stdout, dev.stderr]) stream.on('data', (part) => (said += part))
  async function says(words: string): Promise<void> {
    await until(words, () => said.includes(words) || dev.exitCode !== null, 240_000)
    assert.equal(dev.exitCode, null, said)
  }
  /** Saves by renaming, as many editors do. */
  async function append(path: string, code: string, words: string): Promise<void> {
    said = ''
    await writeFile(join(folder, 'saved'), (await readFile(path, 'utf8')) + code)
    await rename(join(folder, 'saved'), join(folder, path))
    await says(words)
  }
  await says('Ctrl-C')
  const [page] = /http:\S+\/organise/.exec(said)

  await append('src/page/client/organise/main.tsx', 'const = 1', 'The build failed')
  assert.equal((await fetch(page)).status, 200)
  await append('src/page/client/organise/main.tsx', 'console.log("a changed page")', 'restarted')
  assert.match(await (await fetch(page)).text(), /a changed page/)
  await append('src/app.ts', 'throw new Error("a changed server")', 'a changed server')
  await append('src/app.ts', '', 'restarted')
  assert.match(await (await fetch(page)).text(), /a changed page/)
})
