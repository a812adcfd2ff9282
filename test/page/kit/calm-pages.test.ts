import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { longPresets } from '../../../src/meeting/long/presets.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium, openPage } from '../../support/browser.ts'
import { makeElection } from '../../support/election.ts'
import { assertInSight, button, laptop, press, settled, smallPhone } from '../../support/in-sight.ts'
import { answersOf, inHours, makeLongVote } from '../../support/long-vote.ts'
import { openMailServer, trustingMail } from '../../support/mail-server.ts'
import { addressOf, link, mailTo } from '../../support/organise-vote.ts'
import { lookAt, pressInMore, radio, scrollAndPress } from '../../support/preparing.ts'
import { assertAtTop } from '../../support/vote-page.ts'

/** All small print and warnings in sight, except a question's own majority and the counter of a text field. */
async function readCaveats(page: Page): Promise<string[]> {
  const caveats = page.locator(
    'main :is(.hint, .warning, .notice):not([id^=how-], .limited *, .answer *):visible',
  )
  return (await caveats.allInnerTexts()).flatMap((text) => text.split(/(?<=\.)\s+/)).filter(Boolean)
}

suite('calm pages', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, [], trustingMail)
  const smtp = await openMailServer({ after })
  const browser = await launchChromium()
  after(() => browser.close())
  await club.ok('PUT', '/association', { name: 'Sailing Club', language: 'en', zone: 'UTC' })
  const names = ['Ada Berg', 'Bo Dahl', 'Di Holm', 'Ed Lind', 'Flo Roth', 'Gus Frost']
  const members = await club.addMembers([
    ...names.map((name) => ({ name, email: addressOf(name) })),
    { name: 'Cy Berg' },
  ])
  const [chair, bo, di] = members
  await club.ok('PUT', '/mail', smtp.settings)
  const { terms } = longPresets.board
  const vote = await makeLongVote(club, { chair, terms, meeting: { title: 'Repair the pontoon' } })
  await club.ok('POST', `/meetings/${vote.id}/invitations/mails`, { whom: 'toInvite', insists: true })
  await smtp.has(6)

  test('a mail leads straight to the ballot, and a scanner that runs scripts does not use the link', async (t) => {
    const { pathname } = new URL((await mailTo(smtp, 'Bo', /pontoon/)).link)
    const methods = new Set<string>()
    const beforehand = async (page: Page) => {
      page.on('request', (request) => methods.add(request.method()))
      page.on('websocket', () => methods.add('socket'))
    }
    const scanner = await openPage(t, browser, club.plenum, pathname, { beforehand })
    await assertInSight(radio(scanner, 'Yes'))
    assert.deepEqual([...methods], ['GET'])
    assert.equal(await scanner.getByText('first used').count(), 0)
    assert.match((await club.request('GET', pathname, {})).text, /has not been used yet/)

    await vote.cast(bo, 0)
    const member = await openPage(t, browser, club.plenum, pathname)
    await assertAtTop(member, 'calm-used', member.getByText('This link was first used on'))
  })

  test('a running vote fits a laptop, and its rare acts are under More', async (t) => {
    const page = await club.visit(t, browser, `vote/${vote.id}`, { viewport: laptop, mayComplain: /500/ })
    await settled(button(page, /^Remind/))
    await lookAt(page, 'calm-running')
    assert.equal(await page.evaluate('document.scrollingElement.scrollHeight'), laptop.height)
    assert.equal(await page.locator('main :is(button, .button):visible').count(), 3)
    await assertInSight(link(page, 'Print 1 letter'), page.getByText('It ends when all have voted.').first())
    await press(button(page, 'More'))
    await lookAt(page, 'calm-more')
    await page.keyboard.press('Escape')
    await button(page, 'Call the vote off').waitFor({ state: 'hidden' })

    await page.route(/vote\.calloff/, (route) => route.fulfill({ status: 500 }))
    await pressInMore(button(page, 'Call the vote off'))
    await page.getByRole('dialog').getByRole('textbox').fill('A slip')
    await press(button(page.getByRole('dialog'), 'Call the vote off'))
    await assertInSight(page.getByRole('alert'), button(page, 'More').and(page.locator(':focus')))
  })

  test('letters that were opened once can be printed again', async (t) => {
    const id = await club.schedule(chair)
    await club.ok('POST', `/meetings/${id}/invitations/mails`, { whom: 'toInvite', insists: true })
    await club.call('GET', `/meetings/${id}/invitations/print?form=letters&group=toPrint`)
    assert.equal((await club.ok('GET', `/meetings/${id}/invitations`)).counts.toPrint, 0)
    const page = await club.visit(t, browser, `meeting/${id}/invitations`, { viewport: laptop })
    assert.equal(await page.getByLabel('For whom').inputValue(), 'unmailed')
    await link(page, 'Print letters').waitFor()
  })

  test('an invitation’s page begins with time and place, and has a motion’s words', async (t) => {
    const agenda = [{ kind: 'motion', title: 'Rent', text: 'The rent is 50 from April.' }]
    const id = await club.schedule(chair, { place: 'The boathouse', table: { items: [], agenda } })
    const page = await openPage(t, browser, club.plenum, `/join/${id}/${(await club.keys(id)).get(bo)}`)
    await assertAtTop(
      page,
      'calm-invitation',
      page.getByText('The boathouse'),
      button(page, 'Go to the meeting'),
    )
    await page.getByText(agenda[0].text).scrollIntoViewIfNeeded()
    await lookAt(page, 'calm-invitation-agenda')
  })

  test('a running vote says when it no longer ends early', async (t) => {
    const shortened = await makeLongVote(club, { chair, terms })
    const paper = { member: bo, receivedOn: inHours(0).slice(0, 10), answers: answersOf([0]) }
    await shortened.desk('paper', { ...paper, defersEnd: true })
    const page = await club.visit(t, browser, `vote/${shortened.id}`, { viewport: laptop })
    await assertInSight(page.getByText('does not end early for a day'))
    await shortened.desk('elector', { member: di, entitled: false, reason: 'Has resigned' })
    await assertInSight(page.getByText('It no longer ends early'))
  })

  const ballots = {
    board: async () => vote,
    totals: () =>
      makeLongVote(club, { chair, terms: { names: 'totals', isFinal: true, endsWhenDecided: true } }),
    secret: async () => (await makeElection(club, { chair })).vote,
  }
  for (const [kind, make] of Object.entries(ballots))
    test(`each step of a yes/no ballot has at most 25 words of caveats, and repeats none: ${kind}`, async (t) => {
      const page = await openPage(t, browser, club.plenum, `${await (await make()).pathOf(di)}/vote`)
      await assertAtTop(page, `calm-${kind}`, radio(page, 'Yes'), page.getByText(/secret/).first())
      const steps = [await readCaveats(page)]
      await press(radio(page, 'Yes'))
      await press(button(page, /^Review/))
      await assertAtTop(page, `calm-${kind}-review`, button(page, 'Send my vote'))
      steps.push(await readCaveats(page))
      await press(button(page, 'Send my vote'))
      await assertAtTop(page, `calm-${kind}-stored`, page.getByText('Your vote is stored'))
      steps.push(await readCaveats(page))
      for (const step of steps) assert.ok(step.join(' ').split(' ').length <= 25, step.join(' '))
      assert.deepEqual([...new Set(steps.flat())], steps.flat())
      await scrollAndPress(page.getByText('All terms'))
      await page.getByText(kind === 'board' ? 'who voted how' : 'whoever runs').waitFor()
    })

  test('the advice to keep a backup can be put off, and is back after a week', async (t) => {
    const page = await club.visit(t, browser, 'home', { viewport: smallPhone })
    const advice = page.getByRole('listitem').filter({ hasText: 'only on this server' })
    await settled(advice)
    await lookAt(page, 'calm-home')
    await scrollAndPress(button(advice, 'Remind me next week'))
    for (const [days, count] of [
      [6, 0],
      [8, 1],
    ]) {
      await page.clock.setFixedTime(Date.now() + days * 86_400_000)
      await page.reload()
      await page.getByText('Add your e-mail address').waitFor()
      assert.equal(await advice.count(), count)
    }
  })

  test('a page’s main button is in sight on a phone and on a laptop', async (t) => {
    const [id, draft] = [await club.schedule(chair), await makeLongVote(club, { chair, phase: 'draft' })]
    const tabs = ['', '/invitations', '/change', '/apologies'].map((tab) => `meeting/${id}${tab}`)
    for (const place of [...tabs, `vote/${draft.id}`, 'meetings']) {
      const page = await club.visit(t, browser, place)
      const main = page.locator('.main:visible')
      await settled(main)
      await lookAt(page, `calm-main-${place.replace(/\/\d+\/?/, '-')}`)
      for (const size of [laptop, smallPhone]) {
        await page.setViewportSize(size)
        await assertInSight(main)
      }
      await page.close()
    }
  })

  test('a phone’s header has the club’s whole name, and the rest in a menu', async (t) => {
    await club.ok('PUT', '/association', { name: 'Riverside Rowing Club', language: 'en', zone: 'UTC' })
    const page = await club.visit(t, browser, 'home', { viewport: smallPhone })
    const name = page.getByRole('heading', { name: 'Riverside Rowing Club' })
    assert.ok(await name.evaluate((h1) => h1.scrollWidth <= h1.clientWidth))
    await press(button(page, 'Menu'))
    await assertInSight(link(page.getByRole('banner'), 'Help'), button(page, 'Sign out'))
    await lookAt(page, 'calm-menu')
  })

  test('a phone’s help link is as large as a button', async (t) => {
    const page = await openPage(t, browser, club.plenum, '/organise', {
      viewport: smallPhone,
      mayComplain: /401/,
    })
    const { width, height } = await link(page, 'Help').boundingBox()
    assert.ok(Math.min(width, height) >= 44, `${width} x ${height}`)
    await lookAt(page, 'calm-help')
  })

  test('a field in small print has text at which iOS does not zoom', async (t) => {
    const page = await club.visit(t, browser, 'members', { viewport: smallPhone })
    const size = await page
      .locator('main input:visible')
      .first()
      .evaluate((input) => {
        input.parentElement.classList.add('hint')
        return getComputedStyle(input).fontSize
      })
    assert.equal(size, '16px')
  })

  test('a renamed board goes by its name', async (t) => {
    await club.ok('PUT', '/groups/1', { name: 'Committee', members })
    const page = await club.visit(t, browser, 'kinds', { viewport: laptop })
    await assertInSight(link(page, 'Committee vote'))
    assert.doesNotMatch(await page.getByRole('main').innerText(), /board/i)
    await page.goto(`${club.origin}/organise#meeting/${await club.schedule(chair)}`)
    await settled(button(page, 'More'))
    await lookAt(page, 'calm-meeting')
    await assertInSight(page.getByRole('term').getByText('Committee'))
  })
})
