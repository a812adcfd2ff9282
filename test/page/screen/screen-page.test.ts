import assert from 'node:assert/strict'
import { test } from 'node:test'
import type { Locator } from 'playwright-core'
import { ask } from '../../support/assembly.ts'
import { assertAccessible, noChromium, openPage, picture, servePages } from '../../support/browser.ts'
import { suiteInEachFont } from '../../support/fonts.ts'
import { assertInSight, laptop } from '../../support/in-sight.ts'
import { stageAssembly, v1 } from '../../support/member-page.ts'
import { currentRuntime } from '../../support/server.ts'

const skip = noChromium || (currentRuntime() !== 'node' && 'the page is the same on both runtimes')

suiteInEachFont('an assembly on the big screen', { skip }, async (font) => {
  const served = await servePages(() => ['-rate', '0'], font)

  test('it shows the agenda, the text under debate, the turnout, bars and the decisions', async (t) => {
    const { meeting, chair, chairs } = await stageAssembly(t, served, 4)
    const text = 'The annual fee rises from 96 to 120 euros from 1 January. Juniors go on paying half.'
    const names = ['Åsa Lindström', 'Grete Müller-Weiß', 'Ivan Petrov', 'Łukasz Żółkiewski', 'Sean Smith']
    await chairs({ type: 'item', kind: 'motion', title: 'Annual fee', text, mover: 'the board' })
    for (const title of [
      'The board',
      'Accounts',
      'Discharge',
      'Boathouse',
      'Budget',
      'Regatta',
      'Youth',
      'Other business',
    ])
      await chairs({ type: 'item', title })
    const voters = [chair, await meeting.join(1, v1), await meeting.join(2, v1)]
    const page = await openPage(
      t,
      served.browser,
      served.plenum,
      `/meeting/${meeting.id}/${meeting.key(3)}/hall`,
      { viewport: laptop },
    )
    const shown = (words: string | RegExp): Locator =>
      page.locator('main, footer').getByText(words).filter({ visible: true }).last()
    async function shows(name: string, ...words: (string | RegExp)[]): Promise<void> {
      await assertInSight(...words.map(shown))
      await picture(page, `screen-${name}`)
    }
    const vote = async (question: string, ...votes: unknown[]): Promise<void> => {
      for (const one of votes) {
        voters.push(voters.shift()!)
        assert.equal(await ask(voters.at(-1)!, { type: 'vote', question, vote: one }), 'done')
      }
    }
    await shows('before', '1 Annual fee', '9 Other business', /personal link/, /^3 of \d+ present/)

    await chairs({ type: 'open' }, { type: 'goto', item: 1 }, { type: 'call', user: meeting.user(1) })
    await shows('debate', text, 'Moved by the board', meeting.name(1))

    const question = 'Shall the annual fee be raised?'
    await chairs(
      { type: 'endspeech' },
      { type: 'newpoll', kind: 'motion', question, item: 1, purpose: 'motion', minutes: 5 },
    )
    await vote(question, 0, 1)
    await shows('vote', question, text, '2 of 3 have voted')
    await vote(question, 0)
    await shows('result', /^Resolved$/, /^Abstain$/, /It needed 2/)
    await assertAccessible(page, 'a result')

    await chairs({ type: 'goto', item: 2 })
    await page.getByRole('heading', { name: 'The board' }).waitFor()
    assert.equal(await shown('Resolved').count(), 0)
    const electing = {
      type: 'newpoll',
      kind: 'election',
      question: 'The board',
      answers: names,
      item: 2,
      minutes: 5,
    }
    await chairs({ ...electing, election: { method: 'approval', seats: 2 } })
    await shows('election', ...names, '0 of 3 have voted')
    await vote('The board', [1, 1, 0, 0, 0], [1, 0, 1, 0, 0], [1, 1, 0, 0, 0])
    await shows('elected', /^Elected: Åsa Lindström and Grete/, 'Sean Smith')

    await chairs({ type: 'finish' })
    await shows('end', 'Decisions', 'Resolved', /Åsa Lindström and Grete/)
  })

  test('it says what is put, who votes how, and what was agreed', async (t) => {
    const { meeting, chair, chairs } = await stageAssembly(t, served, 3)
    const text = 'The rent is £45.'
    const motion = { type: 'newpoll', kind: 'motion', question: 'Plot rents', minutes: 5 }
    await chairs(
      { type: 'item', kind: 'motion', title: 'Plot rents', text: 'The rent is £48.' },
      { type: 'checkin', user: meeting.user(1), way: 'paper' },
      { type: 'open' },
      { type: 'amend', item: 1, text },
      { type: 'goto', item: 2 },
    )
    const path = `/meeting/${meeting.id}/${meeting.key(2)}/hall`
    const page = await openPage(t, served.browser, served.plenum, path, { viewport: laptop })
    const ending = page.locator('.ending')
    await page.locator('ins').waitFor()

    await t.test('an agreement is worded as in the minutes', async () => {
      await chairs({
        ...motion,
        question: 'Less?',
        item: 2,
        purpose: 'amendment',
        declared: { result: 'carried' },
      })
      await page.locator('.decided').waitFor()
      assert.equal(await ending.innerText(), 'Agreed without a count.')
    })
    await t.test('an amended motion is put in its new words alone', async () => {
      await chairs({ type: 'goto', item: 1 }, { type: 'item', item: 1, text }, { ...motion, item: 1 })
      await assertInSight(page.getByText(/^Vote now/), page.getByRole('timer'))
      assert.equal(await page.locator('.wording').innerText(), text)
      await assertInSight(page.getByText(/^The motion as amended/))
    })
    await t.test('members without a phone are asked once the others have voted', async () => {
      await ask(chair, { type: 'vote', question: motion.question, vote: 0 })
      await page.getByText('1 of 2 have voted').waitFor()
      assert.equal(await ending.innerText(), 'If you have no phone, vote by raising your hand.')
      assert.equal(await page.getByRole('timer').count(), 0)
      await picture(page, 'screen-amended')
    })
    await t.test('a show of hands has no countdown', async () => {
      await chairs({ type: 'abortpoll' }, { ...motion, question: 'A break?', manner: 'hands' })
      await page.getByRole('heading', { name: 'A break?' }).waitFor()
      assert.equal(await page.getByRole('timer').count(), 0)
    })
  })
})
