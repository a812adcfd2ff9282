import assert from 'node:assert/strict'
import { suite, test } from 'node:test'
import type { Page } from 'playwright-core'
import { ask, enroll } from '../support/assembly.ts'
import {
  assertAccessible,
  clickAndConfirm,
  desktop,
  noChromium,
  openPage,
  phone,
  picture,
  servePages,
  visit,
} from '../support/browser.ts'
import { createMeetingFixture } from '../support/meeting-fixture.ts'
import { secretRules } from '../support/secret-vote.ts'
import { currentRuntime } from '../support/server.ts'

// An election as its participants see it: one chairs, one marks a paper on a phone and holds a second vote,
// and one uses only a keyboard.

const skip = noChromium || (currentRuntime() !== 'node' && 'the pages are the same on both runtimes')

const names = ['Ada Lovelace', 'Ben Adler', 'Cy Young', 'Dan Brown', 'Eve Curie']

/** Reviews the paper and casts it. */
async function cast(page: Page, shown: string): Promise<void> {
  await page.getByRole('button', { name: 'Review your vote …' }).click()
  const dialog = page.getByRole('dialog', { name: 'Vote like this?' })
  await dialog.getByText(shown).waitFor()
  await dialog.getByRole('button', { name: 'Vote', exact: true, disabled: false }).click()
}

const stored = (page: Page): Promise<void> =>
  page.getByText('Stored. You can change it while the vote lasts.').waitFor()

