import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import { nameFor } from '../../../src/page/client/kit/hash.ts'
import { newVote } from '../../../src/page/client/organise/vote/edited.ts'
import { usualRules } from '../../../src/meeting/voting/usual-rules.ts'
import { openAssociation } from '../../support/association.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { confirm } from '../../support/desk-page.ts'
import {
  assertRestored,
  meetingAt,
  openSignedIn,
  roundTable,
  storageOf,
  untilDraftEnds,
  useSession,
  words,
} from '../../support/drafts.ts'
import { button } from '../../support/in-sight.ts'
import { give } from '../../support/officers.ts'
import { link, write } from '../../support/organise-vote.ts'
import { addOrganiser } from '../../support/organisers.ts'
import { lookAt, scrollAndPress } from '../../support/preparing.ts'
import { addCandidate, pressEach, saveEntry } from '../../support/secretary-pages.ts'
import { until } from '../../support/until.ts'

const box = (page, name) => page.getByRole('textbox', { name, exact: true })

const storeInVault = (page, secret: string, values: object) =>
  page.evaluate(
    ([prefix, entries]) =>
      entries.forEach(([name, value]) => localStorage.setItem(prefix + name, JSON.stringify(value))),
    [`plenum:${nameFor(secret)}:`, Object.entries(values)],
  )

