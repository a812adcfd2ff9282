import assert from 'node:assert/strict'
import { readFileSync } from 'node:fs'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { prepareMeeting } from '../../support/advance.ts'
import { openAssociation } from '../../support/association.ts'
import { assertAccessible, noChromium, openPage, picture, servePages } from '../../support/browser.ts'
import { homeOf } from '../../support/decisions.ts'
import { makeElection } from '../../support/election.ts'
import { assertInSight, button, laptop, press, smallPhone } from '../../support/in-sight.ts'
import { election, makeLongVote } from '../../support/long-vote.ts'
import { stageAssembly } from '../../support/member-page.ts'
import { scrollAndPress } from '../../support/preparing.ts'

const mainButton = (page: Page) => page.locator('.step-foot button.main:visible:not([aria-disabled=true])')

suite('members’ pages pass axe and fit a phone', { skip: noChromium }, async () => {
  const served = await servePages(() => ['-rate', '0'])
  const club = await openAssociation({ after }, ['-rate', '0'])
  await club.ok('PUT', '/association', { name: 'Rowing Club', language: 'en', zone: 'UTC' })
  const [chair, bo] = await club.addMembers(
    ['Ada', 'Bo', 'Cy', 'Di', 'Ed'].map((name) => ({ name, email: `${name}@example.org` })),
  )
  const coming = await prepareMeeting(club, { chair, rules: { motionDays: 14 } })
  const key = (await club.keys(coming.id)).get(bo)

  for (const locale of ['en', 'de', 'fr', 'es', 'sv']) {
    const textsOf = (file: string) => JSON.parse(readFileSync(`src/texts/${locale}/${file}.json`, 'utf8'))
    const [member, voter] = [textsOf('member'), textsOf('voter')]
    const open = (t, path: string) =>
      openPage(t, served.browser, club.plenum, path, { locale, viewport: smallPhone })

    async function check(page: Page, name: string): Promise<void> {
      await assertAccessible(page, name)
      await picture(page, `languages-${locale}-${name}`)
      assert.equal((await page.locator('html').getAttribute('lang')).slice(0, 2), locale, name)
      assert.ok(await page.evaluate('document.scrollingElement.scrollWidth <= innerWidth'), name)
    }

    test(`${locale}: before a meeting`, async (t) => {
      const page = await open(t, await homeOf(club, bo))
      await check(page, 'home')
      for (const [name, path, control] of [
        ['invitation', `/join/${coming.id}/${key}`, 'button'],
        ['proxy', `/meeting/${coming.id}/${key}#proxy`, 'searchbox'],
        ['advance', `/meeting/${coming.id}/${key}/vote`, 'radio'],
        ['motion', `/meeting/${coming.id}/${key}#motion`, 'textbox'],
      ] as const) {
        await page.goto(club.plenum.url(path))
        await page.getByRole(control).first().waitFor()
        await check(page, name)
      }
    })

    test(`${locale}: in a meeting`, async (t) => {
      const { chairs, enter } = await stageAssembly(t, served, 3)
      await chairs({ type: 'item', kind: 'motion', title: 'Fee', text: 'The fee is 120.' })
      const page = await enter(1, { locale })
      await check(page, 'waiting')
      await chairs({ type: 'open' }, { type: 'goto', item: 1 })
      await assertInSight(page.getByRole('heading', { name: 'Fee' }))
      for (const tab of ['agenda', 'talk', 'people', 'now']) {
        await press(page.getByRole('tab', { name: member[`tab.${tab}`] }))
        await check(page, tab)
      }
      await page.setViewportSize(laptop)
      await check(page, 'laptop')
      await page.setViewportSize(smallPhone)

      await chairs({ type: 'newpoll', kind: 'motion', item: 1, question: 'Fee', minutes: 5 })
      await press(page.getByRole('radio').first())
      await check(page, 'ballot')
      await press(mainButton(page))
      await assertInSight(page.locator('.cast-tick'))
      await check(page, 'cast')
      await chairs({ type: 'vote', question: 'Fee', vote: 0 })
      await assertInSight(button(page, member['result.back']))
      await check(page, 'result')
      await chairs({ type: 'finish' })
      await assertInSight(page.getByRole('link', { name: textsOf('sheets')['end.minutes'] }))
      await check(page, 'closing')
    })

    test(`${locale}: in a ranked election and a secret vote, without a meeting`, async (t) => {
      const ranked = await makeLongVote(club, {
        chair,
        questions: [election('Board', ['Cy', 'Di', 'Ed'], 'scottish', 2)],
      })
      const { vote: secret } = await makeElection(club, { chair })
      for (const [name, vote, mark] of [
        ['ranked', ranked, 'checkbox'],
        ['secret', secret, 'radio'],
      ] as const) {
        const page = await open(t, `${await vote.pathOf(bo)}/vote`)
        await scrollAndPress(page.getByRole(mark).first())
        await check(page, name)
        await press(mainButton(page))
        await assertInSight(button(page, voter['review.send']))
        await check(page, `${name}-review`)
        await press(button(page, voter['review.send']))
        await assertInSight(page.getByText(new RegExp(voter.stored)).first())
        await check(page, `${name}-stored`)
      }
      await ranked.end()
      const page = await open(t, `${await ranked.pathOf(bo)}/vote`)
      await page.getByRole('heading', { name: 'Board' }).first().waitFor()
      await page.evaluate('scrollTo(0, document.scrollingElement.scrollHeight)')
      await check(page, 'ranked-result')
    })
  }
})
