// An assembly whose members are on phones that can sleep. Its chair is at the desk, and usually has no vote.

import type { TestContext } from 'node:test'
import type { Browser, Locator, Page } from 'playwright-core'
import { enroll } from './assembly.ts'
import { visit } from './browser.ts'
import { askAll, goOn, v1 } from './desk-page.ts'
import { button, laptop, press } from './in-sight.ts'
import { scrollAndPress } from './preparing.ts'
import { createMeetingFixture } from './meeting-fixture.ts'
import { said } from './member-page.ts'
import { NodesFixture, openNodes } from './nodes.ts'
import { openPhone, type Phone } from './phone.ts'
import { secretRules } from './secret-vote.ts'
import { openServerFixture } from './server-fixture.ts'
import { until } from './until.ts'

type Plan = {
  phones: number
  /** The first phone's member holds this many proxies. */
  proxies?: number
  /** So many more members have lost their connection before the first vote. They have no phone here. */
  sleepers?: number
  /** How those are checked in, if they are. */
  sleepersWay?: string
  chairVotes?: boolean
  /** The place and the call. */
  details?: object
  nodes?: number
  rules?: object
  isPending?: boolean
  /** The prepared terms of each motion. */
  motions: object[]
}

async function openHouse(t: TestContext, nodes: number): Promise<NodesFixture> {
  const options = { grace: 1, origin: '*' }
  if (nodes > 1) return await openNodes(t, Array(nodes).fill('node'), options)
  const house = new NodesFixture(await openServerFixture(t, options))
  house.nodes.push(await house.fixture.start())
  return house
}

export async function openSleepyHall(t: TestContext, browser: Browser, plan: Plan) {
  const { proxies = 0, sleepers = 0, nodes = 1, rules = {}, motions } = plan
  const house = await openHouse(t, nodes)
  const { sql } = house.fixture.db
  const meeting = await createMeetingFixture(sql, house, 1 + plan.phones + proxies + sleepers, {
    allowrejoin: true,
  })
  const voters = [...meeting.members.keys()].slice(1)
  await enroll(sql, meeting, plan.chairVotes ? [0, ...voters] : voters)
  const mandates = { ...secretRules.mandates, perHolder: null }
  const majorities = { ordinary: { ...secretRules.majorities.ordinary, tie: 'fails' } }
  await askAll(
    await meeting.join(0, v1),
    { type: 'rules', rules: { ...secretRules, mandates, majorities, ...rules } },
    ...(plan.details ? [{ type: 'details', ...plan.details }] : []),
    ...motions.map((terms, n) => ({
      type: 'item',
      kind: 'motion',
      title: `Motion ${n + 1}`,
      draft: { question: '', kind: 'motion', ...terms },
    })),
    ...(plan.isPending ? [] : [{ type: 'open' }]),
    { type: 'appoint', user: meeting.user(0), role: 'teller', appointed: true },
    ...voters
      .slice(plan.phones, plan.phones + proxies)
      .map((one) => ({ type: 'mandate', principal: meeting.user(one), holder: meeting.user(1) })),
    ...(plan.sleepersWay ? voters.slice(plan.phones + proxies) : []).map((one) => ({
      type: 'checkin',
      user: meeting.user(one),
      way: plan.sleepersWay,
    })),
  )
  for (const one of voters.slice(plan.phones + proxies)) await (await meeting.join(one, v1)).reset()
  const desk = await visit(t, browser, house.nodes.at(-1), meeting, 0, {
    viewport: laptop,
    mayComplain: /Failed to load resource/,
  })
  const ports = house.nodes.map(({ port }) => port)
  const phones: Phone[] = []
  for (const one of voters.slice(0, plan.phones))
    phones.push(await openPhone(t, browser, ports, `/meeting/${meeting.id}/${meeting.key(one)}`))

  /** The newest question, as it is stored. */
  const stored = async () =>
    (
      await sql`
        select id, number, ending, outcome -> 'tally' tally, urn_opened_at is not null "isBoxOpen",
          (select count(*)::int from plenum.urn where poll_id = o.id) "inBox"
        from plenum.poll o where meeting_id = ${meeting.id} order by id desc limit 1`
    )[0]
  return {
    house,
    sql,
    meeting,
    desk,
    phones,
    stored,
    nameOf: (phone: Phone): string => meeting.name(phones.indexOf(phone) + 1),
    review: (motion: number) => goOn(desk, `Next: Motion ${motion}`, 'Put to the vote'),
    /** Checks members in at the desk's own door. */
    async checkIn(...some: Phone[]): Promise<void> {
      await press(button(desk, 'More'))
      await press(button(desk, 'Check-in at the door'))
      for (const phone of some) {
        const member = phones.indexOf(phone) + 1
        await scrollAndPress(
          button(desk.getByRole('group', { name: meeting.name(member), exact: true }), 'With a phone'),
        )
        const checkedIn = () => sql`
          select from plenum.check_in
          where meeting_id = ${meeting.id} and member_id = ${meeting.user(member)} and way = 'device' and went is null`
        await until('the check-in', async () => (await checkedIn()).count > 0)
      }
      await press(desk.locator('.desk-buttons button'))
    },
    /** Waits until the server has given up all phones that sleep. */
    givenUp: () =>
      until(
        'the sleepers have departed',
        async () => {
          const present =
            await sql`select from plenum.attendance where meeting_id = ${meeting.id} and left_at is null`
          return present.length === 1 + phones.filter(({ state }) => state === 'awake').length
        },
        120_000,
      ),
    result: async () => {
      await until('the count', async () => (await stored()).ending !== null, 60_000)
      const { ending, tally } = await stored()
      return { ending, tally }
    },
  }
}

/** The tick for one person in the dialog that goes on without them. */
export const hasGone = (desk: Page, name: string): Locator =>
  desk.getByRole('dialog').getByRole('checkbox', { name: new RegExp(`^Has gone ?: ${name}$`) })

export const castButton = ({ page }: Pick<Phone, 'page'>, answer: string) =>
  button(page, new RegExp(`^(Vote|Cast \\d+ votes:) .?${answer}`))

/** Casts all of a phone's votes alike, and waits until the ballot has left its screen. */
export async function castOn(phone: Pick<Phone, 'page'>, answer: string): Promise<void> {
  const choice = phone.page.getByRole('radio', { name: answer, exact: true })
  await press(choice)
  await press(castButton(phone, answer))
  await choice.waitFor({ state: 'detached' })
}

export const hasPapers = ({ page }: Phone): Promise<void> =>
  said(page, /ballot papers? (is|are) ready/).waitFor()
