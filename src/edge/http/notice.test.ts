import assert from 'node:assert/strict'
import { test } from 'node:test'
import { Hono } from 'hono'
import { refuseRequest, spareFromJson } from './notice.ts'

test('a person who follows a dead link gets an explanation in their language; a program gets a short text', async () => {
  const app = new Hono()
  app.notFound((c) => refuseRequest(c, 404, 'not found'))
  app.get('/guessed', (c) => refuseRequest(c, 429, 'too many', { 'cache-control': 'no-store' }))
  app.get('/broken', (c) => refuseRequest(c, 500, 'internal error'))
  app.get('/socket', (c) => refuseRequest(c, 426, 'a websocket', { upgrade: 'websocket' }))
  const accept = 'text/html,application/xhtml+xml,*/*;q=0.8'
  for (const [language, path, status, words] of [
    ['sv', '/cut', 404, 'Här finns ingen sida'],
    ['de', '/guessed', 429, 'Bitte warten Sie eine Minute'],
    ['fr', '/broken', 500, 'Quelque chose s’est mal passé'],
    ['sv', '/socket', 426, 'Den här adressen är ingen sida'],
    ['es', '/guessed', 429, 'Espere un minuto'],
    ['ja', '/cut', 404, 'There is no page here'],
  ] as const) {
    const answer = await app.request(path, {
      headers: { accept, 'accept-language': `${language}-XX,en;q=0.5` },
    })
    assert.equal(answer.status, status)
    assert.equal(answer.headers.get('content-language'), language === 'ja' ? 'en' : language)
    assert.match(
      answer.headers.get('content-security-policy') ?? '',
      /^default-src 'none'; style-src 'sha256-/,
    )
    assert.ok((await answer.text()).includes(`<h1>${words}</h1>`))
  }
  const plain = await app.request('/guessed')
  assert.deepEqual([plain.headers.get('cache-control'), await plain.text()], ['no-store', 'too many\n'])
  const upgradable = await app.request('/socket')
  assert.deepEqual(
    [upgradable.headers.get('upgrade'), await upgradable.text()],
    ['websocket', 'a websocket\n'],
  )
  const posted = await app.request('/cut', { method: 'POST', headers: { accept } })
  assert.deepEqual([posted.status, await posted.text()], [404, 'not found\n'])
})

test('a refusal in JSON becomes a page for a person, and stays for programs', async () => {
  const app = new Hono()
  app.use((c, next) => next().then(() => spareFromJson(c)))
  app.get('/refused', (c) => c.json({ error: 'no token' }, 401))
  app.get('/data', (c) => c.json({}))
  for (const [path, headers, status, type] of [
    ['/refused', { accept: 'text/html' }, 401, /^text\/html/],
    ['/refused', { accept: 'text/html', authorization: 'Bearer abc' }, 401, /json/],
    ['/refused', { accept: '*/*' }, 401, /json/],
    ['/data', { accept: 'text/html' }, 200, /json/],
  ] as const) {
    const answer = await app.request(path, { headers })
    assert.equal(answer.status, status)
    assert.match(answer.headers.get('content-type') ?? '', type)
  }
})
