import assert from 'node:assert/strict'
import type { Browser, BrowserContext } from 'playwright-core'
import { ask } from '../../test/support/assembly.ts'
import type { Association } from '../../test/support/association.ts'
import { launchChromium } from '../../test/support/browser.ts'
import { smallPhone } from '../../test/support/in-sight.ts'
import { makeLongVote } from '../../test/support/long-vote.ts'
import { secretRules } from '../../test/support/secret-vote.ts'
import { median } from '../process.ts'
import type { Scenario } from '../scenario.ts'
import { isTiny, sized } from '../size.ts'
import { type Link, openSlowLink, type SlowLink } from '../slow-link.ts'
import type { Stage } from '../stage.ts'
import { openClub } from './long-vote.ts'

const poorLine: Link = { roundTripMs: sized(400, 5), kbit: sized(400, 50_000) }

type Wait = { seconds: number; requests: number; kB: number }

/** The link of a member who has not opened it yet. With `hasButton` it leads to the invitation, whose button leads on. */
type Way = { nextLink: () => string; hasButton?: true }

/**
 * The page's own clock says when the ballot shows. It starts when the link is opened, or when the button is pressed. A secret
 * ballot counts once its paper is signed, since the box opens only when most have theirs.
 */
const watchBallot = `new MutationObserver(() => {
  const hasPaper = document.querySelector('#page')?.textContent.includes('Your ballot paper is ready')
  if (hasPaper || document.querySelector('input[type=radio]')) document.body.dataset.shownAt ??= performance.now()
}).observe(document, { childList: true, characterData: true, subtree: true })`

async function waitForBallot(phone: BrowserContext, line: SlowLink, path: string, way: Way): Promise<Wait> {
  const page = await phone.newPage()
  let before = { ...line }
  await page.goto(`http://127.0.0.1:${line.port}${path}`, { waitUntil: 'commit' })
  if (way.hasButton) {
    await page.waitForLoadState()
    before = { ...line }
    await page.locator('button.main').click({ noWaitAfter: true })
  }
  const shownAt = await page.locator('body[data-shown-at]').getAttribute('data-shown-at', { timeout: 30_000 })
  const [requests, bytes] = [line.requests - before.requests, line.bytesDown - before.bytesDown]
  const seconds = Number(shownAt) / 1000
  // What the page loads after its ballot belongs into the warm cache.
  await page.waitForLoadState('networkidle')
  await page.close()
  line.cut()
  return { seconds, requests, kB: bytes / 1000 }
}

async function dropShortCookies(phone: BrowserContext): Promise<void> {
  const inAnHour = Date.now() / 1000 + 3600
  for (const { name, expires } of await phone.cookies())
    if (expires < inAnHour) await phone.clearCookies({ name })
}

/** A new phone opens a link, and an hour later the same link again. */
async function visitTwice(browser: Browser, { plenum }: Association, way: Way, link: Link): Promise<Wait[]> {
  const line = await openSlowLink(plenum.port, link)
  const phone = await browser.newContext({ viewport: smallPhone, locale: 'en-GB' })
  try {
    await phone.addInitScript(watchBallot)
    // A page waits a random time before it asks for a secret ballot's paper.
    await phone.addInitScript('Math.random = () => 0')
    const path = way.nextLink()
    const first = await waitForBallot(phone, line, path, way)
    await dropShortCookies(phone)
    return [first, await waitForBallot(phone, line, path, way)]
  } finally {
    await phone.close()
    line.close()
  }
}

async function openVotes(stage: Stage, club: Association, visits: number): Promise<Record<string, Way>> {
  const names = Array.from({ length: 2 * visits + 1 }, (_, n) => ({ name: `Member ${n}` }))
  const [chair = 0, ...members] = await club.addMembers(names)
  async function linksOf(area: string, meeting: number, whose: number[]): Promise<() => string> {
    const keys = await club.keys(meeting)
    return () => `/${area}/${meeting}/${keys.get(whose.pop() ?? 0)}`
  }
  async function putMotion(mode: string): Promise<number> {
    const meeting = await club.schedule(chair, { when: new Date().toISOString().slice(0, 16), zone: 'UTC' })
    const desk = await club.join(meeting, chair)
    const present = await Promise.all(members.map((member) => club.join(meeting, member)))
    stage.after(async () => [desk, ...present].forEach(({ ws }) => ws.terminate()))
    for (const command of [
      { type: 'rules', rules: secretRules },
      { type: 'open' },
      { type: 'newpoll', kind: 'motion', mode, question: 'Adopt the agenda?', minutes: 30 },
    ])
      assert.equal(await ask(desk, command), 'done')
    return meeting
  }
  const [open, secret] = [await putMotion('named'), await putMotion('secret')]
  const written = await makeLongVote(club, { chair })
  return {
    'open vote': { nextLink: await linksOf('meeting', open, members.slice(visits)) },
    'open vote, from the invitation’s button': {
      nextLink: await linksOf('join', open, members.slice(0, visits)),
      hasButton: true,
    },
    'secret vote': { nextLink: await linksOf('meeting', secret, [...members]) },
    'written vote': { nextLink: await linksOf('join', written.id, [...members]) },
  }
}

export const hall: Scenario = {
  name: 'hall',
  about: `from a member’s link to their ballot, in Chromium, at ${poorLine.kbit} kbit/s and ${poorLine.roundTripMs} ms`,
  async play(stage) {
    // Each line has its own port, and so its own origin.
    const club = await openClub(stage, { origin: '*' })
    const ways = await openVotes(stage, club, stage.rounds + 1)
    const browser = await launchChromium({ isMeasured: true })
    stage.after(() => browser.close())
    const figures: Record<string, number> = {}
    for (const [name, way] of Object.entries(ways)) {
      // This warms up the browser and the server.
      if (!isTiny) await visitTwice(browser, club, way, { roundTripMs: 0, kbit: Infinity })
      const played: Wait[][] = []
      while (played.length < stage.rounds) {
        await stage.passTurn()
        played.push(await visitTwice(browser, club, way, poorLine))
      }
      for (const [at, cache] of ['empty', 'warm'].entries())
        for (const unit of ['seconds', 'requests', 'kB'] as const)
          figures[`${name}, ${cache} cache, ${unit}`] = median(
            played.map((waits) => waits[at]?.[unit] ?? NaN),
          )
    }
    return { figures, goals: [], lost: 0, repeated: 0 }
  },
}
