import assert from 'node:assert/strict'
import { randomBytes } from 'node:crypto'
import type { Browser } from 'playwright-core'
import { freePort } from '../../demo/port.ts'
import { ask, houseRules } from '../../test/support/assembly.ts'
import { launchChromium } from '../../test/support/browser.ts'
import { connect } from '../../test/support/database.ts'
import { smallPhone } from '../../test/support/in-sight.ts'
import { type Plenum, runPlenum } from '../../test/support/server.ts'
import { Association } from '../../test/support/association.ts'
import type { Scenario } from '../scenario.ts'
import { sized } from '../size.ts'
import { type Link, openSlowLink } from '../slow-link.ts'
import type { Stage } from '../stage.ts'

const slow: Link = { roundTripMs: sized(400, 20), kbit: sized(400, 20_000) }
/** Round trips are counted by the time that this link adds to one without delay. */
const far: Link = { roundTripMs: sized(1000, 50), kbit: Infinity }
const near: Link = { roundTripMs: 0, kbit: Infinity }

async function visit(browser: Browser, plenum: Plenum, invitation: string, through: Link) {
  const link = await openSlowLink(plenum.port, through)
  const page = await browser.newPage({ viewport: smallPhone, locale: 'en-GB' })
  try {
    await page.addInitScript(`new MutationObserver(() => {
      if (document.querySelector('.pick input')) window.shownAt ??= performance.now()
    }).observe(document, { childList: true, subtree: true })`)
    await page.goto(`http://127.0.0.1:${link.port}${invitation}`)
    const before = link.bytesDown
    await page.locator('button.main').click({ noWaitAfter: true })
    await page.getByRole('radio', { name: 'Yes' }).waitFor()
    // The page's clock starts when the form is sent.
    return { ms: await page.evaluate<number>('shownAt'), bytes: link.bytesDown - before }
  } finally {
    await page.close()
    link.close()
  }
}

export const firstBallot: Scenario = {
  name: 'first-ballot',
  about: `from the button of an invitation to a ballot, with an empty cache, at ${slow.kbit} kbit/s and ${slow.roundTripMs} ms; floor: four round trips and the bytes`,
  async play(stage) {
    const { plenum, invitation } = await openVote(stage)
    const browser = await launchChromium({ isMeasured: true })
    stage.after(() => browser.close())
    // The first visit warms up the browser and the server.
    await visit(browser, plenum, invitation, near)
    const atOnce = await visit(browser, plenum, invitation, near)
    const delayed = await visit(browser, plenum, invitation, far)
    const { ms, bytes } = await visit(browser, plenum, invitation, slow)
    return {
      figures: {
        'round trips in a row': (delayed.ms - atOnce.ms) / far.roundTripMs,
        'ms until the ballot': ms,
        'ms without any delay': atOnce.ms,
        'until the ballot, of the floor': ms / (4 * slow.roundTripMs + (bytes * 8) / slow.kbit),
        KB: bytes / 1000,
      },
      goals: [],
      lost: 0,
      repeated: 0,
    }
  },
}

/** An association of two, whose chair has put a motion. Returns the path of the other's invitation. */
async function openVote(stage: Stage): Promise<{ plenum: Plenum; invitation: string }> {
  const name = `club_${randomBytes(8).toString('hex')}`
  await stage.sql.unsafe(`create database ${name}`)
  const url = new URL(stage.database)
  url.pathname = `/${name}`
  const sql = connect(url.href, 2)
  stage.after(() => sql.end({ timeout: 1 }))
  const listen = `127.0.0.1:${await freePort()}`
  const origin = `http://${listen}`
  const { stdout } = await runPlenum(['init', '-dburl', url.href, '-origin', origin], stage.program)
  const club = new Association(
    { name, url: url.href, sql, drop: () => Promise.resolve() },
    origin,
    stdout.trim(),
  )
  // Each link has its own port, and so its own origin.
  club.plenum = await stage.plenum({ database: url.href, listen, origin: '*' })
  club.cookie = await club.signIn()
  const [chair = 0, member = 0] = await club.addMembers([{ name: 'Chair' }, { name: 'Member' }])
  const meeting = await club.schedule(chair, { when: new Date().toISOString().slice(0, 16), zone: 'UTC' })
  const [desk, first] = [await club.join(meeting, chair), await club.join(meeting, member)]
  stage.after(async () => [desk, first].forEach(({ ws }) => ws.terminate()))
  for (const command of [
    { type: 'rules', rules: houseRules },
    { type: 'open' },
    { type: 'newpoll', kind: 'motion', question: 'Adopt the agenda?', minutes: 10 },
  ])
    assert.equal(await ask(desk, command), 'done')
  return { plenum: club.plenum, invitation: `/join/${meeting}/${(await club.keys(meeting)).get(member)}` }
}