suite('what a draft holds, and when it ends', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  await club.ok('PUT', '/association', { name: 'Anglers', language: 'en', zone: 'UTC' })
  const [ada, boris] = await club.addMembers([{ name: 'Ada' }, { name: 'Boris' }])
  const browser = await launchChromium()
  after(() => browser.close())
  const open = (t, path: string, prepare?) => openSignedIn(t, browser, club, path, prepare)

  test('it is one person’s, and ends at their signing out or after seven days', async (t) => {
    const page = await open(t, '/organise#legal')
    const notice = box(page, 'Privacy notice')
    await write(notice, words)
    await useSession(page, club, (await addOrganiser(club, { name: 'Cy', role: 'administrator' })).cookie)
    await page.reload()
    assert.equal(await notice.inputValue(), '')
    await write(notice, 'We keep names.')
    await pressEach(page, 'Menu', 'Sign out')
    await page.getByText('Signing out discards one draft').waitFor()
    await lookAt(page, 'draft-sign-out')
    await confirm(page, 'Discard and sign out')
    await notice.waitFor({ state: 'detached' })
    assert.doesNotMatch(await storageOf(page), /We keep names/)

    await useSession(page, club, club.cookie)
    await page.clock.setFixedTime(Date.now() + 6.9 * 86_400_000)
    await page.reload()
    await assertRestored(notice)
    await page.clock.setFixedTime(Date.now() + 7 * 86_400_000)
    await page.reload()
    assert.equal(await notice.inputValue(), '')
    await untilDraftEnds(page)
  })

  test('it has only changed fields and ids, asks about a newer version, and ends at Cancel', async (t) => {
    const { id, chair } = await meetingAt(club, ada, 'pending')
    await give(chair, { type: 'item', title: 'Bailiff', kind: 'election' })
    const page = await open(t, `/organise#meeting/${id}/prepare`)
    await pressEach(page, '2 Bailiff')
    await write(box(page, 'Text'), words)
    await addCandidate(page, 'Boris')
    assert.doesNotMatch(await storageOf(page), /Boris|Bailiff/)
    await give(chair, { type: 'item', item: 2, title: 'Warden', text: 'For two years.' })
    await page.reload()
    await assertRestored(box(page, 'Text'))
    await button(page, 'Remove Boris').waitFor()
    assert.equal(await box(page, 'Title').inputValue(), 'Warden')
    await pressEach(page, 'Save the item')
    assert.equal(await page.getByRole('dialog').getByRole('textbox').inputValue(), 'For two years.')
    await pressEach(page, 'Back to my form', 'Cancel')
    await untilDraftEnds(page)
  })

  test('Edit asks about a newer version, and approved minutes show what was left', async (t) => {
    const { own } = await meetingAt(club, ada, 'finished')
    const page = await open(t, `${own}/minutes.write`)
    const seen = await page.locator('[name=seen]').inputValue()
    await write(box(page, 'Place'), words)
    await page.request.post(`${club.origin}${own}/minutes.write`, { form: { seen, place: 'the orchard' } })
    await page.reload()
    await assertRestored(box(page, 'Place'))
    await page.evaluate('scrollTo(0, 0)')
    await lookAt(page, 'draft-edit')
    await pressEach(page, 'Save')
    await page.getByText('the orchard').waitFor()
    await pressEach(page, 'Save')
    await scrollAndPress(link(page, 'Edit'))
    await untilDraftEnds(page)
    assert.equal(await box(page, 'Place').inputValue(), words)

    await write(box(page, 'Notes: Roof'), words)
    await page.request.post(`${club.origin}${own}/minutes`, { form: { kind: 'approval' } })
    await page.goto(`${club.origin}${own}/minutes`)
    await assertRestored(box(page, /can no longer be saved/))
    await pressEach(page, 'Discard the draft')
    await untilDraftEnds(page)
  })

  test('a saved task leaves nothing for the next', async (t) => {
    const { visit } = await meetingAt(club, ada, 'open', roundTable)
    const page = await open(t, visit('run'))
    await pressEach(page, 'Add a task')
    await write(box(page, 'Task'), words)
    await write(page.getByLabel('Who looks after it'), 'Bor')
    await scrollAndPress(button(page.locator('form'), 'Boris'))
    assert.doesNotMatch(await storageOf(page), /Boris/)
    await saveEntry(page)
    await pressEach(page, 'Add a task')
    assert.equal(await box(page, 'Task').inputValue(), '')
  })

  const fillDisk = (page) =>
    page.addInitScript('Storage.prototype.setItem = () => { throw new Error("full") }')
  for (const [where, place, label, prepare] of [
    ['in the settings', 'settings', /^Postal address/],
    ['if the browser stores nothing', 'legal', 'Privacy notice', fillDisk],
  ] as const)
    test(`Back asks ${where}`, async (t) => {
      const page = await open(t, '/organise#kinds', prepare)
      await link(page, 'A board vote').waitFor()
      await page.goto(`${club.origin}/organise#${place}`)
      await write(box(page, label), words)
      let asked = 0
      page.on('dialog', (dialog) => void (asked++ === 0 ? dialog.dismiss() : dialog.accept()))
      await page.evaluate('history.back()')
      await until(
        'it has asked, and stayed',
        async () => asked === 1 && (await page.evaluate('location.hash')) === `#${place}`,
      )
      assert.equal(await box(page, label).inputValue(), words)
      assert.ok(!(await storageOf(page)).includes(words))
      await page.evaluate('history.back()')
      await link(page, 'A board vote').waitFor()
      assert.equal(asked, 2)
    })

  test('what 0.7.0 has left in a browser opens', async (t) => {
    const page = await open(t, '/organise#kinds')
    const vote = {
      ...newVote({ zone: 'UTC', chairs: [ada], rules: usualRules, rulesOf: null }),
      madeAs: 'members',
    }
    vote.questions[0].terms.question = words
    await storeInVault(page, `organiser ${(await club.ok('GET', '/association')).organiser.id}`, {
      'vote members': vote,
    })
    const typed = {
      notes: { 1: { text: 'It leaks.', base: '' } },
      'table.decisions': { 1: { question: 'We buy tiles.' } },
      'entry.1': { form: 'task', text: 'Get quotes', owner: { user: boris, owner: 'Boris' } },
      headings: { 1: '1 Roof' },
    }
    const running = await meetingAt(club, ada, 'open', roundTable)
    const over = await meetingAt(club, ada, 'finished', roundTable)
    await over.chair.close(1000)
    for (const { own } of [running, over]) await storeInVault(page, own, typed)

    await page.goto(club.origin + running.own)
    assert.equal(await box(page, 'Notes').inputValue(), 'It leaks.')
    assert.equal(await box(page, 'Decision').inputValue(), 'We buy tiles.')
    assert.equal(await box(page, 'Task').inputValue(), 'Get quotes')
    await button(page.locator('form'), /Boris/).waitFor()
    await page.goto(club.origin + over.own)
    assert.equal(await box(page, 'Notes: 1 Roof').inputValue(), 'It leaks.')
    assert.equal(await box(page, 'Task: 1 Roof').inputValue(), 'Get quotes, Boris')
    await page.goto(`${club.origin}/organise#vote/new/members`)
    await page.getByText('what you typed last time').waitFor()
    assert.equal(await box(page, 'What is proposed?').inputValue(), words)
  })
})
