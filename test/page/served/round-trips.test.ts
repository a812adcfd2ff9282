import assert from 'node:assert/strict'
import { once } from 'node:events'
import { createServer, request } from 'node:http'
import { type AddressInfo, connect } from 'node:net'
import { text as readText } from 'node:stream/consumers'
import { after, suite, test, type TestContext } from 'node:test'
import { ask } from '../../support/assembly.ts'
import { type Association, openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { holdTransaction } from '../../support/held-transaction.ts'
import { election, makeLongVote } from '../../support/long-vote.ts'
import { said } from '../../support/member-page.ts'
import { secretRules } from '../../support/secret-vote.ts'
import { until } from '../../support/until.ts'

/** What a request asks for, as in `link`, `key` or `assembly`. Files lose their hashes. */
function nameOf(url: string, headers: Record<string, unknown>): string {
  const [, part, texts] = /\/([a-z]+)-[\w-]{22}(?:-([a-z]+)-en)?\.js$/.exec(url) ?? []
  if (part) return texts ? `${texts} texts` : part
  if (headers['plenum-cookie'] === 'read') return 'key'
  if (url.endsWith('/vote.json')) return 'vote'
  return url.includes('/handle-') ? 'handle' : url.includes('?probed') ? 'probed' : 'link'
}

/** A line that stands still in the middle of a built page, until it is told to go on. */
async function openLine(t: TestContext, { origin, plenum: { port } }: Association) {
  const line = { asked: [] as string[], goOn: null as (() => void) | null, listen: '' }
  const proxy = createServer(({ url: path = '', headers }, answer) => {
    // The links at a page's foot hold up no ballot.
    if (!path.endsWith('/legal.json')) line.asked.push(nameOf(path, headers))
    const plain = { ...headers, 'accept-encoding': 'identity' }
    request({ host: '127.0.0.1', port, path, headers: plain }, (given) => {
      answer.writeHead(given.statusCode, given.headers)
      if (given.statusCode !== 200 || !given.headers.etag) return void given.pipe(answer)
      void readText(given).then((page) => {
        const middle = page.indexOf('</style>')
        answer.write(page.slice(0, middle))
        line.goOn = () => answer.end(page.slice(middle))
      })
    }).end()
  })
  proxy.on('upgrade', ({ url, headers }, near) => {
    line.asked.push('socket')
    const far = connect(port, '127.0.0.1')
    const lines = Object.entries({ ...headers, origin }).map((header) => `${header.join(': ')}\r\n`)
    far.write(`GET ${url} HTTP/1.1\r\n${lines.join('')}\r\n`)
    for (const end of [near, far]) t.after(() => end.on('error', () => undefined).destroy())
    near
      .on('error', () => undefined)
      .pipe(far.on('error', () => undefined))
      .pipe(near)
  })
  await once(proxy.listen(0, '127.0.0.1'), 'listening')
  t.after(() => proxy.close().closeAllConnections())
  line.listen = `127.0.0.1:${(proxy.address() as AddressInfo).port}`
  return line
}

suite('the round trips from a link to a ballot', { skip: noChromium }, async () => {
  const club = await openAssociation({ after })
  const browser = await launchChromium()
  after(() => browser.close())
  const members = await club.addMembers(['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name) => ({ name })))
  const [chair, member] = members
  const linkOf = async (area: string, id: number, whose = member): Promise<string> =>
    `/${area}/${id}/${(await club.keys(id)).get(whose)}`

  async function putMotion(t: TestContext, mode: string): Promise<number> {
    const id = await club.schedule(chair, { when: new Date().toISOString().slice(0, 16), zone: 'UTC' })
    const present = await Promise.all(members.map((one) => club.join(id, one)))
    t.after(() => present.forEach(({ ws }) => ws.terminate()))
    for (const command of [
      { type: 'rules', rules: secretRules },
      { type: 'open' },
      { type: 'newpoll', kind: 'motion', mode, question: 'Adopt the agenda?', minutes: 10 },
    ])
      assert.equal(await ask(present[0], command), 'done')
    return id
  }

  const assembly = ['key', 'page texts', 'assembly', 'assembly texts']
  const rows = [
    {
      name: 'an open vote',
      link: async (t) => linkOf('meeting', await putMotion(t, 'named')),
      inTurn: ['link', 'probed', 'handle'],
      withPage: assembly,
      last: 'socket',
    },
    {
      name: 'a secret vote',
      link: async (t) => linkOf('meeting', await putMotion(t, 'secret')),
      inTurn: ['link', 'probed', 'handle'],
      withPage: [...assembly, 'ballot'],
      last: 'socket',
    },
    {
      name: 'a written vote',
      link: async () => linkOf('join', (await makeLongVote(club, { chair })).id),
      inTurn: ['link', 'probed', 'handle', 'handle'],
      withPage: ['key', 'page texts'],
      last: 'vote',
    },
  ]

  for (const { name, link, inTurn, withPage, last } of rows)
    test(`${name} takes ${inTurn.length + 1}, and one less in a browser that has been here`, async (t) => {
      const line = await openLine(t, club)
      const url = (path: string): string => (path === '' ? 'about:blank' : `http://${line.listen}${path}`)
      const page = await openPage(t, browser, { listen: line.listen, url }, '')
      const address = url(await link(t))
      const ballot = page.getByRole('radio', { name: 'Yes' }).or(said(page, 'Your ballot paper is ready'))
      await page.goto(address, { waitUntil: 'commit' })
      await until('all is asked for in mid-page', () => withPage.every((one) => line.asked.includes(one)))
      assert.deepEqual(line.asked.splice(0, inTurn.length), inTurn)
      assert.deepEqual(line.asked.splice(0).toSorted(), withPage.toSorted())
      line.goOn()
      await ballot.waitFor()
      assert.deepEqual(line.asked.splice(0), [last])

      await page.goto('about:blank')
      const probes = (await page.context().cookies()).filter((cookie) => cookie.name.includes('probe'))
      const lasting = probes.filter(({ expires }) => expires > Date.now() / 1000 + 3600)
      assert.deepEqual(
        lasting.map((cookie) => cookie.name),
        ['__Secure-plenum-probe'],
      )
      await page.context().clearCookies({ name: 'plenum-probe' })
      await page.goto(address)
      await ballot.waitFor()
      assert.deepEqual(line.asked, [...inTurn.filter((one) => one !== 'probed'), 'key', last])
    })

  const partsAt = async (path: string): Promise<string | null> => {
    const { status, headers } = await club.request('GET', path, { accept: 'text/html' })
    assert.equal(status, 200)
    return headers.get('server-timing')
  }

  test('a chair is named no member’s part, and a wrong key learns nothing', async (t) => {
    const id = await putMotion(t, 'secret')
    assert.equal(await partsAt(await linkOf('meeting', id)), 'assembly, ballot')
    assert.equal(await partsAt(await linkOf('meeting', id, chair)), null)
    assert.equal(await partsAt(`/meeting/${id}/${'x'.repeat(54)}`), null)
  })

  test('a meeting without rules is named its polls, and a ranked election its ballot', async () => {
    const plain = await club.schedule(chair)
    await club.db.sql`delete from plenum.assembly where meeting_id = ${plain}`
    assert.equal(await partsAt(await linkOf('meeting', plain)), 'polls')
    const questions = [election('Chair', ['Ada', 'Bo', 'Cy'], 'schulze')]
    const { id } = await makeLongVote(club, { chair, questions })
    assert.equal(await partsAt(`${await linkOf('meeting', id)}/vote`), 'ranked')
  })

  test('the page does not wait for a database that hangs', async (t) => {
    const link = await linkOf('meeting', await putMotion(t, 'named'))
    const held = await holdTransaction(club.db.url, (tx) => tx`lock table plenum.office`)
    try {
      assert.deepEqual([await partsAt(link), await partsAt(link)], [null, null])
    } finally {
      await held.commit()
    }
    await until('the parts are named again', async () => (await partsAt(link)) === 'assembly')
  })
})
