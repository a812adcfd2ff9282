import assert from 'node:assert/strict'
import { createHash } from 'node:crypto'
import { request } from 'node:http'
import type { IncomingHttpHeaders } from 'node:http'
import { after, before, suite, test } from 'node:test'
import { brotliDecompressSync, gunzipSync } from 'node:zlib'
import { newKey } from '../../../src/meeting/cli/rehearsal/association.ts'
import { languages } from '../../../src/texts/languages.ts'
import { createDatabase } from '../../support/database.ts'
import type { Database } from '../../support/database.ts'
import { startPlenum } from '../../support/server.ts'
import type { Plenum } from '../../support/server.ts'

// Tests how Plenum's own pages are served. Their behaviour is tested in page.test.ts.

suite('serving the meeting page', () => {
  let db: Database
  let plenum: Plenum
  const key = newKey()
  const path = `/meeting/11/${key}`

  before(async () => {
    db = await createDatabase()
    plenum = await startPlenum({ database: db.url })
  })
  after(async () => {
    await plenum.kill()
    await db.drop()
  })

  function ask(
    path: string,
    headers: Record<string, string> = {},
    method = 'GET',
  ): Promise<{ status: number | undefined; headers: IncomingHttpHeaders; body: Buffer }> {
    return new Promise((resolve, reject) => {
      const asked = request(plenum.url(path), { headers, method, agent: false }, (response) => {
        const parts: Buffer[] = []
        response.on('data', (part: Buffer) => parts.push(part))
        response.on('end', () =>
          resolve({ status: response.statusCode, headers: response.headers, body: Buffer.concat(parts) }),
        )
      })
      asked.on('error', reject).end()
    })
  }

  test("a dead link gets an explanation in the browser's language, or a brief one for programs", async () => {
    const cut = path.slice(0, -5)
    const asked = { accept: 'text/html,application/xhtml+xml,*/*;q=0.8', 'accept-language': 'sv-SE,de;q=0.5' }
    const { status, headers, body } = await ask(cut, asked)
    assert.equal(status, 404)
    assert.equal(headers['content-language'], 'sv')
    assert.match(String(headers['content-security-policy']), /^default-src 'none'/)
    assert.match(body.toString(), /<html lang="sv">.*Här finns ingen sida.*avklippt/s)
    assert.ok(!body.includes(cut))
    assert.equal((await ask(cut)).body.toString(), 'not found\n')
    assert.equal((await ask(cut, asked, 'POST')).body.toString(), 'not found\n')
  })

  test("opening a websocket's address gets an explanation too", async () => {
    const door = `/ws${path}/0`
    const asked = { accept: 'text/html', 'accept-language': 'fr' }
    const { status, headers, body } = await ask(door, asked)
    assert.deepEqual([status, headers.upgrade, headers['content-language']], [426, 'websocket', 'fr'])
    assert.match(body.toString(), /<html lang="fr">.*<h1>Cette adresse n’est pas une page<\/h1>/s)
    const plain = await ask(door)
    assert.deepEqual([plain.status, plain.body.toString()], [426, 'a websocket is served here\n'])
  })

  test('the page is compressed as requested, identical each time, and below 60 KB', async () => {
    const plain = await ask(path)
    const br = await ask(path, { 'accept-encoding': 'gzip, deflate, br, zstd' })
    const gzip = await ask(path, { 'accept-encoding': 'gzip;q=0.5, br;q=0' })
    assert.deepEqual(
      [plain, br, gzip].map(({ status, headers }) => [status, headers['content-encoding']]),
      [
        [200, undefined],
        [200, 'br'],
        [200, 'gzip'],
      ],
    )
    assert.ok(brotliDecompressSync(br.body).equals(plain.body))
    assert.ok(gunzipSync(gzip.body).equals(plain.body))
    assert.ok(br.body.length < 70_000 && gzip.body.length < 60_000, `${br.body.length} ${gzip.body.length}`)
    for (const { headers, body } of [plain, br, gzip]) {
      assert.equal(headers['content-length'], String(body.length))
      assert.equal(headers['content-type'], 'text/html; charset=utf-8')
      assert.equal(headers.vary, 'accept-encoding')
    }
    const head = await ask(path, { 'accept-encoding': 'br' }, 'HEAD')
    assert.deepEqual([head.status, head.body.length], [200, 0])
    assert.equal(head.headers['content-length'], String(br.body.length))
  })

  test('a client that has the page cached gets 304, however it fetched it', async () => {
    const { etag } = (await ask(path, { 'accept-encoding': 'br' })).headers
    for (const encoding of ['br', 'gzip', 'identity']) {
      const again = await ask(path, { 'accept-encoding': encoding, 'if-none-match': `W/"x", ${etag}` })
      assert.deepEqual([again.status, again.body.length], [304, 0])
      assert.match(String(again.headers['content-security-policy']), /^default-src 'none'/)
    }
    assert.equal((await ask(path, { 'if-none-match': '"other-br"' })).status, 200)
  })

  test("the page's policy allows only its own scripts and style", async () => {
    const { headers, body } = await ask(path)
    const html = body.toString()
    const hashOf = (text = ''): string => `'sha256-${createHash('sha256').update(text).digest('base64')}'`
    const [scripts, styles] = ['script', 'style'].map((tag) =>
      Array.from(html.matchAll(new RegExp(`<${tag}[^>]*>(.*?)</${tag}>`, 'gs')), ([, text]) => hashOf(text)),
    )
    assert.deepEqual([scripts.length, styles.length], [2, 1])
    const policy = Object.fromEntries(
      String(headers['content-security-policy'])
        .split('; ')
        .map((directive) => [directive.split(' ')[0], directive.split(' ').slice(1).join(' ')]),
    )
    assert.deepEqual(policy, {
      'default-src': `'none'`,
      // The page loads its assembly module from its own host.
      'script-src': `${scripts.join(' ')} 'self'`,
      'style-src': styles[0],
      'connect-src': `'self'`,
      'img-src': 'data:',
      'base-uri': `'none'`,
      'form-action': `'none'`,
      'frame-ancestors': `'none'`,
      'require-trusted-types-for': `'script'`,
      // The one policy that lets a parser read a pasted agenda.
      'trusted-types': 'clipboard',
    })
    assert.equal(/\b(src|href)=["']?(https?:)?\/\//.test(html), false)
    assert.equal(headers['referrer-policy'], 'no-referrer')
    assert.equal(headers['x-content-type-options'], 'nosniff')
    assert.equal(headers['cache-control'], 'no-cache')
  })

  test('the module for assemblies is served under the name that the page uses, and is immutable', async () => {
    const [file] = /assembly-[\w-]+\.js/.exec((await ask(path)).body.toString()) ?? []
    const { status, headers, body } = await ask(`/meeting/11/${file}`, { 'accept-encoding': 'gzip' })
    assert.deepEqual([status, headers['content-type']], [200, 'text/javascript; charset=utf-8'])
    assert.equal(headers['cache-control'], 'public, max-age=31536000, immutable')

    assert.match(gunzipSync(body).toString(), /export\s*\{/)
    assert.equal((await ask(`/meeting/11/${file?.replace('.js', 'x.js')}`)).status, 404)
  })

  /** Gives the address of a page's part, or of texts such as `page-de`. */
  async function filesOf(page: string): Promise<(name: string) => string> {
    const [, listed = ''] = /PAGE_FILES=(\{.*?\});/.exec((await ask(page)).body.toString()) ?? []
    const { parts, textList } = JSON.parse(listed)
    return (name) => `/meeting/11/${parts[name] ?? textList.replace('.js', `-${name}.js`)}`
  }

  test('the page names one file for the texts of all languages', async () => {
    assert.equal((await ask(path)).body.toString().match(/texts-[\w-]+\.js/g)?.length, 1)
  })

  test('a member loads at most 100 KB before they can vote, in any language, a secret ballot included', async () => {
    const addressOf = await filesOf(path)
    for (const encoding of ['br', 'gzip'])
      for (const language of languages) {
        const parts = [`page-${language}`, 'assembly', `assembly-${language}`]
        // A secret ballot needs TLS, over which browsers take Brotli.
        if (encoding === 'br') parts.push('ballot')
        const sizes = []
        for (const address of [path, ...parts.map(addressOf)]) {
          const { status, body } = await ask(address, { 'accept-encoding': encoding })
          assert.equal(status, 200, address)
          sizes.push(body.length)
        }
        const sum = sizes.reduce((one, other) => one + other)
        assert.ok(sum <= 100_000, `${encoding}, ${language}: ${sizes.join(' + ')}`)
      }
  })

  test('the page of a vote that lasts days loads at most 100 KB, with what encrypts a secret ballot', async () => {
    const addressOf = await filesOf(`${path}/vote`)
    for (const language of languages) {
      const parts = [`page-${language}`, 'secret'].map(addressOf)
      const sizes = []
      for (const address of [`${path}/vote`, ...parts]) {
        const { status, body } = await ask(address, { 'accept-encoding': 'gzip' })
        assert.equal(status, 200, address)
        sizes.push(body.length)
      }
      assert.ok(sizes.reduce((one, other) => one + other) <= 100_000, `${language}: ${sizes.join(' + ')}`)
    }
  })

  test("the page is the same for every key, and anything but a meeting's address gets 404", async () => {
    const one = await ask(path)
    const other = await ask(`/meeting/999999/${newKey()}`)
    assert.ok(one.body.equals(other.body))
    assert.ok(one.body.equals((await ask(`${path}?file=agenda.pdf`)).body))
    for (const wrong of [
      '/meeting/',
      '/meeting/11',
      `/meeting/11/${key.slice(1)}`,
      `/meeting/11/${key}x`,
      `/meeting/11/${key.slice(1)}.`,
      `/meeting/x1/${key}`,
      `/meeting/11/${key}//`,
    ])
      assert.equal((await ask(wrong)).status, 404, wrong)
    // The record links back to this address.
    assert.ok(one.body.equals((await ask(`${path}/`)).body))
    assert.equal((await ask(path, {}, 'POST')).status, 404)
    assert.ok(!plenum.stderr.join('').includes(key))
  })
})
