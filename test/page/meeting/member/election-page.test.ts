import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import { ask } from '../../../support/assembly.ts'
import {
  assertAccessible,
  desktop,
  noChromium,
  openPage,
  picture,
  servePages,
} from '../../../support/browser.ts'
import { assertInSight, button, isInSight, press } from '../../../support/in-sight.ts'
import { KeyboardUser } from '../../../support/keyboard.ts'
import { assertFits, assertNarrow, said, stageAssembly, v1 } from '../../../support/member-page.ts'
import { currentRuntime } from '../../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const names = ['Ada Lovelace', 'Ben Adler', 'Grete Müller-Weiß', 'Dan Brown', 'Łukasz Żółkiewski']
const question = 'Who is to be on the board?'
const electing = (method: string, seats: number, answers = names): object => ({
  ...{ type: 'newpoll', kind: 'election', question, answers, minutes: 5 },
  election: { method, seats },
})

suite('an election on a member’s page', { skip }, async () => {
  const served = await servePages(() => ['-rate', '0'])

  test('five names and the button are in sight, also with proxies, and too many marks cannot be cast', async (t) => {
    const { chairs, enter, proxy } = await stageAssembly(t, served, 5)
    const text = 'Three members of the board are elected for two years. The board chooses its own treasurer.'
    await chairs(proxy(3, 1), proxy(4, 1), { type: 'item', kind: 'election', title: 'The board', text })
    for (const name of names) await chairs({ type: 'stand', item: 1, name, accept: true })
    await chairs({ type: 'open' }, { type: 'goto', item: 1 })
    const page = await enter(1)
    const keys = await enter(2, { viewport: desktop })
    await chairs({ ...electing('limited', 3), item: 1 })
    const boxes = names.map((name) => page.getByRole('checkbox', { name }))
    await assertFits(
      page,
      'election',
      ...boxes,
      button(page, 'Vote differently'),
      button(page, 'Leave it blank'),
    )
    const who = page.locator('.who')
    assert.equal(await who.textContent(), 'Zoë van den Berg + 2 proxies')
    assert.ok(
      await who.getByText('Zoë').evaluate((name) => name.scrollHeight - name.clientHeight < 8),
      'no line of the voter’s name is cut off',
    )
    for (const box of boxes.slice(0, 4)) await press(box)
    await press(button(page, 'One name too many', { disabled: true }))
    await assertFits(
      page,
      'election-too-many',
      ...boxes,
      button(page, 'One name too many', { disabled: true }),
    )
    await assertAccessible(page, 'the paper of an election')
    await assertNarrow(page, 'election')
    await press(page.getByRole('checkbox', { name: 'Dan Brown' }))
    await press(button(page, 'Review: 3 of 3 chosen'))
    await assertFits(page, 'election-review', said(page, /^Ada Lovelace, Ben Adler,? and Grete Müller-Weiß$/))
    await press(button(page, 'Cast 3 votes'))

    const user = new KeyboardUser(keys)
    await user.use('checkbox', 'Ben Adler')
    await user.use('button', 'Review: 1 of 3 chosen')
    await user.use('button', 'Cast my vote')
    await user.isTold('Your vote is cast')
    await chairs({ type: 'vote', question, vote: [1, 1, 0, 1, 0] })
    await assertFits(
      page,
      'election-result',
      said(page, /^Elected: Ben Adler, Ada Lovelace,? and Grete Müller-Weiß$/),
    )
    assert.deepEqual(await page.locator('.tallies b').allTextContents(), ['5', '4', '3', '1', '0'])
    await assertAccessible(page, 'the result of an election')
  })

  test('each name gets a yes or a no, a paper can be left blank, and the lot decides a tie', async (t) => {
    const { chairs, drawLot, enter, proxy } = await stageAssembly(t, served, 3)
    await chairs(proxy(2, 1), { type: 'open' })
    const page = await enter(1)
    await chairs(electing('each', 1))
    const mark = (name: string, answer: string) =>
      page.getByRole('group', { name, exact: true }).getByRole('checkbox', { name: answer })
    await press(mark('Ben Adler', 'No'))
    await press(mark('Ben Adler', 'Yes'))
    await press(mark('Dan Brown', 'No'))
    await assertFits(
      page,
      'each',
      ...names.map((name) => mark(name, 'No')),
      button(page, 'Review: 2 of 5 marked'),
    )
    await assertAccessible(page, 'a paper with a vote on each name')
    await assertNarrow(page, 'each')
    await press(button(page, 'Vote differently'))
    await assertFits(page, 'each-differently', ...names.map((name) => mark(name, 'No')))
    await press(button(page, 'Next: for José Núñez'))
    await press(button(page, 'Leave it blank'))
    await assertInSight(said(page, /Ben Adler \(Yes\).*Dan Brown \(No\)/), said(page, 'Blank ballot'))
    await press(button(page, 'Cast 2 votes'))
    await chairs({ type: 'vote', question, vote: [1, 0, 0, 0, 0] })
    await assertFits(page, 'election-tied', said(page, /are tied for the last seat/))
    await drawLot(0)
    await assertInSight(said(page, 'Elected: Ada Lovelace'), said(page, 'Decided by lot: Ada Lovelace.'))
  })

  test('a long paper says how many names it has, and the page scrolls under its button', async (t) => {
    const { meeting, chairs, enter } = await stageAssembly(t, served, 2)
    await chairs({ type: 'open' })
    const page = await enter(1)
    await chairs(
      electing(
        'single',
        1,
        Array.from({ length: 30 }, (_, n) => `Member ${n + 101} Example`),
      ),
    )
    await assertFits(
      page,
      'election-long',
      said(page, '30 names for 1 seat.'),
      button(page, 'Mark a name', { disabled: true }),
    )
    const last = page.getByRole('radio', { name: 'Member 130' })
    assert.equal(await isInSight(last), false)
    await page.evaluate('scrollTo(0, document.body.scrollHeight)')
    await press(last)
    await press(button(page, 'Review: 1 of 1 chosen'))
    await assertInSight(said(page, 'Member 130 Example'), button(page, 'Cast my vote'))

    const hall = await openPage(
      t,
      served.browser,
      served.plenum,
      `/meeting/${meeting.id}/${meeting.key(0)}/hall`,
    )
    const box = await hall.getByText('Member 130 Example', { exact: true }).boundingBox()
    await picture(hall, 'election-hall')
    assert.ok(box && box.y + box.height <= desktop.height, JSON.stringify(box))
  })

  test('members stand for election, nominate others, accept and withdraw', async (t) => {
    const { chairs, enter } = await stageAssembly(t, served, 3)
    await chairs(
      {
        type: 'item',
        title: 'The board',
        kind: 'election',
        draft: { kind: 'election', question, election: { method: 'limited', seats: 2 } },
      },
      { type: 'open' },
      { type: 'goto', item: 1 },
    )
    const [page, nominee] = [await enter(1), await enter(2)]
    await assertFits(
      page,
      'nominations',
      said(page, 'Candidates for 2 seats'),
      button(page, 'Stand for election'),
      button(page, 'Raise hand'),
    )
    await press(button(page, 'Stand for election'))
    await said(page, 'you are standing').waitFor()
    await press(button(page, 'Nominate somebody'))
    await press(page.getByRole('radio', { name: 'José Núñez' }))
    await press(button(page, 'Nominate José Núñez'))
    await assertInSight(said(page, 'awaiting reply'))
    await assertFits(
      nominee,
      'nominated',
      said(nominee, 'You are nominated for “The board”.'),
      button(nominee, 'Decline'),
    )
    await assertAccessible(nominee, 'a nomination')
    await press(button(nominee, 'Accept'))
    await said(page, 'awaiting reply').waitFor({ state: 'detached' })
    await press(button(page, 'Withdraw'))
    await button(page, 'Stand for election').waitFor()
    assert.deepEqual(await page.getByRole('list', { name: 'Candidates' }).locator('bdi').allTextContents(), [
      'José Núñez',
    ])
  })

  test('if the rules require it, unelected candidates are shown without vote counts or ranking', async (t) => {
    const elections = { method: 'approval', order: 'name', showAll: false }
    const { meeting, chairs, enter } = await stageAssembly(t, served, 3, { elections })
    const other = await meeting.join(2, v1)
    await chairs({ type: 'open' }, electing('approval', 2, names.slice(0, 4)), {
      type: 'vote',
      question,
      vote: [0, 1, 1, 1],
    })
    assert.equal(await ask(other, { type: 'vote', question, vote: [0, 0, 1, 1] }), 'done')
    const page = await enter(1)
    await said(page, /^Elected: Grete/).waitFor()
    assert.deepEqual((await page.locator('.tallies li').allTextContents()).slice(2), [
      'Ada Lovelace  votes not shown',
      'Ben Adler  votes not shown',
    ])
    // The total of all marks would reveal the omitted counts.
    const hall = await openPage(
      t,
      served.browser,
      served.plenum,
      `/meeting/${meeting.id}/${meeting.key(0)}/hall`,
    )
    await hall.locator('main').getByText('2 of 2 voted.').first().waitFor()
  })
})
