// A colleague saves while a form is open.

import assert from 'node:assert/strict'
import { after, suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { withBase } from '../../../src/hub/base-stamps.ts'
import { stampedTerms } from '../../../src/meeting/voting/draft-terms.ts'
import { ask, houseRules } from '../../support/assembly.ts'
import { openAssociation, somePlan } from '../../support/association.ts'
import { launchChromium, noChromium } from '../../support/browser.ts'
import { confirm } from '../../support/desk-page.ts'
import { meetingAt, openSignedIn } from '../../support/drafts.ts'
import { makeElection } from '../../support/election.ts'
import { assertInSight, button } from '../../support/in-sight.ts'
import { election } from '../../support/long-vote.ts'
import { give } from '../../support/officers.ts'
import { field, tick, write } from '../../support/organise-vote.ts'
import { changeMember } from '../../support/organisers.ts'
import { enterPost, totals } from '../../support/postal.ts'
import { lookAt, radio, scrollAndPress } from '../../support/preparing.ts'
import { pressEach } from '../../support/secretary-pages.ts'
import { until } from '../../support/until.ts'

/** The labels and the words of the other version. */
async function theirVersion(page: Page): Promise<string[][]> {
  const fields = page.getByRole('dialog').getByRole('textbox')
  await fields.first().waitFor()
  return await fields.evaluateAll((all) =>
    all.map((one) => [one.labels[0].firstChild.textContent, one.value]),
  )
}

suite('two organisers in one form', { skip: noChromium }, async () => {
  const club = await openAssociation({ after }, ['-rate', '0'])
  await club.ok('PUT', '/association', { name: 'Rowers', language: 'en', zone: 'UTC', organiser: 'Olga' })
  const [ada, nils, rosa, uma] = await club.addMembers(
    ['Ada', 'Nils Moss', 'Rosa', 'Uma'].map((name) => ({ name })),
  )
  const browser = await launchChromium()
  after(() => browser.close())
  const open = (t, place: string): Promise<Page> => openSignedIn(t, browser, club, `/organise#${place}`)

  test('a member’s status and days are shown in words, and other fields are kept', async (t) => {
    const page = await open(t, 'members')
    await scrollAndPress(button(page, /Nils Moss/))
    await scrollAndPress(radio(page, 'Has left, is not invited'))
    await field(page, 'Member since').fill('2019-05-05')
    await changeMember(club, nils, { entitled: false, isVoteless: true, joined: '2020-03-01', town: 'Leeds' })
    await pressEach(page, 'Save')
    assert.deepEqual(await theirVersion(page), [
      ['Member since', '1 March 2020'],
      ['Status', 'Member without a vote'],
    ])
    await lookAt(page, 'conflict-member')
    await confirm(page, 'Back to my form')
    await assertInSight(page.getByText('Your changes are not saved yet.'))
    assert.equal((await club.ok('GET', `/members/${nils}`)).isVoteless, true)
    await pressEach(page, 'Save')
    await confirm(page, 'Replace it')
    await page.getByText('Nils Moss is saved').waitFor()
    const { entitled, isVoteless, joined, town } = await club.ok('GET', `/members/${nils}`)
    assert.deepEqual([entitled, isVoteless, joined, town], [false, false, '2019-05-05', 'Leeds'])
  })

  test('a field that is put back after a failed save is saved too', async (t) => {
    const page = await open(t, 'members')
    await scrollAndPress(button(page, /Ada/))
    await scrollAndPress(radio(page, 'Member without a vote'))
    await changeMember(club, ada, { entitled: false })
    await pressEach(page, 'Save')
    await confirm(page, 'Back to my form')
    await scrollAndPress(radio(page, 'May vote'))
    await pressEach(page, 'Save')
    assert.equal((await theirVersion(page))[0][0], 'Status')
    await confirm(page, 'Replace it')
    await page.getByText('Ada is saved').waitFor()
    assert.equal((await club.ok('GET', `/members/${ada}`)).entitled, true)
  })

  test('a motion’s text that is put back after the question about a colleague’s is saved too', async (t) => {
    const { id, chair } = await meetingAt(club, ada, 'pending')
    await give(chair, { type: 'item', title: 'Fee', kind: 'motion', text: 'The fee is 100.' })
    const page = await open(t, `meeting/${id}/prepare`)
    await pressEach(page, '2 Fee')
    const text = page.getByRole('textbox', { name: /^(Text|Wording|Motion|The motion)/ }).first()
    await text.fill('The fee is 110.')
    await give(chair, { type: 'item', item: 2, text: 'The fee is 120.', title: 'Fees' })
    await page.getByText('Fees').first().waitFor()
    await pressEach(page, 'Save the item')
    await confirm(page, 'Back to my form')
    await text.fill('The fee is 100.')
    await pressEach(page, 'Save the item')
    assert.equal((await theirVersion(page))[0][1], 'The fee is 120.')
    await confirm(page, 'Replace it')
    const stored = () =>
      club.db
        .sql`select from plenum.item where meeting_id = ${id} and title = 'Fees' and text = 'The fee is 100.'`
    await until('the text is back', async () => (await stored()).count === 1)
  })

  test('different terms of a vote are both kept, and a conflict shows the term that differs', async (t) => {
    const { id, chair } = await meetingAt(club, ada, 'pending')
    await give(chair, { type: 'item', title: 'Auditors', kind: 'election' })
    const page = await open(t, `meeting/${id}/prepare`)
    const stored = async () =>
      (await club.db.sql`select draft from plenum.item where meeting_id = ${id} and id = 2`)[0].draft
    async function saveBeside(title: string, seats: number): Promise<void> {
      const draft = { question: '', kind: 'election', answers: [], election: { method: 'limited', seats } }
      await give(chair, { type: 'item', item: 2, title, draft })
      await page.getByText(title).first().waitFor()
      await pressEach(page, 'Save the item')
    }
    await pressEach(page, '2 Auditors')
    await page.getByLabel('Time to vote').selectOption('5')
    await saveBeside('Our auditors', 2)
    await until('both are stored', async () => (await stored()).minutes === 5)
    assert.equal((await stored()).election.seats, 2)

    await pressEach(page, '2 Our auditors')
    await page.getByLabel('Seats').selectOption('3')
    await saveBeside('New auditors', 4)
    const fields = await theirVersion(page)
    assert.deepEqual(
      fields.map(([label, words]) => [label, words.split('\n')[0]]),
      [['How a ballot is marked', 'Seats: 4']],
    )
    await lookAt(page, 'conflict-terms')
    await confirm(page, 'Replace it')
    await until('hers are stored', async () => (await stored()).election.seats === 3)
  })

  test('the refusal of a crossing save goes once another form is saved', async (t) => {
    const { id, chair } = await meetingAt(club, ada, 'pending')
    const page = await openSignedIn(t, browser, club, `/organise#meeting/${id}/prepare`, (one) =>
      one.routeWebSocket(/\/ws\//, (socket) => {
        const server = socket.connectToServer()
        socket.onMessage(async (frame) => {
          if (frame.includes('Boathouse')) await give(chair, { type: 'details', place: 'Town hall' })
          server.send(frame)
        })
      }),
    )
    await pressEach(page, /^Details/)
    await page.getByLabel('Place', { exact: true }).fill('Boathouse')
    await pressEach(page, 'Save the details')
    const refusal = page.getByText('Not saved: somebody else has just changed')
    await assertInSight(refusal)
    await pressEach(page, 'Cancel', '1 Roof')
    await page.getByLabel('Time to vote').selectOption('5')
    assert.equal(await refusal.count(), 1)
    await pressEach(page, 'Save the item')
    await refusal.waitFor({ state: 'hidden' })
  })

  test('the server refuses terms over a colleague’s that the sender has not seen', async () => {
    const { chair } = await meetingAt(club, ada, 'pending')
    await give(chair, { type: 'item', title: 'Fee', kind: 'motion', draft: { question: 'Theirs?' } })
    const save = (seen: string) => {
      const terms = stampedTerms({ question: seen })
      return ask(chair, {
        type: 'item',
        item: 2,
        draft: { question: 'Mine?' },
        base: withBase(terms, terms).base,
      })
    }
    assert.match(await save(''), /Somebody else has changed/)
    assert.equal(await save('Theirs?'), 'done')
  })

  test('going back from a conflict about the place leaves the chairs to merge', async (t) => {
    const id = await club.schedule(ada)
    const page = await open(t, `meeting/${id}/change`)
    await tick(page, 'Chaired by', 'Rosa')
    await page.getByLabel('Place').first().fill('My hall')
    await club.ok('PUT', `/meetings/${id}`, { ...somePlan, place: 'Their hall', chairs: [ada, uma] })
    await scrollAndPress(button(page, 'Save'))
    await confirm(page, 'Back to my form')
    await scrollAndPress(button(page, 'Save'))
    assert.deepEqual(
      (await theirVersion(page)).map(([, words]) => words),
      ['Their hall'],
    )
    await confirm(page, 'Replace it')
    const stored = () => club.ok('GET', `/meetings/${id}`)
    await until('it is saved', async () => (await stored()).place === 'My hall')
    assert.deepEqual((await stored()).chairs.map(({ name }) => name).sort(), ['Ada', 'Rosa', 'Uma'])
  })

  const pdf = (name: string, start = '%PDF-') => ({
    name,
    mimeType: 'application/pdf',
    buffer: Buffer.from(`${start}1.4 ${name}`),
  })

  test('club rules that a colleague has stored are shown first, also after a look at another tab', async (t) => {
    const page = await open(t, 'settings')
    await page
      .locator('section', { hasText: 'Club rules' })
      .locator('input[type=file]')
      .first()
      .setInputFiles(pdf('mine.pdf'))
    await page.locator('input[type=date]').fill('2020-01-01')
    await club.ok('PUT', '/club-rules?name=theirs.pdf&day=2021-02-02', pdf('theirs.pdf').buffer)
    await page.evaluate(`document.dispatchEvent(new Event('visibilitychange', { bubbles: true }))`)
    await page.locator('a[href*="club-rules.pdf"]').waitFor()
    await page.locator('input[type=date]').press('Enter')
    assert.match((await theirVersion(page))[0][1], /theirs\.pdf/)
  })

  test('papers after a refused file are added', async (t) => {
    const id = await club.schedule(ada)
    const page = await open(t, `meeting/${id}/papers`)
    await page
      .locator('input[type=file]')
      .setInputFiles([pdf('one.pdf'), pdf('fake.pdf', 'text'), pdf('budget.pdf')])
    await page.getByText('fake.pdf is not a PDF file').waitFor()
    assert.deepEqual(
      (await club.ok('GET', `/meetings/${id}`)).papers.map(({ name }) => name),
      ['one.pdf', 'budget.pdf'],
    )
  })

  test('a postal count that a colleague has entered meanwhile is shown before it is replaced', async (t) => {
    const questions = [election('Chair', ['Pia', 'Quin'])]
    const { vote } = await makeElection(club, { chair: ada, questions, terms: { byPost: true } })
    await vote.timeUp()
    await vote.reaches('collecting')
    await vote.desk('slips', { add: [rosa, uma] })
    const page = await open(t, `vote/${vote.id}/post`)
    await write(page.getByLabel('Quin'), '2')
    await enterPost(vote, [], totals([2, 0]))
    // The page has read that entry.
    await page.locator('.box-ahead').waitFor()
    await scrollAndPress(button(page, 'Enter the count'))
    assert.deepEqual(await theirVersion(page), [['Chair', 'Pia: 2\nQuin: 0\nEntered: 2 of 2.']])
    await lookAt(page, 'conflict-postal')
    await confirm(page, 'Replace it')
    await until('the count is replaced', async () => (await vote.desk()).post.entry.version === 2)
  })

  test('“Members” leads from a member’s form to the list', async (t) => {
    const page = await open(t, 'members')
    await scrollAndPress(button(page, /Rosa/))
    await scrollAndPress(page.getByRole('navigation').getByRole('link', { name: 'Members' }))
    await button(page, /Uma/).waitFor()
  })

  test('a group keeps the people whom both have added', async (t) => {
    await club.ok('PUT', '/board', { members: [ada] })
    const page = await open(t, 'group/1/change')
    await tick(page, 'Who is in it?', 'Rosa')
    await club.ok('PUT', '/groups/1/seats', { seats: [{ member: uma, office: 'Welfare officer' }] })
    await pressEach(page, 'Save')
    await page.getByRole('cell', { name: 'Welfare officer' }).waitFor()
    assert.deepEqual((await club.ok('GET', '/groups'))[0].members, [ada, rosa, uma])

    await pressEach(page, 'Change: Uma')
    await write(page.getByRole('spinbutton'), '2090')
    await club.ok('PUT', '/groups/1/seats', {
      seats: [{ member: uma, office: 'Welfare officer', due: 2091 }],
    })
    await pressEach(page, 'Save')
    assert.equal((await theirVersion(page))[0][1], '2091')
  })

  test('the settings show what a colleague has saved, and newer club rules are not removed unseen', async (t) => {
    const storeRules = (day: string) =>
      club.ok('PUT', `/club-rules?name=Rules.pdf&day=${day}`, Buffer.from('%PDF-'))
    await storeRules('2010-01-01')
    const page = await open(t, 'settings')
    await write(page.getByRole('textbox').first(), 'Oar club')
    await club.ok('PUT', '/postal-address', { postalAddress: '5 Weir Lane' })
    await scrollAndPress(button(page, 'Save').first())
    await button(page, 'Saved').waitFor()
    assert.equal(await page.getByLabel('Postal address').inputValue(), '5 Weir Lane')
    await storeRules('2026-03-09')
    await pressEach(page, 'Remove')
    await confirm(page, 'Remove')
    assert.deepEqual(await theirVersion(page), [
      ['Club rules', 'Club rules of 9 March 2026 (PDF) (Rules.pdf)'],
    ])
  })

  test('a meeting’s rules keep both changes, or show the other’s', async (t) => {
    const { id, chair } = await meetingAt(club, ada, 'pending')
    const rules = () => club.ok('GET', `/meetings/${id}/rules`)
    let heard = ''
    const page = await openSignedIn(t, browser, club, `/organise#meeting/${id}/prepare`, (fresh) =>
      fresh.on('websocket', (socket) => socket.on('framereceived', ({ payload }) => (heard += payload))),
    )
    await scrollAndPress(page.locator('#step-rules'))
    const limit = page.getByRole('group', { name: 'Proxies' }).getByRole('spinbutton')
    await write(limit, '7')
    const ordinary = { ...houseRules.majorities.ordinary, need: [2, 3], atLeast: true }
    const theirs = {
      ...houseRules,
      majorities: { ordinary },
      mandates: { ...houseRules.mandates, perHolder: 4 },
    }
    await give(chair, { type: 'rules', rules: theirs })
    await until('the page has heard of them', () => heard.includes('"perHolder":4'))
    await pressEach(page, 'Use these rules')
    const [[, words], ...others] = await theirVersion(page)
    assert.match(words, /: 4$/m)
    assert.deepEqual(others, [])
    await lookAt(page, 'conflict-rules')
    await confirm(page, 'Replace it')
    await until('they are saved', async () => (await rules()).mandates.perHolder === 7)
    assert.deepEqual((await rules()).majorities, { ordinary })
  })

  test('the draft of a deleted item is shown as that, and in no other item', async (t) => {
    const { id, chair } = await meetingAt(club, ada, 'pending')
    const page = await open(t, `meeting/${id}/prepare`)
    await pressEach(page, '1 Roof')
    await write(page.getByRole('textbox', { name: 'Wording of the motion' }), 'Slates.')
    await give(chair, { type: 'removeitem', item: 1 })
    const left = page.getByRole('textbox', { name: 'Item: deleted meanwhile' })
    await assertInSight(left)
    // The organiser's routes add items without the meeting's room.
    await club.ok('POST', `/meetings/${id}/elections`, { elections: [{ title: 'Warden' }], replaces: [] })
    await page.reload()
    await button(page, '1 Warden').waitFor()
    assert.equal(await left.inputValue(), 'Slates.')
    await lookAt(page, 'conflict-deleted-item')
    await pressEach(page, '1 Warden')
    assert.equal(await page.getByRole('textbox', { name: 'Text', exact: true }).inputValue(), '')
  })

  test('a pasted letter shows the words that it would replace, and leaves the others', async (t) => {
    const { id } = await meetingAt(club, ada, 'pending')
    const path = `/meetings/${id}/invitations`
    const page = await open(t, `meeting/${id}/prepare`)
    await pressEach(page, 'Add items')
    await page
      .getByLabel('One item per line')
      .fill('Dear all,\n\nAgenda\n1. Welcome\n2. Fees\n3. Trip\n\nYours, Ann')
    const theirs = { opening: 'Dear rowers,', closing: 'Dan: park at the mill.', signature: '' }
    await club.ok('PUT', `${path}/wording`, theirs)
    await pressEach(page, 'Add 3 items')
    assert.deepEqual(await theirVersion(page), [['Greeting, and text before the agenda', 'Dear rowers,']])
    await lookAt(page, 'conflict-paste')
    await confirm(page, 'Replace it')
    await button(page, '4 Trip').waitFor()
    const { wording } = await club.ok('GET', path)
    assert.deepEqual(wording, { ...theirs, opening: 'Dear all,', signature: 'Yours, Ann' })
  })
})
