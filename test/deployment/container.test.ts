import assert from 'node:assert/strict'
import { execFile, spawnSync } from 'node:child_process'
import { createPublicKey } from 'node:crypto'
import { once } from 'node:events'
import { chown, mkdir, mkdtemp, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { connect, createServer } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, before, suite, test } from 'node:test'
import type { TestContext } from 'node:test'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { freePort } from '../../demo/port.ts'
import { newestOwn, programFolders } from '../../src/db/local/binaries.ts'
import { ask, enroll, houseRules } from '../support/assembly.ts'
import { createDatabase } from '../support/database.ts'
import type { Database } from '../support/database.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { confined, limits, Podman } from '../support/podman.ts'
import { runPlenum, currentRuntime, denoPermissions } from '../support/server.ts'
import type { Plenum } from '../support/server.ts'
import { commandOf, podmanArguments, readSection } from '../support/systemd-unit.ts'
import { until } from '../support/until.ts'
import { verifyBoth } from '../support/verifiers.ts'

const image = 'localhost/plenum:latest'
const found = await Podman.find()
const skip = found.lack ?? false
const debians = await newestOwn({ folders: await programFolders(''), program: '/' })
const file = (path: string): string => fileURLToPath(new URL(`../../${path}`, import.meta.url))

type ImageConfig = {
  User: string
  Entrypoint: string[]
  Cmd: string[]
  Env: string[]
  ExposedPorts: object
  StopSignal: string
}

async function openDatabase(t: TestContext): Promise<Database> {
  const db = await createDatabase()
  t.after(() => db.drop())
  return db
}

/** Asserts that the container becomes healthy, hosts a meeting, and exits cleanly when podman stops it. */
async function serves(
  podman: Podman,
  name: string,
  plenum: Plenum,
  db: Database,
  healthy = async (): Promise<boolean> => (await podman.ask('healthcheck', 'run', name)).code === 0,
): Promise<void> {
  await until('it is healthy', () => plenum.hasExited || healthy(), 20_000)
  assert.ok(!plenum.hasExited, plenum.stderr.join('\n'))
  const meeting = await createMeetingFixture(db.sql, plenum, 2, { state: 1, allowrejoin: true })
  const [chair, member] = await meeting.joinAll(0, 1)
  member.say('from a container')
  await chair.line('from a container')
  assert.ok((await meeting.texts()).includes('from a container'))
  await podman.must('stop', name)
  assert.deepEqual(await plenum.exited, { code: 0, signal: null })
  await member.close()
  await chair.close()
}

