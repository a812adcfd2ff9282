// runner: deno
import assert from 'node:assert/strict'
import { execFile } from 'node:child_process'
import {
  appendFile,
  copyFile,
  cp,
  mkdir,
  mkdtemp,
  readdir,
  readFile,
  rm,
  symlink,
  writeFile,
} from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { delimiter, dirname, join } from 'node:path'
import { suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { freePort } from '../../demo/port.ts'
import { changeBundle } from '../support/changed-bundle.ts'
import { serves } from '../support/meeting-fixture.ts'
import { socketFolder } from '../support/database.ts'
import { secondBuild } from '../support/second-build.ts'
import { openServerFixture } from '../support/server-fixture.ts'
import { builtBundle, currentRuntime, denoPermissions, runPlenum } from '../support/server.ts'

const run = promisify(execFile)
const isDeno = currentRuntime() === 'deno'
const root = fileURLToPath(new URL('../..', import.meta.url))

async function folder(t: TestContext): Promise<string> {
  const path = await mkdtemp(join(tmpdir(), 'plenum-bundle-'))
  t.after(() => rm(path, { recursive: true, force: true }))
  return path
}

suite('the bundle', { concurrency: 4 }, () => {
  test(
    'two builds give the same bytes, which reveal nothing about the machine',
    { skip: isDeno && 'it is built with Node' },
    async () => {
      const { bundle: one } = await secondBuild()
      assert.ok(one.equals(await readFile(builtBundle)), 'dist/plenum.js differs from a new build')
      assert.equal(one.includes(root.replace(/\/$/, '')), false)
      assert.ok(
        !/[^\0-\x7f]/.test(one.toString('latin1')),
        'a text with other characters takes twice the memory',
      )
    },
  )

  test('it has the licence of each library inside it', async () => {
    const text = await readFile(builtBundle, 'latin1')
    const { inlined } = JSON.parse(await readFile(join(root, 'package.json'), 'utf8'))
    const named = Array.from(text.matchAll(/^\/\/ -{78}\n\/\/ (\S+)/gm), ([, name]) => name)
    assert.deepEqual(
      inlined.filter((name) => !named.includes(name)),
      [],
    )
    for (const words of ['Einar Otto Stangvik', 'Neither the name of the Snowball project'])
      assert.ok(text.includes(words), words)
  })

  test('the build refuses an unpatched package', { skip: isDeno && 'it is built with Node' }, async (t) => {
    const base = await folder(t)
    // patch-package names its files scope+name+1.2.3.patch.
    const packages = (await readdir(join(root, 'patches'))).map((name) =>
      join('node_modules', ...name.split('+').slice(0, -1)),
    )
    for (const path of ['build/check-patches.js', 'patches', ...packages])
      await cp(join(root, path), join(base, path), { recursive: true })
    await writeFile(join(base, 'package.json'), JSON.stringify({ type: 'module' }))
    const check = async (): Promise<unknown> =>
      await run(
        process.execPath,
        ['--eval', 'import("./build/check-patches.js").then((m) => m.checkPatches())'],
        {
          cwd: base,
        },
      )
    await check()
    await appendFile(join(base, 'node_modules', 'postgres', 'src', 'index.js'), '\n')
    await assert.rejects(check(), /index\.js is not as patches\/postgres\+4\.4\.0\.patch leaves it/)
  })

  test(
    'the build refuses a patch that it leaves out',
    { skip: isDeno && 'it is built with Node' },
    async () => {
      const inputs = JSON.stringify({ 'node_modules/postgres/src/index.js': {} })
      const check = `import("./build/check-patches.js").then((m) => m.checkPatchesBundled({ inputs: ${inputs} }))`
      await assert.rejects(
        run(process.execPath, ['--eval', check], { cwd: root }),
        /patches\/@hono\S+ changes node_modules\S+, which is not in the bundle/,
      )
    },
  )

  test('the bundle runs alone in a folder, under any name', async (t) => {
    const fixture = await openServerFixture(t)
    const base = await folder(t)
    for (const name of ['plenum.js', 'plenum.mjs', 'plenum.cjs', 'plenum']) {
      const bundle = join(base, name)
      await copyFile(builtBundle, bundle)
      const plenum = await fixture.start({ bundle, cwd: base })
      await serves(fixture.db.sql, plenum)
      assert.equal(await plenum.stop(), 0, name)
      assert.equal(plenum.stderr.length, plenum.logs.length, plenum.stderr.join('\n'))
    }
  })

  test('the bundle runs regardless of a package.json next to it', async (t) => {
    const base = await folder(t)
    for (const type of ['module', 'commonjs']) {
      const bundle = join(base, type, 'plenum.js')
      await mkdir(dirname(bundle))
      await copyFile(builtBundle, bundle)
      await writeFile(join(base, type, 'package.json'), JSON.stringify({ type }))
      const { code, stdout, stderr } = await runPlenum(['--version'], { bundle })
      assert.deepEqual({ code, stderr }, { code: 0, stderr: '' })
      assert.match(stdout, /^plenum /)
    }
  })

  test('the bundle is executable, also through a link', { skip: isDeno && 'it is about Node' }, async (t) => {
    const base = await folder(t)
    const link = join(base, 'plenum')
    await symlink(builtBundle, link)
    const path = [dirname(process.execPath), process.env['PATH']].join(delimiter)
    const { stdout } = await run(link, ['--version'], { env: { PATH: path } })
    assert.match(stdout, /^plenum /)
  })

  test('a start evaluates only what its command and its doors need', async (t) => {
    // esbuild wraps each module that can wait in a function, and names that after its file.
    const { bundle, remove } = await changeBundle(/^ {2}("src\/.+")\(\) \{$/gm, '$& console.log($1);')
    t.after(remove)
    const watched = /^src\/(\w+\/serve|door-commands|meeting\/api|app)\.ts$/
    const evaluated = (lines: string[]) => lines.flatMap((line) => watched.exec(line)?.[1] ?? []).toSorted()
    const plenum = await (await openServerFixture(t)).start({ bundle, flags: ['-document'] })
    assert.deepEqual(evaluated(plenum.stdout), [
      'app',
      'association/serve',
      'document/serve',
      'meeting/api',
      'meeting/serve',
    ])
    for (const args of [['version'], ['health', '-listen', plenum.listen]]) {
      const { code, stdout } = await runPlenum(args, { bundle })
      assert.deepEqual([code, evaluated(stdout.split('\n'))], [0, []])
    }
  })

  test('on an older runtime the bundle states its requirements in one line', async () => {
    for (const [found, change] of isDeno
      ? ['2.7.14', '1.46.3'].map((deno) => [
          `Deno ${deno}`,
          `Object.defineProperty(Deno, 'version', { value: { deno: '${deno}' } })`,
        ])
      : ['24.13.0', '20.20.2', '8.0.0'].map((node) => [
          `Node ${node}`,
          `Object.defineProperty(process, 'versions', { value: { node: '${node}' } })`,
        ])) {
      const before = ['--import', `data:text/javascript,${encodeURIComponent(change ?? '')}`]
      const runtimeFlags = isDeno ? [...before, ...denoPermissions] : before
      assert.deepEqual(await runPlenum(['--version'], { runtimeFlags }), {
        code: 1,
        stdout: '',
        stderr: `plenum needs Node 26 or newer, or Deno 2.8 or newer; this is ${found}`,
      })
    }
  })
})

suite('Deno permissions', { concurrency: 4, skip: isDeno ? false : 'they are about Deno' }, () => {
  // LISTEN_FDNAMES is also needed if systemd passes sockets.
  const env = [
    'PLENUM_*',
    'PG*',
    'LISTEN_PID',
    'LISTEN_FDS',
    'NOTIFY_SOCKET',
    'WATCHDOG_USEC',
    'WATCHDOG_PID',
    'JOURNAL_STREAM',
    'WS_NO_BUFFER_UTIL',
  ]
  const sys = ['uid', 'gid', 'userInfo', 'homedir']
  const flags = (lists: Record<string, string[]>): string[] =>
    Object.entries(lists).flatMap(([kind, list]) =>
      list.length > 0 ? [`--allow-${kind}=${list.join()}`] : [],
    )

  test('over TCP the two addresses are sufficient, and every permission is necessary', async (t) => {
    const fixture = await openServerFixture(t)
    const listen = `127.0.0.1:${await freePort()}`
    const lists = { net: [listen, new URL(fixture.db.url).host], env, sys }
    const plenum = await fixture.start({ listen, runtimeFlags: flags(lists) })
    await serves(fixture.db.sql, plenum)
    assert.equal(await plenum.stop(), 0)

    const lacks = Object.entries(lists).flatMap(([kind, list]) =>
      list.map((item) => ({ item, less: { ...lists, [kind]: list.filter((other) => other !== item) } })),
    )
    for (const { item, less } of lacks) {
      const { code, stderr } = await runPlenum(
        ['-origin', '*', '-listen', listen, '-dburl', fixture.db.url],
        {
          runtimeFlags: flags(less),
          seconds: 10,
        },
      )
      assert.ok(code === 1 || code === 2, `it did without ${item}: ${code}`)
      assert.match(stderr, /Requires \w+ access to/)
    }
  })

  test('over Unix sockets, access to the two socket files is sufficient', async (t) => {
    const fixture = await openServerFixture(t)
    const { sql, name, url } = fixture.db
    const listen = join(await folder(t), 'socket')
    const sockets = await socketFolder(sql)
    const { port } = new URL(url)
    const files = [listen, `${sockets}/.s.PGSQL.${port}`]
    const runtimeFlags = flags({
      net: files.map((file) => `unix:${file}`),
      read: files,
      write: files,
      env,
      sys,
    })
    const database = `host=${sockets} port=${port} user=postgres dbname=${name}`
    // Run twice, so that the second server finds the first one's file.
    for (const end of ['kill', 'stop'] as const) {
      const plenum = await fixture.start({ listen, database, runtimeFlags })
      await serves(sql, plenum)
      await plenum[end]()
    }
  })
})
