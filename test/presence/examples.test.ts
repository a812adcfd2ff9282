import assert from 'node:assert/strict'
import { execFile, spawn } from 'node:child_process'
import { readFileSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import { join } from 'node:path'
import { after, test } from 'node:test'
import { promisify } from 'node:util'
import { sign } from 'hono/jwt'
import { freePort } from '../../demo/port.ts'
import { lineOf, parseLine } from '../../src/page/client/sketch/entries.ts'
import { launchChromium, noChromium } from '../support/browser.ts'
import { ChatClient, invite } from '../support/chat-client.ts'
import { createDatabase } from '../support/database.ts'
import { DocumentClient, initMessage } from '../support/document-client.ts'
import { PresenceClient, presenceFolder } from '../support/presence-client.ts'
import { builtBundle, Plenum, runPlenum } from '../support/server.ts'
import { until } from '../support/until.ts'

// Runs the examples of presence, chat and documents, on a database without the site's tables. Only the addresses
// in them are replaced.

const [listen, appPort] = [`127.0.0.1:${await freePort()}`, await freePort()]
const app = `http://127.0.0.1:${appPort}`
const pageOf = (door: string): string => readFileSync(`docs/clients/${door}.md`, 'utf8')
const examples = (door: string, language: string): string[] =>
  Array.from(pageOf(door).matchAll(/^```(\w*)\n(.*?)^```/gms))
    .filter(([, named]) => named === language)
    .map(([, , text = '']) =>
      text
        .replaceAll('127.0.0.1:8199', listen)
        .replaceAll('https://app.example.org', app)
        .replaceAll(/https:\/\/(?:plenum\.)?example\.org/g, `http://${listen}`),
    )

const database = await createDatabase({ isNew: true })
await database.sql.unsafe('drop schema public cascade; create schema public')
const cwd = await presenceFolder()
const [start = '', send = ''] = examples('presence', 'sh')
const [logged = '', ice = ''] = examples('presence', 'json')
writeFileSync(join(cwd, 'ice.json'), ice)
const env = {
  PATH: process.env['PATH'],
  DATABASE_URL: database.url,
  PASSWORD: 'a password for documents',
  TOKEN: 'a-token-that-nobody-can-guess',
  PLENUM_CHAT: 'true',
  PLENUM_DOCUMENT: 'true',
  PLENUM_DOCUMENT_USER: 'app',
  PLENUM_DOCUMENT_PASSWORD: 'a password for documents',
}
const command = `plenum() { exec "${process.execPath}" "${builtBundle}" "$@"; }\n${start}`
const plenum = new Plenum(spawn('sh', ['-ec', command], { cwd, env }), listen)
after(async () => {
  await plenum.kill()
  await database.drop()
})
await until(
  'it serves',
  () => plenum.hasExited || plenum.logs.some(({ event }) => event === 'presenceServing'),
  30_000,
)
assert.ok(!plenum.hasExited, plenum.stderr.join('\n'))

const shell = async (text: string) => (await promisify(execFile)('sh', ['-ec', text], { cwd, env })).stdout
const fileOf = (name: string): string => readFileSync(join(cwd, name), 'utf8').trim()
const tokenOf = (sub: string) => sign({ sub, exp: Math.floor(Date.now() / 1000) + 3600 }, fileOf('jwt.key'))
const shapeOf = (value: object): string =>
  Object.entries(value)
    .map(([name, inner]) => `${name}:${typeof inner}`)
    .toSorted()
    .join()

test('without the tables of the site the other doors serve, and the log and the check say that meetings do not', async () => {
  const notServed = /the meetings are not served: this is not the database of pgeu-system/
  assert.match(String(plenum.logs.find(({ event }) => event === 'doorNotServed')?.['reason']), notServed)
  assert.equal((await plenum.get('/readyz')).status, 200)
  const flags = ['-dburl', database.url, '-origin', app, '-listen', '127.0.0.1:0']
  const checked = await runPlenum(['check', '-chat', '-presence-ice', join(cwd, 'ice.json'), ...flags])
  assert.equal(checked.code, 0, checked.stderr)
  assert.match(checked.stdout, notServed)
  const alone = await runPlenum(flags)
  assert.equal(alone.code, 1)
  assert.match(alone.stderr, /not the database of pgeu-system.*missing membership_meeting/)
})

test('the documented request sends an event, and the log of departures has the documented form', async () => {
  const ada = new PresenceClient(plenum)
  ada.say({ type: 'hello', token: await tokenOf('ada') })
  await ada.welcomed()
  assert.equal(JSON.parse(await shell(send)).delivered, 1)
  assert.deepEqual(await ada.hears(1), [['hello', { id: 7 }]])
  ada.say({ type: 'leave' })
  const headers = { authorization: `Bearer ${fileOf('api.keys').slice(4)}` }
  let text = ''
  for await (const part of (await fetch(plenum.url('/presence/events?after=0'), { headers })).body ?? []) {
    text += Buffer.from(part).toString()
    if (/"userOffline".*\n/.test(text)) break
  }
  assert.equal(
    shapeOf(JSON.parse(/^data: ?(.*"userOffline".*)$/m.exec(text)?.[1] ?? '')),
    shapeOf(JSON.parse(logged)),
  )
})

test(
  'the documented page links two people, whoever is first, and after each reload',
  { skip: noChromium },
  async (t) => {
    const [html] = examples('presence', 'html')
    const server = createServer(({ url, headers }, response) => {
      const user = /(\w+)$/.exec(headers.referer ?? '')?.[1] ?? ''
      if (url === '/my-token') void tokenOf(user).then((token) => response.end(token))
      else response.writeHead(200, { 'content-type': 'text/html' }).end(html)
    }).listen(appPort, '127.0.0.1')
    const browser = await launchChromium()
    t.after(() => browser.close().then(() => server.close()))
    const errors: Error[] = []
    const open = async (user: string) => {
      const page = await browser.newPage()
      page.on('pageerror', (error) => errors.push(error))
      await page.goto(`${app}/${user}`)
      await page.getByText('connection: online').waitFor()
      return page
    }
    const [ada, ben] = [await open('ada'), await open('ben')]
    for (const [round, [one, other]] of [
      [ada, ben],
      [ben, ada],
      [ada, ben],
    ].entries()) {
      if (round > 0) await one.reload()
      await one.getByText('tabs in reach: 1').waitFor()
      await one.locator('#text').fill(`hello ${round}`)
      await one.keyboard.press('Enter')
      await other.getByText(`they: hello ${round}`).waitFor()
    }
    assert.deepEqual(errors, [])
  },
)

test('the documented frames and statement of the chat are understood, and its frames have the documented forms', async () => {
  const [, statement = ''] = /`(select chat\.new_message.*?)`/.exec(pageOf('chat')) ?? []
  const key = await invite(database.sql, 'Alice', 7)
  const clients = [
    new ChatClient(plenum, key),
    new ChatClient(plenum, key, { path: '/ws/chat', query: 'ids=1' }),
  ]
  for (const client of clients) await client.joined()
  await database.sql.unsafe(statement)
  for (const client of clients) await client.hears('The build is green')
  const frames = examples('chat', 'json').map((text) => ({ text, frame: JSON.parse(text) }))
  const isSent = ({ frame }) => 'ping' in frame || ('message' in frame && !('time' in frame))
  for (const { text } of frames.filter(isSent)) clients[1].ws.send(text)
  await until('the line is acknowledged', () => clients[1].acks.includes('q3J9'))
  for (let n = 0; n < 40; n++) clients[0].say('flood')
  for (let n = 0; n < 40; n++) clients[1].say('flood', `f${n}`)
  for (const { frame, text } of frames.filter((one) => !isSent(one)))
    await until(`a frame like ${text}`, () =>
      clients.some((client) => client.frames.some((got) => shapeOf(got) === shapeOf(frame))),
    )
})

test('the documented request adds a token for a document, and the documented lines are those of a sketch', async () => {
  await shell(examples('document', 'sh').join('\n'))
  const client = await new DocumentClient(plenum).opened()
  client.send(initMessage(env.TOKEN, { data: 'first' }))
  await client.hears('append')
  const dump = `curl -u "app:$PASSWORD" -d method=dumpDocument -d documentID=plan http://${listen}/socket`
  assert.equal(await shell(dump), 'first')
  const lines = examples('document', '').join('').trim().split('\n')
  assert.deepEqual(
    lines.map((line) => lineOf(parseLine(line)).trim()),
    lines,
  )
})