suite('in a container', () => {
  before(async () => {
    const [, commit = ''] = /\(commit (.*)\)/.exec((await runPlenum(['version'])).stdout) ?? []
    await found.podman?.build(image, currentRuntime(), commit)
  })
  after(() => found.podman?.remove())

  test('the image adds one file to the runtime, and declares how to run it', { skip }, async () => {
    const podman = found.podman!
    assert.deepEqual(await podman.filesBesidesBase(image), ['/plenum.js'])
    const [built, contained] = [
      await readFile(file('dist/plenum.js'), 'utf8'),
      await podman.file(image, 'plenum.js'),
    ]
    assert.ok(contained === built, 'the file in the image is not what "npm run build" makes')
    const [described] = JSON.parse(await podman.must('image', 'inspect', image)) as { Config: ImageConfig }[]
    const { User, Entrypoint, Cmd, ExposedPorts, StopSignal } = described!.Config
    assert.deepEqual(
      { User, Cmd, ExposedPorts, StopSignal },
      { User: '65532:65532', Cmd: ['serve'], ExposedPorts: { '8199/tcp': {} }, StopSignal: 'SIGTERM' },
    )
    const permissions = Entrypoint.filter((part) => part.startsWith('--allow-'))
    assert.deepEqual(permissions, currentRuntime() === 'deno' ? denoPermissions : [])
    const shell = await podman.ask('run', '--rm', '--network=none', ...limits, '--entrypoint=/bin/sh', image)
    assert.equal(shell.code, 127, shell.stderr)
  })

  test('the container serves over TCP, as any user and with a read-only file system', { skip }, async (t) => {
    const podman = found.podman!
    const db = await openDatabase(t)
    const listen = `127.0.0.1:${await freePort()}`
    const plenum = podman.run(listen, [
      ...['--rm', '--name=tcp', '--network=host', ...limits, ...confined],
      ...['--read-only-tmpfs=false', '--user=40123:40123', '--passwd=false'],
      ...[`--env=PLENUM_LISTEN=${listen}`, `--env=PLENUM_DBURL=${db.url}`, '--env=PLENUM_ORIGIN=*'],
      image,
    ])
    t.after(() => podman.ask('rm', '--force', '--ignore', '--time=0', 'tcp'))
    await serves(podman, 'tcp', plenum, db)
  })

  test('the container serves on a systemd socket that podman passes on', { skip }, async (t) => {
    const podman = found.podman!
    const db = await openDatabase(t)
    const holder = createServer()
    t.after(() => holder.close())
    holder.listen(0, '127.0.0.1')
    await once(holder, 'listening')
    const listen = `127.0.0.1:${(holder.address() as { port: number }).port}`
    const { fd } = (holder as unknown as { _handle: { fd: number } })._handle
    const args = [
      ...['--rm', '--name=activated', '--network=host', ...limits, ...confined],
      ...[`--env=PLENUM_DBURL=${db.url}`, '--env=PLENUM_ORIGIN=*', image],
    ]
    const plenum = podman.run(listen, args, fd)
    holder.close() // otherwise it would accept half of the connections
    t.after(() => podman.ask('rm', '--force', '--ignore', '--time=0', 'activated'))
    // The image's health check queries PLENUM_LISTEN, where nothing is listening.
    const ready = async (): Promise<boolean> =>
      (await plenum.get('/readyz').catch(() => null))?.status === 200
    await serves(podman, 'activated', plenum, db, ready)
  })

  test(
    "the manual's steps and the unit give signed minutes, over Unix sockets without a network",
    { skip },
    async (t) => {
      const podman = found.podman!
      const db = await openDatabase(t)
      const { root, options } = await installByManual(t, podman, db)
      // The container must end with this test.
      const attached = options.filter((part) => part !== '--detach')
      const plenum = podman.run(join(root, 'run/plenum/socket'), [...attached, image])
      const isOpen = async (): Promise<boolean> =>
        (((await stat(plenum.listen).catch(() => null))?.mode ?? 0) & 0o777) === 0o660
      await until('the socket is open', async () => plenum.hasExited || (await isOpen()), 20_000)
      assert.ok(!plenum.hasExited, plenum.stderr.join('\n'))
      const { uid, gid } = await stat(plenum.listen)
      assert.deepEqual({ uid, gid }, { uid: 65532, gid: (await stat(dirname(plenum.listen))).gid })

      await until('it is ready', async () => (await plenum.get('/readyz')).status === 200, 60_000)
      const key = createPublicKey(await readFile(join(root, 'etc/plenum/signing.pem')))
      const { status, texts } = await verifyBoth(await minutesOfAssembly(plenum, db), {
        key: key.export({ type: 'spki', format: 'der' }).toString('base64url'),
      })
      assert.equal(status, 0, texts.join('\n'))
      assert.match(texts[0], /^ok +Signed by key/m)
      await serves(podman, 'plenum', plenum, db)
    },
  )

  test(
    'a wrong setting is named, and ends with the status at which no unit restarts',
    { skip },
    async (t) => {
      const podman = found.podman!
      const { root, options } = await installByManual(t, podman, await openDatabase(t))
      await chown(join(root, 'etc/plenum/signing.pem'), 0, 0)
      const pidFile = join(root, 'conmon.pid')
      const command = [...podman.command.split(' '), 'run', `--conmon-pidfile=${pidFile}`, ...options, image]
      const { stdout, stderr } = await promisify(execFile)('python3', [
        '-c',
        waitAsSystemd,
        pidFile,
        ...command,
      ])
      assert.match(stderr, /PLENUM_SIGNKEY.*signing\.pem cannot be read/)
      for (const name of ['plenum-podman.service', 'plenum.container', 'plenum-data.container']) {
        const unit = await readFile(file(`deploy/${name}`), 'utf8')
        assert.deepEqual(commandOf(unit, 'RestartPreventExitStatus'), [stdout.trim()], name)
      }
    },
  )

  test(
    'the quadlet with a database keeps an association in its volume, and a restore checks before it stops anything',
    { skip: skip || (!debians && "there is no PostgreSQL of Debian's") },
    async (t) => {
      const podman = found.podman!
      await podman.buildData('localhost/plenum-data:latest', dirname(debians!.postgres))
      const folder = await mkdtemp(join(tmpdir(), 'plenum-quadlet-'))
      t.after(() => podman.ask('rm', '--force', '--ignore', '--time=0', 'plenum'))
      t.after(() => rm(folder, { recursive: true, force: true }))
      // A port below 1024, as -domain needs, on an address that no other test has.
      const listen = `127.44.${process.pid % 250}.1:444`
      await writeFile(join(folder, 'settings'), `PLENUM_LISTEN=${listen}\n`)
      const [image, ...options] = readSection(
        await readFile(file('deploy/plenum-data.container'), 'utf8'),
        'Container',
      )
        .flatMap(([key, value]) => podmanArguments(key, value))
        .filter((part) => !part.startsWith('--ulimit='))
        .map((part) => part.replace('=/etc/default/plenum', `=${folder}/settings`))
      // Stand-ins on the PATH: this test's podman, and a systemctl that does what the generated unit would.
      const programs = {
        podman: `if [ "$1" = run ]; then shift; set -- run --timeout=240 ${limits.join(' ')} "$@"; fi; exec ${podman.command} "$@"`,
        systemctl: `echo "$1" >>${folder}/asked
          if [ "$1" = stop ]; then podman stop plenum; else podman run --detach --replace ${options.join(' ')} --log-driver=k8s-file ${image}; fi`,
      }
      for (const [name, text] of Object.entries(programs))
        await writeFile(join(folder, name), `#!/bin/sh\n${text}\n`, { mode: 0o755 })
      const env = { ...process.env, PATH: `${folder}:${process.env['PATH']}` }
      const shell = (script: string) => promisify(execFile)('sh', ['-ec', script], { cwd: folder, env })
      const get = async (path: string) => await (await fetch(`http://${listen}${path}`)).text()
      const ready = () =>
        until('it is ready', async () => (await get('/readyz').catch(() => '')).startsWith('ok'), 60_000)
      const exec = 'podman exec plenum node /plenum.js'

      await shell('systemctl start plenum')
      await ready()
      const key = await get('/.well-known/plenum-signing-key')
      assert.match(key, /BEGIN PUBLIC KEY/)
      const log = await podman.must('logs', 'plenum')
      assert.ok(log.includes('plenum organiser') && !log.includes('/organise#'), log)
      const { stdout: link } = await shell(
        `${exec} organiser Ada; ${exec} backup - >good; head -c 900 good >cut; ${exec} organiser Ada >/dev/null`,
      )
      const signIn = async () => {
        const [headers, body] = [
          { origin: `http://${listen}` },
          JSON.stringify({ link: new URL(link).hash.slice(1) }),
        ]
        return (await fetch(`http://${listen}/organise/session`, { method: 'POST', headers, body })).status
      }

      for (const given of ['cut', 'cut -real'])
        await assert.rejects(
          shell(`${file('deploy/plenum-restore.sh')} ${given}`),
          /is incomplete[^]*has not been touched/,
        )
      await assert.rejects(shell(`${file('deploy/plenum-restore.sh')} good -rael`), /only -real can follow/)
      assert.deepEqual([await readFile(join(folder, 'asked'), 'utf8'), await signIn()], ['start\n', 401])
      await podman.must('exec', 'plenum', 'install', '-d', '/data/plenum/certificates')
      const { stdout } = await shell(`${file('deploy/plenum-restore.sh')} good`)
      await ready()
      assert.deepEqual([await signIn(), await get('/.well-known/plenum-signing-key')], [200, key])
      const volume = (
        await podman.must('volume', 'inspect', '--format={{.Mountpoint}}', 'plenum-data')
      ).trim()
      assert.ok((await readdir(join(volume, 'plenum'))).includes('certificates'))
      const [former] = /before-[\d-]+/.exec(stdout)!
      assert.match((await readdir(join(volume, former, 'backups'))).join(), /-stop-/)

      await podman.must('rename', 'plenum', 'plenum-server')
      t.after(() => podman.ask('rm', '--force', '--ignore', '--time=0', 'plenum-server'))
      await assert.rejects(
        shell(`${file('deploy/plenum-pod.sh')} https://example.org good`),
        /nothing is changed/,
      )
    },
  )

  const lacksCompose = spawnSync('which', ['podman-compose']).status !== 0 && 'there is no podman-compose'
  test(
    'the compose file serves on a low port, and keeps the association when it is taken down or restored',
    { skip: skip || lacksCompose || (!debians && "there is no PostgreSQL of Debian's") },
    async (t) => {
      const podman = found.podman!
      const data = 'localhost/plenum-data:latest'
      if ((await podman.ask('image', 'exists', data)).code !== 0)
        await podman.buildData(data, dirname(debians!.postgres))
      await podman.ask('volume', 'rm', '--force', 'plenum-data')
      const folder = await mkdtemp(join(tmpdir(), 'plenum-compose-'))
      t.after(() => podman.ask('rm', '--force', '--ignore', '--time=0', 'plenum'))
      t.after(() => rm(folder, { recursive: true, force: true }))
      // A test must not publish ports 80 and 443, so the container gets no network. Old versions cannot ask for that.
      const text = await readFile(file('deploy/compose.yaml'), 'utf8')
      await writeFile(join(folder, 'compose.yaml'), text.replace(/ports:(\n +- .*)+/, ''))
      const standIn = `#!/bin/bash
        [[ $1 != network ]] || exit 0
        words=()
        while (($#)); do
          case $1 in
            run | create) words+=("$1"); ((\${#words[@]} > 1)) || words+=(--network=none --timeout=240 ${limits.join(' ')}) ;;
            --net*=*) ;;
            --net*) shift ;;
            *) words+=("$1") ;;
          esac
          shift
        done
        exec ${podman.command} "\${words[@]}"`
      await writeFile(join(folder, 'podman'), standIn, { mode: 0o755 })
      await writeFile(join(folder, 'plenum.env'), 'PLENUM_LISTEN=:80\n')
      const compose = (...words: string[]) =>
        promisify(execFile)('podman-compose', ['--podman-path', join(folder, 'podman'), ...words], {
          cwd: folder,
        })
      const plenum = (...words: string[]) => podman.ask('exec', 'plenum', 'node', '/plenum.js', ...words)
      async function up(): Promise<void> {
        const { stderr } = await compose('up', '--detach', '--no-build')
        await until(`it is healthy after ${stderr}`, async () => (await plenum('health')).code === 0, 90_000)
      }

      await up()
      await podman.must('exec', 'plenum', 'sh', '-c', 'printf "Name\nAda Berg\n" | node /plenum.js import -')
      await compose('down')
      assert.equal((await podman.ask('container', 'exists', 'plenum')).code, 1)
      await up()
      assert.match((await plenum('members')).stdout, /Ada Berg/)
      // podman-restart.service starts the containers with this policy at boot.
      const policy = await podman.ask('inspect', '--format={{.HostConfig.RestartPolicy.Name}}', 'plenum')
      assert.equal(policy.stdout.trim(), 'always')

      const backup = join(folder, 'club.plenum')
      await plenum('backup', '/data/club.plenum')
      await podman.must('cp', 'plenum:/data/club.plenum', backup)
      await podman.must(
        'exec',
        'plenum',
        'sh',
        '-c',
        'printf "Name\nAda Berg\nBo Lind\n" | node /plenum.js import -',
      )
      await promisify(execFile)(file('deploy/plenum-restore.sh'), [backup, '-real'], {
        env: { ...process.env, ENGINE: join(folder, 'podman') },
      })
      await until('it is healthy again', async () => (await plenum('health')).code === 0, 90_000)
      assert.deepEqual((await plenum('members')).stdout.match(/Ada Berg|Bo Lind/g), ['Ada Berg'])
    },
  )
})

