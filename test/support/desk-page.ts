import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import type { Browser, Locator, Page } from 'playwright-core'
import type { Sql } from 'postgres'
import { ask, enroll } from './assembly.ts'
import { type Visit, visit } from './browser.ts'
import { button, laptop, press } from './in-sight.ts'
import type { Member } from './meeting-client.ts'
import { createMeetingFixture } from './meeting-fixture.ts'
import type { Plenum } from './server.ts'

export const v1 = { protocols: ['plenum.v1'] }

/** The desk's main button, once it says this and can be pressed. */
export const mainButton = (page: Page, name: string | RegExp): Locator =>
  button(page.locator('.desk-buttons'), name).and(page.locator('.desk-buttons > .main'))

/** Answers "Which majority does it need?". Without a name it is the first, which is the ordinary one. */
export async function chooseMajority(within: Page | Locator, name: string | RegExp = ''): Promise<void> {
  const option = within.locator('.majority-question > label').filter({ hasText: name }).first()
  await option.evaluate((label) => label.scrollIntoView({ block: 'center' }))
  await press(option)
}

/** Unfolds the terms that a motion's review has as a sentence. */
export async function changeTerms(page: Page): Promise<void> {
  const change = page.locator('.terms-sentence > button')
  await change.evaluate((link) => link.scrollIntoView({ block: 'center' }))
  await press(change)
}

/**
 * Presses the main button for each of these in turn. Fails if one is out of sight. Where the desk asks for a majority and
 * has no answer yet, it chooses the prepared one, or else the ordinary one.
 */
export async function goOn(page: Page, ...names: (string | RegExp)[]): Promise<void> {
  const unanswered = page.locator('.majority-question:visible:not(:has(:checked))')
  for (const name of names) {
    await mainButton(page, name).or(unanswered).first().waitFor()
    if ((await unanswered.count()) > 0)
      await chooseMajority(page, (await unanswered.locator('.tag').allTextContents())[0])
    await press(mainButton(page, name))
  }
}

export async function confirm(page: Page, yes: string): Promise<void> {
  await press(button(page.getByRole('dialog'), yes))
}

export async function askAll(member: Member, ...commands: object[]): Promise<void> {
  for (const command of commands) assert.equal(await ask(member, command), 'done', JSON.stringify(command))
}

/** The next poll whose question matches, as a member was sent it. */
export const pollOf = async (member: Member, question: RegExp): Promise<Record<string, unknown>> => ({
  ...(await member.next('poll', ({ data }) => data !== null && question.test(data.question), 30_000)).data,
})

/** Waits for a question, and lets each member cast the vote at their place in `votes`. */
export async function castAll(members: Member[], question: RegExp, votes: unknown[]): Promise<void> {
  for (const [n, vote] of votes.entries()) {
    const member = members[n] ?? assert.fail()
    const poll = await pollOf(member, question)
    await askAll(member, { type: 'vote', question: poll['question'], poll: poll['id'], vote })
  }
}

type Served = { sql: Sql; plenum: Plenum; browser: Browser }

/** An assembly of eight, after these commands. Its chair is at the desk, and five members are there without a page. */
export async function atDesk(
  t: TestContext,
  { sql, plenum, browser }: Served,
  commands: object[],
  options: Visit = {},
) {
  const meeting = await createMeetingFixture(sql, plenum, 8, { allowrejoin: true })
  await enroll(sql, meeting, [0, 1, 2, 3, 4, 5, 6, 7])
  const opener = await meeting.join(0, v1)
  const members = await Promise.all([1, 2, 3, 4, 5].map((index) => meeting.join(index, v1)))
  await askAll(opener, ...commands)
  const chair = await visit(t, browser, plenum, meeting, 0, {
    viewport: laptop,
    // Secret ballots go without their random delay.
    beforehand: async (page) => {
      await page.addInitScript('Math.random = () => 0')
    },
    ...options,
  })
  await chair.locator('.desk-page').waitFor()
  return { meeting, members, member: members[0] ?? assert.fail(), chair }
}

/** The desk's list of missing votes, once it has just these rows. */
export const missingList = (within: Page | Locator, ...rows: string[]): Locator =>
  within
    .locator('.desk-missing > ul')
    .filter({ hasText: new RegExp(`^${rows.map((row) => `${row}(Votes by hand)?`).join('')}$`) })
