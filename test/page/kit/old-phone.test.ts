import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { oldestBrowsers } from '../../../build/browsers.js'
import { ask } from '../../support/assembly.ts'
import { noChromium, picture, servePages } from '../../support/browser.ts'
import { takingAway } from '../../support/compat.ts'
import { assertInSight, button, press, smallPhone } from '../../support/in-sight.ts'
import { assertFits, said, stageAssembly, tab, v1 } from '../../support/member-page.ts'
import { checkerOf, draw, secretMotion, secretPollOf, stampOf } from '../../support/secret-vote.ts'
import { currentRuntime } from '../../support/server.ts'

// Chromium imitates the phones that members bring: old ones, faulty ones, and those that translate.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const address = 'https://example.org/statutes.pdf'
const motion = { ...secretMotion, mode: 'named' }
const [ada, ben] = ['Ada Adler', 'Ben Berg']

/** The tests' own recorder of announcements needs one newer method. */
const oldest = `{
  const { checkVisibility } = Element.prototype
  ${takingAway(oldestBrowsers)}
  Object.assign(Element.prototype, { checkVisibility })
}`

/** Drops the rules that a browser without `:has` drops. */
const withoutHas = `(function drop(sheet) {
  for (const [at, rule] of Array.from([...sheet.cssRules].entries()).reverse())
    if (rule.selectorText?.includes(':has(')) sheet.deleteRule(at)
    else if (rule.media) drop(rule)
})(document.styleSheets[0])`

/**
 * Ways in which browsers translate, here into capitals between stars. They go on with whatever is added later, and keep a page's own elements,
 * except the last, which copies those that stand in a sentence.
 */
const translators = {
  'by new elements': `const font = document.createElement('font'); font.append(done(node.data)); node.replaceWith(font)`,
  'in place': `node.data = done(node.data)`,
  'by copies': `const { parentNode: parent } = node, isInline = parent.matches('b, span, bdi') && parent.childNodes.length === 1
    const copy = document.createTextNode(done(node.data))
    if (isInline) parent.replaceWith(parent.cloneNode().appendChild(copy).parentNode)
    else node.replaceWith(copy)`,
}
const translating = (how: string): string => `{
  const done = (text) => '*' + text.toUpperCase() + '*'
  const translate = () => {
    const walker = document.createTreeWalker(document.getElementById('page'), NodeFilter.SHOW_TEXT), nodes = []
    while (walker.nextNode()) nodes.push(walker.currentNode)
    for (const node of nodes) if (node.data.trim() !== '' && !node.data.startsWith('*')) { ${how} }
  }
  new MutationObserver(translate).observe(document.body, { subtree: true, childList: true, characterData: true })
  translate()
}`

const running = (script: string) => ({
  beforehand: async (page: Page) => {
    await page.addInitScript(script)
  },
})

