import assert from 'node:assert/strict'
import { execFile, spawnSync } from 'node:child_process'
import { createHash } from 'node:crypto'
import { existsSync, readFileSync } from 'node:fs'
import { appendFile, mkdir, mkdtemp, readdir, readFile, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { after, before, suite, test } from 'node:test'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import type { Metafile } from 'esbuild'
import { bundledPackages } from '../../build/packages.ts'
import { commands } from '../../src/server/settings/commands.ts'
import { flags } from '../../src/server/settings/flags.ts'
import { DebianMachine, noDebianMachine } from '../support/debian-machine.ts'
import { secondBuild } from '../support/second-build.ts'
import { builtBundle, currentRuntime } from '../support/server.ts'

const run = promisify(execFile)
const root = fileURLToPath(new URL('../..', import.meta.url))
const lacks = (program: string): string | false =>
  spawnSync('sh', ['-c', `command -v ${program}`]).status === 0 ? false : `there is no ${program}`
const readJson = (path: string): unknown => JSON.parse(readFileSync(path, 'utf8'))

const { version, inlined, devDependencies } = readJson(join(root, 'package.json')) as {
  version: string
  inlined: string[]
  devDependencies: Record<string, string>
}

type Bom = {
  bomFormat: string
  specVersion: string
  serialNumber: string
  metadata: { component: BomComponent }
  components: BomComponent[]
  dependencies: { ref: string; dependsOn: string[] }[]
}
type BomComponent = {
  group?: string
  name: string
  version: string
  purl: string
  'bom-ref': string
  hashes: { alg: string; content: string }[]
  licenses: { license: { id: string } }[]
}

const fullName = ({ group, name }: BomComponent): string => (group ? `${group}/${name}` : name)

const twice = currentRuntime() === 'deno' ? 'a release is the same for both runtimes' : false

/** Builds a release as another account on another machine would: with a different umask and time zone. */
async function release(folder: string, env: Record<string, string> = {}, umask = '022'): Promise<string> {
  const command = `umask ${umask}; exec "$0" release/release.ts "$1"`
  const { stdout } = await run('sh', ['-c', command, process.execPath, folder], {
    cwd: root,
    env: { ...process.env, ...env },
  })
  return stdout
}

suite('a release', { skip: twice || lacks('dpkg-deb') }, () => {
  let base: string
  let dist: string
  let printed: string
  let bom: Bom
  let metafile: Metafile
  const deb = `plenum_${version}_all.deb`

  before(async () => {
    base = await mkdtemp(join(tmpdir(), 'plenum-release-'))
    dist = join(base, 'dist')
    printed = await release(dist)
    bom = readJson(join(dist, 'plenum.cdx.json')) as Bom
    metafile = (await secondBuild()).contents
  })
  after(() => rm(base, { recursive: true, force: true }))

  test('all files are present, with checksums that sha256sum verifies', async () => {
    const files = [
      'SHA256SUMS',
      'plenum.1',
      'plenum.cdx.json',
      'plenum.js',
      'plenum.js.map',
      'plenum.licences.txt',
      deb,
      `plenum-${version}.tgz`,
    ]
    files.push('check.html', 'teller.html', 'verify-ballots.mjs', 'verify-minutes.mjs')
    assert.deepEqual((await readdir(dist)).sort(), files.sort())
    const { stdout } = await run('sha256sum', ['--check', '--strict', 'SHA256SUMS'], { cwd: dist })
    assert.deepEqual(
      stdout.trim().split('\n').sort(),
      files
        .filter((file) => file !== 'SHA256SUMS')
        .map((file) => `${file}: OK`)
        .sort(),
    )
  })

  test('the released program is the one that is built and tested', async () => {
    assert.ok((await readFile(join(dist, 'plenum.js'))).equals(await readFile(builtBundle)))
  })

  test('the pages that are handed out alone end with the licences of their own libraries', async () => {
    for (const file of ['check.html', 'teller.html']) {
      const [, licences] = (await readFile(join(dist, file), 'utf8')).split('</html>\n<!--')
      assert.match(licences, /^preact \S+ \(MIT\)$.*Jason Miller.*-->\n$/ms)
      assert.match(licences, /^@noble\/curves /m)
      assert.doesNotMatch(licences, /^nodemailer /m)
    }
  })

  test('a later rebuild elsewhere produces the same bytes', async () => {
    const again = join(base, 'again')
    await release(again, { TZ: 'Asia/Tokyo', LC_ALL: 'C', TMPDIR: base }, '077')
    for (const file of await readdir(dist))
      assert.ok((await readFile(join(again, file))).equals(await readFile(join(dist, file))), file)
  })

  test('timestamps come from SOURCE_DATE_EPOCH', async () => {
    const dated = join(base, 'dated')
    await release(dated, { SOURCE_DATE_EPOCH: '4102444800' })
    assert.match(await readFile(join(dated, 'plenum.1'), 'utf8'), /^\.TH PLENUM 1 2100-01-01 /)
    assert.match(await readFile(join(dated, 'plenum.cdx.json'), 'utf8'), /"2100-01-01T00:00:00.000Z"/)
    const { stdout } = await run('dpkg-deb', ['--contents', join(dated, deb)], {
      env: { ...process.env, TZ: 'UTC' },
    })
    for (const line of stdout.trim().split('\n')) assert.match(line, / 2100-01-01 00:00 /)
  })

  test('the build prints the hash that the program checks a page against', async () => {
    const [, hash] = /^SHA-256 of the meeting page: ([\da-f]{64})$/m.exec(printed) ?? []
    assert.ok(hash && (await readFile(join(dist, 'plenum.js'), 'utf8')).includes(hash))
  })

  test("the notes have this version's steps and changes, with links that work outside the repository", async () => {
    const files = 'https://forge.example/blob/v1'
    const { stdout } = await run(process.execPath, ['release/notes.ts', files], {
      cwd: root,
    })
    assert.deepEqual(stdout.match(/(?<=^## \[)[^\]]+/gm), [version])
    assert.match(stdout, /^### Upgrading\n\n#### Operators\n\n1\. /m)
    assert.ok(stdout.includes(`](${files}/docs/operator/upgrades.md#going-back)`))
    assert.doesNotMatch(stdout, /\]\((?!https?:)/)
  })

  test('the bill of materials identifies the program by its hash', async () => {
    assert.deepEqual([bom.bomFormat, bom.specVersion], ['CycloneDX', '1.6'])
    const { name, version: said, hashes } = bom.metadata.component
    const content = createHash('sha256')
      .update(await readFile(join(dist, 'plenum.js')))
      .digest('hex')
    assert.deepEqual(
      { name, said, hashes },
      { name: 'plenum', said: version, hashes: [{ alg: 'SHA-256', content }] },
    )
  })

  test('the bill of materials lists exactly what esbuild bundled', async () => {
    const [output] = Object.values(metafile.outputs)
    const inside = new Set(
      Object.entries(output?.inputs ?? {}).flatMap(([file, { bytesInOutput }]) => {
        const [, name] = /^node_modules\/((?:@[^/]+\/)?[^/]+)\/(?!.*node_modules)/.exec(file) ?? []
        assert.ok(name || file.startsWith('src/'), file)
        return name && bytesInOutput > 0 ? [name] : []
      }),
    )
    assert.deepEqual(bom.components.map(fullName), [...inside].sort())
    for (const name of inlined) assert.ok(inside.has(name), `${name} is in the bundle`)
    for (const name of Object.keys(devDependencies))
      assert.equal(inside.has(name), inlined.includes(name), name)
  })

  test('the bill of materials has the installed versions and their integrity hashes', () => {
    const lock = readJson(join(root, 'package-lock.json')) as {
      packages: Record<string, { version?: string; integrity?: string }>
    }
    for (const one of bom.components) {
      const name = fullName(one)
      const installed = readJson(join(root, 'node_modules', name, 'package.json')) as Record<string, string>
      const locked = lock.packages[`node_modules/${name}`]
      assert.equal(one.version, installed['version'])
      assert.equal(one.version, locked?.version)
      assert.equal(one.purl, `pkg:npm/${name.replace('@', '%40')}@${one.version}`)
      assert.deepEqual(one.licenses, [{ license: { id: installed['license'] } }])
      const [hash] = one.hashes
      const base64 = Buffer.from(hash?.content ?? '', 'hex').toString('base64')
      assert.equal(`${hash?.alg.replace('SHA-', 'sha')}-${base64}`, locked?.integrity)
    }
  })

  test('the bill of materials records the dependency graph', () => {
    const refs = [bom.metadata.component, ...bom.components].map((one) => one['bom-ref'])
    assert.deepEqual(bom.dependencies.map(({ ref }) => ref).sort(), refs.sort())
    const needs = new Map(bom.dependencies.map(({ ref, dependsOn }) => [ref, dependsOn]))
    const reached = new Set<string>()
    const visit = (ref: string): void => {
      if (reached.has(ref)) return
      reached.add(ref)
      for (const next of needs.get(ref) ?? []) visit(next)
    }
    visit(bom.metadata.component['bom-ref'])
    assert.deepEqual([...reached].sort(), refs)
  })

  test('the full licence of every bundled package is included', async () => {
    const text = await readFile(join(dist, 'plenum.licences.txt'), 'utf8')
    for (const one of bom.components) {
      const name = fullName(one)
      assert.ok(text.includes(`\n${name} ${one.version} (${one.licenses[0]?.license.id})\n`), name)
      const folder = join(root, 'node_modules', name)
      const own = (await readdir(folder)).find((file) => /^licen[cs]e/i.test(file))
      const from = own ? join(folder, own) : join(root, 'build/licences', `${name.replace('/', '__')}.txt`)
      assert.ok(text.includes((await readFile(from, 'utf8')).replaceAll('\r\n', '\n').trimEnd()), name)
    }
  })

  test('the build fails if a licence is unknown, or its text is missing or does not match', async () => {
    const attempt = async (license: string, text: string | null): Promise<unknown> => {
      const scratch = await mkdtemp(join(base, 'licence-'))
      const folder = join(scratch, 'node_modules/some')
      await mkdir(folder, { recursive: true })
      await writeFile(
        join(folder, 'package.json'),
        JSON.stringify({ name: 'some', version: '1.0.0', license }),
      )
      if (text !== null) await writeFile(join(folder, 'LICENSE'), text)
      await writeFile(join(scratch, 'package-lock.json'), '{"packages":{}}')
      const input = { bytesInOutput: 1 }
      const contents = {
        inputs: {},
        outputs: { 'plenum.js': { inputs: { 'node_modules/some/index.js': input } } },
      } as unknown as Metafile
      return await bundledPackages(contents, scratch)
    }
    const mit = await readFile(join(root, 'LICENSE'), 'utf8')
    await attempt('MIT', mit)
    await assert.rejects(attempt('BUSL-1.1', mit), /has the licence "BUSL-1.1", which is not a known one/)
    await assert.rejects(attempt('MIT', null), /comes without the text of its licence/)
    await assert.rejects(attempt('Apache-2.0', mit), /but the text is another/)
  })

  test('the manual page names every command, flag and variable of the program', async () => {
    const page = (await readFile(join(dist, 'plenum.1'), 'utf8')).replaceAll('\\-', '-')
    const sections = Array.from(page.matchAll(/^\.SH (.*)$/gm), ([, name]) => name)
    assert.deepEqual(sections, [
      'NAME',
      'SYNOPSIS',
      'DESCRIPTION',
      'COMMANDS',
      'OPTIONS',
      'ENVIRONMENT',
      'SIGNALS',
      'FILES',
      'EXIT STATUS',
      'EXAMPLES',
      'SEE ALSO',
    ])
    for (const { name } of commands) assert.match(page, new RegExp(`^\\.TP\n\\\\fB${name}\\\\fR`, 'm'))
    const { stdout: usage } = await run(process.execPath, [builtBundle, 'help', 'all'])
    const [ofServer = '', ...ofCommands] = usage.split(/^\w+ has these besides:$/m)
    const namedIn = (text: string) => Array.from(text.matchAll(/^ {2}-([\w-]+)/gm), ([, name]) => name)
    assert.deepEqual(
      namedIn(ofServer),
      flags.map(({ name }) => name),
    )
    assert.ok(ofCommands.length > 0)
    for (const name of ofCommands.flatMap(namedIn)) assert.match(page, new RegExp(`^\\\\fB-${name}\\b`, 'm'))
    for (const { name, env } of flags) {
      assert.match(page, new RegExp(`^\\.TP\n\\\\fB-${name}\\\\fR`, 'm'))
      assert.ok(page.includes(env), env)
    }
  })

  for (const [program, ...args] of [
    ['mandoc', '-Tlint'],
    ['groff', '-man', '-ww', '-z', '-Tutf8'],
    ['man', '--warnings', '--encoding=UTF-8', '--local-file', '-Tutf8', '--ditroff'],
  ] as const)
    test(`${program} reports no problems in the manual page`, { skip: lacks(program) }, async () => {
      // Otherwise man suppresses groff's warnings about unbreakable lines.
      const env = { ...process.env, MANROFFSEQ: '', LC_ALL: 'C.UTF-8' }
      const { status, stdout, stderr } = spawnSync(program, [...args, join(dist, 'plenum.1')], { env })
      assert.equal(String(stderr) + (program === 'mandoc' ? String(stdout) : ''), '')
      assert.equal(status, 0)
    })

  test('the package declares its metadata and dependencies', async () => {
    const { stdout } = await run('dpkg-deb', ['--field', join(dist, deb)])
    const fields = new Map(Array.from(stdout.matchAll(/^(\S+): (.*)$/gm), ([, name, value]) => [name, value]))
    assert.equal(fields.get('Package'), 'plenum')
    assert.equal(fields.get('Version'), version)
    assert.equal(fields.get('Architecture'), 'all')
    assert.equal(fields.get('Depends'), 'nodejs (>= 26), libatomic1, adduser, debconf (>= 0.5) | debconf-2.0')
    // nginx would take port 80.
    assert.equal(fields.get('Recommends'), 'postgresql, ca-certificates')
  })

  test('the package contains its files, all owned by root, and only the settings are not world-readable', async () => {
    const { stdout } = await run('dpkg-deb', ['--contents', join(dist, deb)])
    const lines = stdout.trim().split('\n')
    const entries = lines.map((line) => line.split(/\s+/)).filter(([mode]) => !mode?.startsWith('d'))
    const files = entries.map(([mode, owner, , , , path]) => [mode, owner, path])
    const manual = files.filter(([, , path]) => path.startsWith('./usr/share/doc/plenum/manual/'))
    assert.deepEqual(files, [
      ['-rw-------', 'root/root', './etc/default/plenum'],
      ['-rw-r--r--', 'root/root', './usr/lib/systemd/system/plenum.service'],
      ['-rw-r--r--', 'root/root', './usr/lib/systemd/system/plenum.socket'],
      ['-rw-r--r--', 'root/root', './usr/lib/systemd/system/plenum@.service'],
      ['-rwxr-xr-x', 'root/root', './usr/lib/systemd/system-generators/plenum-generator'],
      ['-rw-r--r--', 'root/root', './usr/share/doc/plenum/CHANGELOG.md'],
      ['-rw-r--r--', 'root/root', './usr/share/doc/plenum/changelog.gz'],
      ['-rw-r--r--', 'root/root', './usr/share/doc/plenum/copyright'],
      ...manual.map(([, , path]) => ['-rw-r--r--', 'root/root', path]),
      ['-rw-r--r--', 'root/root', './usr/share/lintian/overrides/plenum'],
      ['-rw-r--r--', 'root/root', './usr/share/man/man1/plenum.1.gz'],
      ['-rw-r--r--', 'root/root', './usr/share/plenum/check.html'],
      ['-rw-r--r--', 'root/root', './usr/share/plenum/nginx.conf'],
      [
        '-rw-r--r--',
        'root/root',
        './usr/share/plenum/pgeu-system/template/membership/webmeeting_implementation.html',
      ],
      ['-rwxr-xr-x', 'root/root', './usr/share/plenum/plenum.js'],
      ['-rw-r--r--', 'root/root', './usr/share/plenum/teller.html'],
      ['-rwxr-xr-x', 'root/root', './usr/share/plenum/verify-ballots.mjs'],
      ['-rwxr-xr-x', 'root/root', './usr/share/plenum/verify-minutes.mjs'],
      ['lrwxrwxrwx', 'root/root', './usr/bin/plenum'],
    ])
    for (const line of lines) if (line.startsWith('d')) assert.match(line, /^drwxr-xr-x root\/root /)
    const tree = join(base, 'tree')
    await run('dpkg-deb', ['--raw-extract', join(dist, deb), tree])
    await run('diff', ['-r', join(root, 'docs'), join(tree, 'usr/share/doc/plenum/manual')])
    assert.equal(await readFile(join(tree, 'DEBIAN/conffiles'), 'utf8'), '/etc/default/plenum\n')
    assert.ok((await readFile(join(tree, 'usr/share/plenum/plenum.js'))).equals(await readFile(builtBundle)))
    const unit = await readFile(join(tree, 'usr/lib/systemd/system/plenum.service'), 'utf8')
    assert.match(unit, /^ExecStart=\/usr\/bin\/plenum -config \/etc\/default\/plenum$/m)
    assert.equal(unit.includes('/usr/local'), false)
    await run('md5sum', ['--check', '--strict', 'DEBIAN/md5sums'], { cwd: tree })
  })

  test('lintian reports no problems in the package', { skip: lacks('lintian') }, async () => {
    const { status, stdout } = spawnSync('lintian', ['--allow-root', '--fail-on=warning', join(dist, deb)])
    assert.equal(String(stdout), '')
    assert.equal(status, 0)
  })

  test(
    'the package can be installed, upgraded, removed and purged; edited settings are kept until the purge',
    {
      skip: noDebianMachine() || lacks('dpkg') || lacks('adduser'),
    },
    async (t) => {
      const installedHere = existsSync('/usr/share/plenum')
      await newerPackage(join(dist, deb), join(base, 'newer.deb'))
      const machine = await DebianMachine.open(t, base)
      const ask = async (command: string): Promise<string> => {
        const { status, output } = await machine.run(command)
        assert.equal(status, 0, `${command}: ${output}`)
        return output
      }
      // Rebuilding the manual index would take seconds at each step.
      await ask('rm -f /var/lib/man-db/auto-update')
      // Node may have been installed here without a package.
      const dpkg = 'DEBIAN_FRONTEND=noninteractive dpkg --ignore-depends=nodejs --force-confold'
      const path = `PATH="${dirname(process.execPath)}:$PATH"`
      const settings = '/etc/default/plenum'

      await ask(`${dpkg} --install /mnt/dist/${deb}`)
      assert.equal(
        await ask(`${path} plenum --version`),
        (await run(process.execPath, [builtBundle, '--version'])).stdout,
      )
      assert.match(await ask('getent passwd plenum'), /^plenum:.*:\/nonexistent:\/usr\/sbin\/nologin$/m)
      assert.equal(await ask('dpkg --verify plenum'), '')
      assert.match(await ask(`ls -l ${settings}`), /^-rw-r----- 1 root plenum /)
      // An older package left the file like this.
      await ask(`chown plenum:root ${settings} && chmod 600 ${settings}`)
      assert.notEqual((await machine.run('ls /etc/systemd/system/*/plenum.service')).status, 0)

      await ask(`sed -i s/www.example.org/site.example.org/ ${settings}`)
      await ask(`${dpkg} --install /mnt/newer.deb`)
      assert.equal(await ask("dpkg-query --show --showformat='${Version}' plenum"), '99.0.0')
      assert.match(await ask(`cat ${settings}`), /^PLENUM_ORIGIN=https:\/\/site\.example\.org,/m)
      assert.match(await ask(`cat ${settings}.dpkg-dist`), /^#PLENUM_NEW=$/m)
      assert.match(await ask(`ls -l ${settings}`), /^-rw-r----- 1 root plenum /)

      // This imitates `systemctl enable`. The link must survive a reinstall, but not a purge.
      const enabled = '/etc/systemd/system/multi-user.target.wants/plenum.service'
      await ask(`mkdir -p $(dirname ${enabled}) && ln -s /usr/lib/systemd/system/plenum.service ${enabled}`)
      await ask(`${dpkg} --remove plenum`)
      assert.notEqual((await machine.run('ls /usr/bin/plenum')).status, 0)
      assert.match(await ask(`cat ${settings}`), /meetings\.example\.org/)

      await ask(`${dpkg} --install /mnt/newer.deb`)
      assert.match(await ask(`cat ${settings}`), /meetings\.example\.org/)
      await ask(`test -L ${enabled} && test ! -e /etc/systemd/system/plenum.service`)
      await ask(`rm ${settings} && ${dpkg} --install /mnt/newer.deb && test ! -e ${settings}`)
      await ask(`${dpkg} --purge plenum`)
      const left = await ask("find /etc /usr /var/lib -xdev -path '*/plenum*' -not -path '/usr/src/*'")
      assert.equal(left, '')
      assert.equal(existsSync('/usr/share/plenum'), installedHere)
    },
  )

  test(
    'the package takes the user that was made for a container',
    { skip: noDebianMachine() || lacks('dpkg') || lacks('adduser') },
    async (t) => {
      const machine = await DebianMachine.open(t, base)
      const manual = await readFile(join(root, 'docs/operator/containers.md'), 'utf8')
      const { status, output } = await machine.run(
        [
          'rm -f /var/lib/man-db/auto-update',
          /useradd .*/.exec(manual)?.[0],
          `DEBIAN_FRONTEND=noninteractive dpkg --ignore-depends=nodejs --install /mnt/dist/${deb}`,
          "stat -c '%u %G' /var/lib/plenum /etc/default/plenum",
        ].join(' && '),
      )
      assert.equal(status, 0, output)
      assert.match(output, /^65532 plenum\n0 plenum$/m)
    },
  )

  test(
    'the package asks for the domain only, keeps it in an upgrade, and opens the sandbox as far as the settings need',
    { skip: noDebianMachine() || lacks('dpkg') || lacks('adduser') || lacks('systemctl') },
    async (t) => {
      const machine = await DebianMachine.open(t, base)
      const ask = async (command: string): Promise<string> => {
        const { status, output } = await machine.run(command)
        assert.equal(status, 0, `${command}: ${output}`)
        return output
      }
      const install = `dpkg --ignore-depends=nodejs --install /mnt/dist/${deb}`
      const typing = (lines: string) => `printf '${lines}' | DEBIAN_FRONTEND=teletype`
      const settings = () => ask('grep -v ^# /etc/default/plenum')
      const opened = () =>
        ask(
          `out=$(mktemp -d) && /usr/lib/systemd/system-generators/plenum-generator $out && grep -rhv '^[#[]' $out | sort`,
        )
      await ask('rm -f /var/lib/man-db/auto-update')

      await ask(`${typing('\\n')} ${install}`)
      assert.equal(await opened(), '')
      await ask(
        "cp -p /etc/default/plenum /run && sed -i 's/^# PLENUM_DATA/PLENUM_DATA/' /etc/default/plenum",
      )
      assert.equal(await opened(), 'IPAddressAllow=any\n')
      await ask('cp -p /run/plenum /etc/default')

      const asked = await ask(`${typing('vote:443\\nhttps://vote.plenum.test/\\n')} dpkg-reconfigure plenum`)
      assert.match(asked, /Not a name of a server/)
      const expected = 'PLENUM_DATA=/var/lib/plenum\nPLENUM_DOMAIN=vote.plenum.test\n'
      assert.equal(await settings(), expected)
      assert.match(await ask('ls -l /etc/default/plenum'), /^-rw-r----- 1 root plenum /)
      await ask('test -L /etc/systemd/system/multi-user.target.wants/plenum.service')
      assert.deepEqual((await opened()).trim().split('\n'), [
        'AmbientCapabilities=CAP_NET_BIND_SERVICE',
        'CapabilityBoundingSet=CAP_NET_BIND_SERVICE',
        'IPAddressAllow=any',
        'PrivateUsers=no',
      ])

      await ask("sed -i 's/=vote/=poll/' /etc/default/plenum")
      assert.doesNotMatch(await ask(`${typing('')} ${install}`), /Name under which/)
      assert.equal(await settings(), expected.replace('=vote', '=poll'))
    },
  )

  test(
    "the package runs from a folder on Debian's PostgreSQL, and a purge keeps that folder",
    {
      skip: noDebianMachine() || lacks('dpkg') || lacks('adduser') || lacks('curl') || lacks('pg_lsclusters'),
    },
    async (t) => {
      const machine = await DebianMachine.open(t, base)
      const { status, output } = await machine.run(`set -e
        rm -f /var/lib/man-db/auto-update
        DEBIAN_FRONTEND=noninteractive dpkg --ignore-depends=nodejs --install /mnt/dist/${deb} >/dev/null
        sed -i '/^PLENUM_DBURL/d; s/^# PLENUM_DATA/PLENUM_DATA/' /etc/default/plenum
        mkdir -m 755 /run/node && cp '${process.execPath}' /run/node/ && PATH=/run/node:/usr/bin:/usr/sbin
        install -d -o plenum /run/plenum
        setpriv --reuid plenum --regid www-data --groups plenum plenum -config /etc/default/plenum >/run/said 2>&1 &
        until curl -sf --unix-socket /run/plenum/socket http://localhost/readyz; do kill -0 $! || { cat /run/said; exit 1; }; sleep 0.2; done
        plenum backup /run/club.plenum -data /var/lib/plenum
        kill $! && wait $!
        cat /run/said
        dpkg --purge plenum >/dev/null
        ls /var/lib/plenum`)
      assert.equal(status, 0, output)
      assert.match(output, /"event":"postgresStarted".*"program":"\/usr\/lib\/postgresql\//)
      assert.match(output, /^ +https:\/\/www\.example\.org\/organise/m)
      assert.match(output, /the backup is in [^]*\nbackups\npostgres\nsettings\nsigning\.pem\n$/)
    },
  )
})

/** Rebuilds the package with a higher version and different settings. */
async function newerPackage(deb: string, newer: string): Promise<void> {
  const tree = `${newer}.tree`
  await run('dpkg-deb', ['--raw-extract', deb, tree])
  const control = join(tree, 'DEBIAN/control')
  await writeFile(control, (await readFile(control, 'utf8')).replace(/^Version: .*$/m, 'Version: 99.0.0'))
  await appendFile(join(tree, 'etc/default/plenum'), '#PLENUM_NEW=\n')
  await run('dpkg-deb', ['--root-owner-group', '--build', tree, newer])
}
