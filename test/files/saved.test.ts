import assert from 'node:assert/strict'
import { spawnSync } from 'node:child_process'
import { generateKeyPairSync } from 'node:crypto'
import { mkdtempSync, readFileSync, rmSync, truncateSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { nkeys } from '@nats-io/transport-node'
import { Hono } from 'hono'
import { parseInvocation } from '../../src/server/settings/invocation.ts'
import { readBrand } from '../../src/edge/branding/brand.ts'
import { checkHome, homePage } from '../../src/edge/http/home.ts'
import { authenticatorOf } from '../../src/edge/network/nats.ts'
import { readSetting } from '../../src/edge/files/read-file.ts'
import { runCommand } from '../support/command.ts'
import { createDatabase } from '../support/database.ts'

const saved = (name: string) => join('test', 'files', 'saved', name)
const folder = mkdtempSync(join(tmpdir(), 'plenum-saved-'))
after(() => rmSync(folder, { recursive: true }))

function written(name: string, bytes: string | Uint8Array): string {
  writeFileSync(join(folder, name), bytes)
  return join(folder, name)
}

function settingsOf(...args: string[]) {
  const invocation = parseInvocation(args, {}, { osUser: 'operator', home: folder, readFile: readSetting })
  assert.ok('settings' in invocation)
  return invocation.settings
}

test('minutes and ballots that were saved again are right, or cannot be checked, for both verifiers', async () => {
  const good = readFileSync(saved('minutes-good.json'), 'utf8')
  const large = written('minutes-large', '{}')
  truncateSync(large, 65 * 2 ** 20)
  const cases = [
    [saved('minutes-bom.json'), 0, /sealed/],
    [saved('minutes-utf16.json'), 0, /sealed/],
    [saved('ballots-bom.json'), 0, /ballots/],
    [written('minutes-changed', Buffer.from(`\ufeff${good.replace('Hej', 'Hi')}`, 'utf16le')), 1, /WRONG/],
    [saved('minutes-windows-1252.json'), 2, /is not UTF-8/],
    [written('minutes-garbled', Buffer.from(good).toString('latin1')), 2, /garbled when it was saved/],
    [
      written('minutes-deep', good.replace('"chairs":', `"x":${'['.repeat(99)}${']'.repeat(99)},$&`)),
      2,
      /32 deep/,
    ],
    [written('minutes-apart', good.normalize('NFD')), 2, /taken apart when it was saved/],
    [large, 2, /has more than 64 MiB/],
  ] as const
  for (const [file, status, words] of cases) {
    const own = await runCommand(['verify', file])
    const script = `release/verify-${file.includes('ballots') ? 'ballots' : 'minutes'}.mjs`
    const other = spawnSync(process.execPath, [script, file], { encoding: 'utf8' })
    assert.deepEqual([own.code, other.status], [status, status], file)
    assert.match(own.stdout + own.stderr, words)
    assert.match(other.stdout, words)
  }
  assert.match((await runCommand(['verify', '--max', '66', large])).stderr, /is not plain text/)
})

test('a brand and a home page keep their letters in UTF-16, and are refused in Windows-1252', async () => {
  assert.equal(readBrand(saved('brand-utf16.json')).name, 'Bergverein Süd')
  assert.throws(() => readBrand(saved('brand-windows-1252.json')), /is not UTF-8 in line \d+: save it/)
  const page = async (name: string) => {
    const home = homePage(() => '', saved(name), Date.now, assert.fail)
    return await (await new Hono().get('/', home).request('/', { headers: { accept: 'text/html' } })).text()
  }
  assert.match(await page('home-utf16.txt'), /Für Mitglieder.*<a href="[^"]+">Übersicht/s)
  assert.match((await checkHome(saved('home-windows-1252.txt'))) ?? '', /is not UTF-8 in line 1: save it/)
  assert.equal((await page('home-no-break-space.txt')).match(/<li><a /g)?.length, 2)
  assert.match((await checkHome(join(folder, 'none'))) ?? '', /^-home: .*none is left off the page: ENOENT/)
})

test('settings may be in UTF-16, continue a line before CRLF, and say export', () => {
  const origin = (name: string) => settingsOf('-config', saved(`settings-${name}.env`)).origin.text
  assert.equal(origin('utf16'), 'https://www.example.org')
  assert.equal(origin('export'), 'https://www.example.org')
  assert.equal(origin('crlf-continued'), 'https://www.example.org,https://meetings.example.org')
})

test('of settings that are not UTF-8 only a value is refused, with its line, and never a comment', () => {
  const secret = 's'.repeat(32)
  const database = (file: string) => `host=127.0.0.1 user=ann dbname=club passfile=${file}`
  for (const [flag, textWith, valueOf = String] of [
    ['config', (word: string) => `# für Ann\nPGPASSWORD=${word}\n`],
    ['presence-keys', (word: string) => `# für Ann\nshop:${secret}${word}\n`],
    ['presence-ice', (word: string) => `[\n{"credential": "${word}"}]`],
    ['dburl', (word: string) => `*:*:*:bo:für\n*:*:*:ann:${word}\n`, database],
  ] as const) {
    const read = (word: string) =>
      settingsOf('-origin', '*', `-${flag}`, valueOf(written(flag, Buffer.from(textWith(word), 'latin1'))))
    assert.ok(read('plain')[flag]?.value, flag)
    assert.throws(() => read('süß'), /line 2 is not UTF-8: save the file as UTF-8/, flag)
  }
})

test('a comment behind a value stays part of it, as for systemd, and check warns of it', async () => {
  assert.equal(
    settingsOf('-config', saved('settings-comment.env'))['document-password']?.text,
    'made-up-password # ask Ann',
  )
  const file = written('remark', 'PLENUM_ORIGIN=*\nPGAPPNAME="a # b"\nPGPASSWORD=s3cret # ask Ann\n')
  const database = await createDatabase()
  const { code, stdout } = await runCommand(['check', '-config', file, '-dburl', database.url])
  await database.drop()
  assert.deepEqual(
    [code, stdout.match(/in line \d|part of \w+|s3cret/g)],
    [0, ['in line 3', 'part of PGPASSWORD']],
  )
})

test('a byte order mark is no part of the files of presence', () => {
  for (const [flag, name] of [
    ['presence-jwtkey', 'presence-jwtkey-bom.txt'],
    ['presence-keys', 'presence-keys-bom.txt'],
    ['presence-ice', 'presence-ice-bom.json'],
  ] as const) {
    const valueOf = (file: string) => settingsOf('-origin', '*', `-${flag}`, file)[flag]?.value
    assert.deepEqual(valueOf(saved(name)), valueOf(written(name, readFileSync(saved(name)).subarray(3))))
  }
})

test('spaces at the end of a line are no part of a domain or of NATS credentials, and a PEM key has any line ends', () => {
  const valueOf = (flag: string, text: string) =>
    settingsOf('-origin', '*', `-${flag}`, written(flag, text))[flag]?.value
  const secret = 's'.repeat(32)
  assert.deepEqual(valueOf('presence-keys', `shop:${secret}:north \n`), [
    { name: 'shop', secret, domain: 'north' },
  ])
  const { publicKey } = generateKeyPairSync('ed25519')
  const pem = publicKey.export({ type: 'spki', format: 'pem' })
  assert.deepEqual(valueOf('presence-jwtkey', pem.replaceAll('\n', '\r')), {
    type: 'public',
    key: publicKey.export({ format: 'jwk' }),
  })
  const user = nkeys.createUser()
  const block = (name: string, text: string) => [`-----BEGIN ${name}-----`, text, `------END ${name}------`]
  const lines = [
    ...block('NATS USER JWT', 'a.b.c'),
    '',
    ...block('USER NKEY SEED', Buffer.from(user.getSeed()).toString()),
  ]
  for (const text of [lines.join('\n'), `${lines.join(' \n')} \n`]) {
    const { jwt, nkey } = authenticatorOf(text)('nonce') as { jwt: string; nkey: string }
    assert.deepEqual([jwt, nkey], ['a.b.c', user.getPublicKey()])
  }
})

test('an empty file, and a secret that ends in white space, are taken with a warning', () => {
  const doubts = (flag: string, text: string) =>
    settingsOf('-origin', '*', `-${flag}`, written('doubtful', text)).config.doubts?.join()
  const secret = 's'.repeat(32)
  for (const flag of ['presence-jwtkey', 'presence-webhook-secret']) {
    for (const end of [' \n', '\n\n', '\r'])
      assert.match(doubts(flag, secret + end) ?? '', /^the secret in .*doubtful ends in/)
    for (const end of ['', '\n', '\r\n']) assert.equal(doubts(flag, secret + end), '')
  }
  for (const flag of ['topic-ca', 'topic-creds', 'presence-keys'])
    assert.match(doubts(flag, '') ?? '', /doubtful is empty$/)
})

test('settings that are too large, too deep or malformed are refused with the cause, and without the secret', () => {
  const large = written('large', Buffer.alloc(2 * 2 ** 20 + 1, 'a'))
  for (const [flag, file, words] of [
    ['-config', large, /large has more than 2 MiB$/],
    ['-presence-jwtkey', large, /large has more than 2 MiB/],
    ['-signkey', '/dev/zero', /zero has more than 2 MiB/],
    ['-presence-ice', written('deep', '['.repeat(40) + ']'.repeat(40)), /nested more than 32 deep in line 1/],
    [
      '-presence-keys',
      written('keys', '  \n # old\napp:s3cret\n'),
      /the secret in line 3 of this one has 6;/,
    ],
  ] as const)
    assert.throws(() => settingsOf('-origin', '*', flag, file), words)
})