suite('an election in the browser', { skip }, async () => {
  const { sql, plenum, browser } = await servePages(() => ['-rate', '0'])

  test('members vote by each method, and a tie for the last seat is decided by lot', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 4, {
      name: 'Annual General Meeting 2026',
      allowrejoin: true,
    })
    await enroll(sql, meeting, [0, 1, 2, 3])
    const opener = await meeting.join(0, { protocols: ['plenum.v1'] })
    assert.equal(await ask(opener, { type: 'rules', rules: secretRules }), 'done')
    assert.equal(await ask(opener, { type: 'open' }), 'done')
    const letter = { type: 'mandate', principal: meeting.user(3), holder: meeting.user(1), note: '' }
    assert.equal(await ask(opener, letter), 'done')
    await opener.close()
    const chair = await visit(t, browser, plenum, meeting, 0)
    const holder = await visit(t, browser, plenum, meeting, 1, { viewport: phone, hasTouch: true })
    const keys = await visit(t, browser, plenum, meeting, 2, { colorScheme: 'dark' })

    // The desk's form sorts by last name, and warns about a secret paper with many marks.
    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByLabel('What it is', { exact: true }).selectOption('election')
    await chair.getByLabel('Question', { exact: true }).fill('Who is to be on the board?')
    await chair.getByRole('button', { name: 'Start', exact: true }).click()
    await chair.getByText('1 to 30 names are needed.').waitFor()
    await chair.getByLabel('Names, one a line').fill(names.join('\n'))
    await chair.getByLabel('Seats').fill('3')
    assert.match(
      await chair.getByLabel('Names, one a line').inputValue(),
      /^Ben Adler\nDan Brown\nEve Curie\n/,
    )
    await chair.getByLabel('Who sees the votes').selectOption('secret')
    await chair.getByText(/^A paper with many marks can be recognised/).waitFor()
    await picture(chair, 'election-desk')
    await assertAccessible(chair, 'the form of an election')
    await chair.getByLabel('Who sees the votes').selectOption('hidden')
    await chair.getByRole('button', { name: 'Start', exact: true }).click()

    // Two papers on a phone. A paper with too many marks shows an error, and cannot be cast.
    const own = holder.getByRole('group', { name: 'For yourself' })
    for (const name of names.slice(0, 4)) await own.getByRole('checkbox', { name }).check()
    await own.getByText('One name too many is marked: take a mark away.').waitFor()
    await holder.getByRole('button', { name: 'Mark the paper first' }).waitFor()
    await picture(holder, 'election-paper-phone')
    await own.getByRole('checkbox', { name: 'Dan Brown' }).uncheck()
    await own.getByText('All marks are used.').waitFor()
    const held = holder.getByRole('group', { name: `For ${meeting.name(3)}` })
    await held.getByRole('checkbox', { name: 'Blank: none of these' }).check()
    await assertAccessible(holder, 'two papers of an election')
    await cast(holder, 'Ben Adler, Ada Lovelace, and Cy Young')
    await stored(holder)

    // This part uses only the keyboard.
    await keys.keyboard.press('F8')
    await keys.locator('[type=checkbox]:focus').waitFor()
    for (const _ of [1, 2, 3]) {
      await keys.keyboard.press('Space')
      await keys.keyboard.press('Tab')
    }
    await picture(keys, 'election-paper-dark')
    await cast(keys, 'Ben Adler, Dan Brown, and Eve Curie')
    await stored(keys)
    await chair.getByRole('checkbox', { name: 'Ada Lovelace' }).check()
    await chair.getByRole('checkbox', { name: 'Dan Brown' }).check()
    await picture(chair, 'election-paper')
    await cast(chair, 'Dan Brown and Ada Lovelace')

    // Three have two votes each; the others have one, and the seats are full.
    const verdict = /^Elected: Ben Adler \(2 votes\), Dan Brown \(2 votes\),? and Ada Lovelace \(2 votes\)\./
    for (const page of [chair, holder, keys]) await page.locator('.verdict').getByText(verdict).waitFor()
    await picture(chair, 'election-result')
    await picture(holder, 'election-result-phone')

    // Yes or no for each candidate: a tie for one seat is decided by lot.
    await chair.getByLabel('What it is', { exact: true }).selectOption('election')
    await chair.getByLabel('Question', { exact: true }).fill('Who audits the accounts?')
    await chair.getByLabel('Names, one a line').fill(names.slice(0, 3).join('\n'))
    await chair.getByLabel('How a paper is marked').selectOption('each')
    await chair.getByRole('button', { name: 'Start', exact: true }).click()
    const mark = async (page: Page, name: string, answer: string): Promise<void> =>
      await page.getByRole('group', { name }).first().getByRole('radio', { name: answer }).check()
    await mark(holder, 'Ben Adler', 'Yes')
    await mark(holder, 'Cy Young', 'No')
    await holder.getByText('1 yes, 1 no, 1 without a vote.').waitFor()
    await picture(holder, 'election-each-phone')
    await assertAccessible(holder, 'a paper with a vote on each name')
    await cast(holder, 'Ben Adler (Yes) and Cy Young (No)')
    await chair.getByText('1 of 4 have voted.').waitFor()
    await mark(chair, 'Ada Lovelace', 'Yes')
    await picture(chair, 'election-each')
    await cast(chair, 'Ada Lovelace (Yes)')
    await stored(chair)
    await chair.getByRole('button', { name: 'End and count …' }).click()
    await chair.getByRole('dialog').getByRole('button', { name: 'End and count', disabled: false }).click()
    await keys
      .locator('.verdict')
      .getByText(/have equal votes for the last seat: none of them/)
      .waitFor()
    const left = chair.getByRole('region', { name: 'Seats are left' })
    await picture(chair, 'election-tied-desk')
    await left.getByRole('button', { name: 'Ada Lovelace' }).click()
    await chair.getByRole('dialog').getByRole('button', { name: 'Decide', disabled: false }).click()
    await keys.locator('.verdict').getByText('The lot decided for Ada Lovelace.').waitFor()
    await left.waitFor({ state: 'detached' })

    // All thirty names must be visible on the big screen.
    await chair.getByLabel('What it is', { exact: true }).selectOption('election')
    await chair.getByLabel('Question', { exact: true }).fill('Who are the delegates?')
    const many = Array.from({ length: 30 }, (_, n) => `Member ${n + 101} Example`)
    await chair.getByLabel('Names, one a line').fill(many.join('\n'))
    await chair.getByRole('button', { name: 'Start', exact: true }).click()
    const hall = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(0)}/hall`)
    const last = hall.getByText('Member 130 Example', { exact: true })
    await last.waitFor()
    await picture(hall, 'election-hall')
    const box = await last.boundingBox()
    assert.ok(box && box.y + box.height <= desktop.height, JSON.stringify(box))
  })
  test('members stand for election and nominate others, and the paper lists the candidates who accepted', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 3, {
      name: 'Annual General Meeting 2026',
      allowrejoin: true,
    })
    await enroll(sql, meeting, [0, 1, 2])
    const opener = await meeting.join(0, { protocols: ['plenum.v1'] })
    const item = { type: 'item', title: 'The board', kind: 'election' }
    for (const command of [{ type: 'rules', rules: secretRules }, item, { type: 'open' }])
      assert.equal(await ask(opener, command), 'done')
    await opener.close()
    const chair = await visit(t, browser, plenum, meeting, 0)
    const nominee = await visit(t, browser, plenum, meeting, 1, { viewport: phone, hasTouch: true })
    const keys = await visit(t, browser, plenum, meeting, 2, { colorScheme: 'dark' })

    // This part uses only the keyboard.
    await keys.locator('.agenda > summary').press('Enter')
    await keys.getByRole('button', { name: 'Stand for election: The board' }).press('Enter')
    await keys.getByText('You stand for election.').waitFor()
    await keys.getByText('Nominate somebody').press('Enter')
    await keys.locator('.candidates').getByLabel('Member').selectOption(meeting.name(1))
    await keys.getByRole('button', { name: 'Nominate', exact: true }).press('Enter')
    await keys.getByText(`Nominated, and not accepted yet: ${meeting.name(1)}.`).waitFor()
    await picture(keys, 'candidates-member')
    await assertAccessible(keys, 'the candidates of an item')

    const asked = nominee.getByRole('status').filter({ hasText: 'You are nominated for “The board”.' })
    await asked.waitFor()
    await picture(nominee, 'candidates-nominee-phone')
    await assertAccessible(nominee, 'a nomination')
    await asked.getByRole('button', { name: 'Accept: The board' }).press('Enter')
    await nominee.locator('.agenda > summary:focus').waitFor()

    await chair.getByRole('tab', { name: 'Chair’s desk' }).click()
    await chair.getByRole('button', { name: 'Begin “The board”' }).click()
    const desk = chair.getByRole('group', { name: 'Candidates' })
    const name = desk.getByLabel('Name of a candidate')
    await name.fill('Ada Lovelace')
    await desk.getByRole('button', { name: 'Add, has accepted' }).click()
    for (const nominated of ['Ben Adler', 'Cy Young']) {
      await name.fill(nominated)
      await name.press('Enter')
    }
    await desk.getByRole('button', { name: 'Has accepted: Cy Young' }).press('Enter')
    await desk.locator('input:focus').waitFor()
    await picture(chair, 'candidates-desk')
    await chair.getByLabel('Seats').fill('2')
    await assertAccessible(chair, 'the candidates at the desk')
    const hall = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(0)}/hall`)
    await hall.getByText('Ada Lovelace').waitFor()
    await picture(hall, 'candidates-hall')

    await clickAndConfirm(chair, 'Put it to the vote: “The board”', 'Start all the same')
    const paper = keys.getByRole('group', { name: 'Your vote' })
    await paper.getByRole('checkbox', { name: 'Ada Lovelace' }).waitFor()
    assert.deepEqual(await paper.locator('.answer-text').allTextContents(), [
      'Ada Lovelace',
      meeting.name(1),
      meeting.name(2),
      'Cy Young',
      'Blank: none of these',
    ])
  })

  test('if the rules require it, unelected candidates are shown without vote counts or ranking', async (t) => {
    const meeting = await createMeetingFixture(sql, plenum, 3, { allowrejoin: true })
    await enroll(sql, meeting, [0, 1])
    const chair = await meeting.join(0, { protocols: ['plenum.v1'] })
    const other = await meeting.join(1, { protocols: ['plenum.v1'] })
    const page = await visit(t, browser, plenum, meeting, 2)
    const hall = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(0)}/hall`)
    const question = 'The board?'
    const election = { method: 'approval', seats: 2 }
    for (const command of [
      {
        type: 'rules',
        rules: { ...secretRules, elections: { method: 'approval', order: 'name', showAll: false } },
      },
      { type: 'open' },
      { type: 'newpoll', kind: 'election', question, answers: names.slice(0, 4), minutes: 5, election },
      { type: 'vote', question, vote: [0, 1, 1, 1] },
    ])
      assert.equal(await ask(chair, command), 'done')
    assert.equal(await ask(other, { type: 'vote', question, vote: [0, 0, 1, 1] }), 'done')
    for (const one of [page, hall])
      await one
        .locator('.verdict')
        .getByText(/^Elected: Cy Young \(2 votes\)/)
        .waitFor()
    assert.deepEqual((await page.locator('.result li').allTextContents()).slice(2), [
      'Ada Lovelace votes not shown',
      'Ben Adler votes not shown',
    ])
    // The total of all marks would reveal the omitted counts.
    await hall
      .locator('.figure')
      .getByText(/^2\s*have voted/i)
      .waitFor()
    await hall
      .locator('.quorum')
      .getByText(/^2 of 2 here or represented/)
      .waitFor()
  })
})
