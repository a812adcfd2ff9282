import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import type { Locator, Page } from 'playwright-core'
import { ask, enroll } from './assembly.ts'
import { openPage, picture, type servePages, type Visit } from './browser.ts'
import { assertInSight, laptop, settled, smallPhone } from './in-sight.ts'
import type { Member } from './meeting-client.ts'
import { createMeetingFixture, type MeetingFixture } from './meeting-fixture.ts'
import { checkerOf, draw, secretMotion, secretPollOf, secretRules } from './secret-vote.ts'

// An assembly as its members see it. The chair has no page: their commands go through a socket.

export const v1 = { protocols: ['plenum.v1'] }

export type Staged = {
  meeting: MeetingFixture
  chair: Member
  /** Gives the chair's commands, each of which must be taken. */
  chairs: (...commands: object[]) => Promise<void>
  /** Opens a member's page on a small phone, without the random delays of secret ballots. */
  enter: (index: number, options?: Visit) => Promise<Page>
  /** Draws this answer as the lot of the last result. */
  drawLot: (answer: number) => Promise<void>
  /** The command by which the chair records a proxy. */
  proxy: (principal: number, holder: number) => object
}

const names = [
  'Marit Holm',
  'Zoë van den Berg',
  'José Núñez',
  'Siobhán O’Brien',
  'Ivan Petrov',
  'François Lefèvre',
  'Åsa Lindström',
]

/** An assembly that is not open yet, with all its members on the voting list. */
export async function stageAssembly(
  t: TestContext,
  { sql, plenum, browser }: Awaited<ReturnType<typeof servePages>>,
  size: number,
  rules: object = {},
): Promise<Staged> {
  const meeting = await createMeetingFixture(sql, plenum, size, {
    name: 'Rowing Club, Annual General Meeting',
  })
  for (const [index, member] of meeting.members.entries()) {
    member.name = names[index] ?? member.name
    await sql`update membership_member set fullname = ${member.name} where user_id = ${member.id}`
  }
  await enroll(sql, meeting, [...meeting.members.keys()])
  const chair = await meeting.join(0, v1)
  const chairs = async (...commands: object[]): Promise<void> => {
    for (const command of commands) assert.equal(await ask(chair, command), 'done', JSON.stringify(command))
  }
  await chairs({ type: 'rules', rules: { ...secretRules, ...rules } })
  return {
    meeting,
    chair,
    chairs,
    proxy: (principal, holder) => ({
      type: 'mandate',
      principal: meeting.user(principal),
      holder: meeting.user(holder),
    }),
    async drawLot(answer) {
      const ended = chair.frames.findLast((frame) => frame.type === 'pollend')
      await chairs({ type: 'tiebreak', poll: ended?.data.id, answer, by: 'lot' })
    },
    async enter(index, { beforehand, ...options } = {}) {
      const page = await openPage(t, browser, plenum, `/meeting/${meeting.id}/${meeting.key(index)}`, {
        viewport: smallPhone,
        ...options,
        async beforehand(page) {
          await page.addInitScript('Math.random = () => 0')
          await beforehand?.(page)
        },
      })
      await page.locator('.member, .gone').waitFor()
      return page
    },
  }
}

/**
 * Puts a secret motion to an open assembly of five, in which only member 1 has a page. Returns the function that draws
 * the others' papers, which opens the ballot box.
 */
export async function putSecretMotion({ meeting, chair, chairs }: Staged): Promise<() => Promise<void>> {
  const others = await Promise.all([2, 3, 4].map((index) => meeting.join(index, v1)))
  await chairs(secretMotion)
  return async () => {
    const checker = await checkerOf(meeting.id, await secretPollOf(chair))
    await draw(chair, checker, meeting.user(0))
    for (const [n, other] of others.entries()) await draw(other, checker, meeting.user(n + 2))
  }
}

export const tab = (page: Page, name: string): Locator => page.getByRole('tab', { name })

/** A text of the step, and not its echo in the talk or for screen readers. */
export const said = (page: Page, text: string | RegExp): Locator =>
  page.locator('.stage').getByText(text).filter({ visible: true }).first()

/** Fails unless all of these are in sight at once, on a laptop and on a small phone. */
export async function assertFits(page: Page, name: string, ...controls: Locator[]): Promise<void> {
  for (const [size, viewport] of Object.entries({ laptop, phone: smallPhone })) {
    await page.setViewportSize(viewport)
    await settled(page.locator('html'))
    for (const control of controls) await control.waitFor()
    await picture(page, `member-${name}-${size}`)
    await assertInSight(...controls)
  }
}

/** Fails if the page scrolls sideways on the narrowest phone, or at a laptop's 200 % zoom. */
export async function assertNarrow(page: Page, name: string): Promise<void> {
  for (const viewport of [
    { width: 640, height: 360 },
    { width: 320, height: 480 },
  ]) {
    await page.setViewportSize(viewport)
    await picture(page, `member-${name}-${viewport.width}`)
    assert.ok(
      await page.evaluate('document.scrollingElement.scrollWidth <= innerWidth'),
      `${name} at ${viewport.width}`,
    )
  }
  await page.setViewportSize(smallPhone)
}