/** Prints the exit status of conmon, which is a unit's main process. Only a subreaper (prctl 36) can wait for that. */
const waitAsSystemd = `import ctypes, os, subprocess, sys
ctypes.CDLL(None).prctl(36, 1, 0, 0, 0)
subprocess.run(sys.argv[2:], stdout=subprocess.DEVNULL, check=True)
print(os.waitstatus_to_exitcode(os.waitpid(int(open(sys.argv[1]).read()), 0)[1]))`

/** Runs the manual's lines and the unit's preparations, with the host's paths below `root`. Returns the unit's options for `podman run`. */
async function installByManual(
  t: TestContext,
  podman: Podman,
  db: Database,
): Promise<{ root: string; options: string[] }> {
  const root = await mkdtemp(join(tmpdir(), 'plenum-run-'))
  t.after(() => podman.ask('rm', '--force', '--ignore', '--time=0', 'plenum'))
  t.after(() => rm(root, { recursive: true, force: true }))
  for (const folder of ['etc/default', 'var/run/postgresql'])
    await mkdir(join(root, folder), { recursive: true })
  const { port, username, password } = new URL(db.url)
  await forward(t, join(root, 'var/run/postgresql/.s.PGSQL.5432'), Number(port))
  const onHost = (text: string): string =>
    text.replaceAll(/(?<= |--[a-z-]+=)\/(?:etc|run|var)\//g, `${root}$&`)

  const manual = await readFile(file('docs/operator/containers.md'), 'utf8')
  const [steps] = /^ {4}useradd .*?\n\n/ms.exec(manual)!
  const edit = `; sed -i 's/postgresqleu/${db.name}/; $a PGUSER=${username}\\nPGPASSWORD=${password}' /etc/default/plenum`
  const unit = await readFile(file('deploy/plenum-podman.service'), 'utf8')
  const preparations = readSection(unit, 'Service').flatMap(([key, line]) =>
    key === 'ExecStartPre' ? line : [],
  )
  // The machine's accounts and units stay as they are.
  const script = `useradd() { :; }; systemctl() { :; }
    podman() { shift; ${podman.command} run ${limits.join(' ')} "$@"; }
    ${onHost([steps.replace('# then edit it', () => edit), ...preparations].join('\n'))}`
  await promisify(execFile)('sh', ['-ec', script], { cwd: file('') })

  const command = commandOf(unit, 'ExecStart')
  assert.deepEqual([...command.slice(0, 2), command.at(-1)], ['/usr/bin/podman', 'run', image])
  // The container must stay within this machine's file limit.
  const options = command.slice(2, -1).filter((part) => !part.startsWith('--ulimit='))
  return { root, options: [...options.map(onHost), ...limits] }
}

async function minutesOfAssembly(plenum: Plenum, { sql }: Database): Promise<object> {
  const meeting = await createMeetingFixture(sql, plenum, 2)
  await enroll(sql, meeting, [0, 1])
  const chair = await meeting.join(0, { protocols: ['plenum.v1'] })
  await meeting.join(1)
  for (const command of [
    { type: 'rules', rules: houseRules },
    { type: 'open' },
    { type: 'newpoll', kind: 'motion', question: 'Boat?', minutes: 5 },
    { type: 'vote', question: 'Boat?', vote: 0 },
    { type: 'endpoll' },
    { type: 'finish' },
  ])
    assert.equal(await ask(chair, command), 'done')
  await until('the minutes are stored', async () => (await sql`select from plenum.minutes`).length > 0)
  return JSON.parse((await plenum.get(`/meeting/${meeting.id}/${meeting.key(1)}/minutes.json`)).body)
}

/** The Unix socket of the tests' PostgreSQL is accessible only to PostgreSQL's own account. */
async function forward(t: TestContext, path: string, port: number): Promise<void> {
  const server = createServer((near) => {
    const far = connect(port, '127.0.0.1')
    for (const side of [near, far])
      side.on('error', () => {}).on('close', () => near.destroy() && far.destroy())
    near.pipe(far).pipe(near)
  })
  server.listen({ path, writableAll: true })
  await once(server, 'listening')
  t.after(() => server.close())
}