suite('on a member’s own phone', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('without all that the oldest browsers lack, a member reads, talks, and votes openly and in secret', async (t) => {
    const { meeting, chair, chairs, enter } = await stageAssembly(t, served, 5)
    await chairs(
      { type: 'item', kind: 'motion', title: 'Fee', text: `The fee is 1,200.50 euros: ${address}` },
      { type: 'open' },
      { type: 'goto', item: 1 },
      { type: 'message', message: `See ${address}` },
    )
    const page = await enter(1, running(oldest))
    assert.equal(
      await page.evaluate(`URL.canParse ?? document.adoptedStyleSheets ?? Object.groupBy`),
      undefined,
    )
    await page.evaluate(withoutHas)
    await assertFits(page, 'old-debate', said(page, address))
    await press(tab(page, 'Chat'))
    await page.locator('.member-talk').getByRole('link', { name: address }).waitFor()
    await press(tab(page, 'Now'))
    await press(button(page, 'Move an amendment'))
    await page.getByRole('textbox').last().fill(`The fee is 1,200.75 euros: ${address}`)
    assert.deepEqual(await page.locator('.changes :is(del, ins)').allTextContents(), ['1,200.50', '1,200.75'])

    const electing = { type: 'newpoll', kind: 'election', answers: [ada, ben], minutes: 5 }
    await chairs({ ...electing, question: 'Auditor', election: { method: 'single', seats: 1 } })
    await press(page.getByRole('radio', { name: ben }))
    await press(button(page, /^Review/))
    await press(button(page, 'Cast my vote'))
    await chairs({ type: 'vote', question: 'Auditor', vote: [0, 1] })
    await said(page, `Elected: ${ben}`).waitFor()

    const election = { method: 'schulze', seats: 1, unranked: 'last' }
    const others = [0, 2, 3, 4]
    const scripts = await Promise.all(
      others.map(async (index) => (index === 0 ? chair : await meeting.join(index, v1))),
    )
    await chairs(
      { type: 'appoint', user: meeting.user(1), role: 'teller' },
      { ...electing, question: 'Treasurer', mode: 'secret', seal: 'tellers', election },
    )
    await said(page, 'Your ballot paper is ready').waitFor()
    const poll = await secretPollOf(chair, 'Treasurer', ({ tellers }) => tellers?.length === 1)
    const checker = await checkerOf(meeting.id, poll)
    const papers = await Promise.all(
      scripts.map((one, n) => draw(one, checker, meeting.user(others[n] ?? 0))),
    )
    assert.match(await ask(chair, { type: 'openurn' }), /^done$|^The urn is open$/)
    for (const name of [ada, ben]) await press(page.getByRole('checkbox', { name }))
    await assertFits(page, 'old-ranking', button(page, /^Review/))
    await press(button(page, /^Review/))
    await press(button(page, 'Cast my vote'))
    await said(page, 'Your ballot is in the box').waitFor()
    // The others are evenly divided, so this page's ballot decides.
    const keys = poll.tellers?.map(({ key }) => key)
    for (const [n, write] of papers.entries())
      await stampOf(served.plenum, checker.vote.poll, await write(n < 2 ? [1, 2] : [2, 1], keys))
    await assertFits(page, 'old-result', said(page, `Elected: ${ada}`), said(page, 'Your ballot was counted'))
  })

  test("a secretary whose browser is too old for the desk is told so, on a member's page", async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 2)
    await chairs({ type: 'open' })
    const page = await enter(1, running(oldest))
    await chairs({ type: 'appoint', user: meeting.user(1), role: 'secretary' }, motion)
    await assertFits(
      page,
      'old-secretary',
      page.getByText('too old for the desk'),
      page.getByRole('radio', { name: 'Yes' }),
    )
  })

  test('an older browser is told so, and does not connect', async (t) => {
    const { meeting } = await stageAssembly(t, served, 2)
    // Safari 15.3 lacks the first, Chrome 98 only the second.
    for (const missing of ['Object.hasOwn', 'window.CSSLayerBlockRule']) {
      const context = await served.browser.newContext({ viewport: smallPhone })
      t.after(() => context.close())
      const page = await context.newPage()
      const sockets: string[] = []
      page.on('websocket', (socket) => sockets.push(socket.url()))
      await page.addInitScript(`delete ${missing}`)
      await page.goto(served.plenum.url(`/meeting/${meeting.id}/${meeting.key(1)}`))
      await picture(page, 'too-old')
      await assertInSight(page.getByText('This browser is too old'), page.getByText('iOS 15.4+'))
      assert.ok(await page.getByText('This page could not start').isHidden())
      assert.deepEqual(sockets, [])
    }
  })

  test('the talk, the text of a motion and the agenda each fail alone, and the member votes', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 2)
    const text = `As in ${address}`
    await chairs(
      { type: 'item', kind: 'motion', title: 'Fee', text },
      { type: 'open' },
      { type: 'goto', item: 1 },
      { type: 'message', message: `See ${address}` },
    )
    // Finding links fails, and so does the agenda's way to fold an item.
    const faults = `window.isFaulty = true
      for (const [owner, name, isHit] of [
        [String.prototype, 'matchAll', (text) => text.includes('statutes.pdf')],
        [Document.prototype, 'createElementNS', (_, given) => given[1] === 'details'],
      ]) owner[name] = new Proxy(owner[name], { apply(real, self, given) {
        if (isFaulty && isHit(self, given)) throw new Error('a fault of this browser')
        return real.apply(self, given)
      } })`
    const page = await enter(1, { ...running(faults), mayComplain: /a fault of this browser/ })
    await assertInSight(said(page, text))
    const failed = page.getByText('This part cannot be shown').filter({ visible: true })
    for (const name of ['Agenda', 'Chat']) {
      await press(tab(page, name))
      await assertInSight(failed)
      await picture(page, `failed-${name.toLowerCase()}`)
    }
    await chairs({ ...motion, item: 1, purpose: 'motion' })
    await assertFits(page, 'failed-ballot', said(page, text), page.getByRole('radio', { name: 'No' }))
    await press(page.getByRole('radio', { name: 'No' }))
    await press(button(page, 'Vote No'))
    await chairs({ type: 'vote', question: motion.question, vote: 1 })
    await said(page, /^Rejected$/).waitFor()
    await page.evaluate('isFaulty = false')
    await press(tab(page, 'Chat'))
    await press(button(page, 'Try now'))
    await page.locator('.member-talk').getByRole('link', { name: address }).waitFor()
  })

  test('a page that the browser translates shows the current item, and casts what its button says', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 5)
    const items = [
      { title: 'Fee', text: 'It rises.' },
      { title: 'Sale', text: `Sell it: ${address} says how.` },
    ]
    await chairs(
      ...items.map((item) => ({ type: 'item', kind: 'motion', ...item })),
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    const plain = await enter(1)
    const pages = []
    for (const [n, how] of Object.values(translators).entries()) {
      const page = await enter(n + 2)
      await said(page, 'It rises.').waitFor()
      await page.evaluate(translating(how))
      await said(page, '*IT RISES.*').waitFor()
      pages.push(page)
    }
    const words = async (page: Page): Promise<string> =>
      ((await page.locator('.stage').textContent()) ?? '').replaceAll('*', '').toUpperCase()
    await chairs({ type: 'goto', item: 2 })
    await said(plain, 'Sell it').waitFor()
    for (const page of pages) {
      await said(page, '*SALE*').waitFor()
      assert.equal(await words(page), await words(plain))
    }
    await chairs({ ...motion, item: 2, purpose: 'motion' })
    for (const page of pages) {
      await press(page.getByRole('radio', { name: '*YES*' }))
      await button(page, '*VOTE YES*').waitFor()
      await press(page.getByRole('radio', { name: '*NO*' }))
      await picture(page, 'translated')
      await press(button(page, '*VOTE NO*'))
    }
    for (const page of pages) await said(page, '*3 OF 5 HAVE VOTED*').waitFor()
    await chairs({ type: 'vote', question: motion.question, vote: 0 })
    await press(plain.getByRole('radio', { name: 'Yes' }))
    await press(button(plain, 'Vote Yes'))
    for (const page of pages) await said(page, '*REJECTED*').waitFor()
    assert.deepEqual(await plain.locator('.stage .tallies b').allTextContents(), ['2', '3', '0'])
  })
})
