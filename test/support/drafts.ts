// An organiser's browser, for tests of what forms keep.

import assert from 'node:assert/strict'
import type { TestContext } from 'node:test'
import type { Browser, Locator, Page } from 'playwright-core'
import { houseRules } from './assembly.ts'
import type { Association } from './association.ts'
import { openPage } from './browser.ts'
import { laptop } from './in-sight.ts'
import { give } from './officers.ts'
import { until } from './until.ts'

/** What becomes of a request that has the test's words. A garbled one is refused by the real server. */
export type Line = { fault: 'garbled' | 'replyLost' | null; hits: number }

export const words = 'Mend the weir'

export async function disturbLine(page: Page, line: Line): Promise<void> {
  const isHit = (body: string | null): boolean => line.fault !== null && /Mend.the.weir/.test(body ?? '')
  await page.route(/\/api\/|minutes|vote\./, async (route) => {
    if (!isHit(route.request().postData())) return await route.continue()
    if (line.fault === 'garbled') await route.continue({ postData: '0' })
    else await route.fetch({ maxRedirects: 0 }).then(() => route.abort('aborted'))
    line.hits++
  })
  await page.routeWebSocket(/\/ws\//, (socket) => {
    const server = socket.connectToServer()
    let lost: string | null = null
    socket.onMessage((frame) => {
      if (!isHit(String(frame))) return server.send(frame)
      const command = JSON.parse(String(frame))
      if (line.fault === 'replyLost') {
        lost = command.id
        return server.send(frame)
      }
      server.send(JSON.stringify({ ...command, title: 0, text: 0, items: 0, place: 0, due: 0 }))
      line.hits++
    })
    server.onMessage((frame) => {
      if (lost === null) socket.send(frame)
      else if (frame.includes(lost)) line.hits++
    })
  })
}

export async function useSession(page: Page, club: Association, cookie: string): Promise<void> {
  const [name, value] = cookie.split('=')
  await page.context().addCookies([{ name, value, url: club.origin }])
}

export const openSignedIn = (
  t: TestContext,
  browser: Browser,
  club: Association,
  path: string,
  prepare?,
): Promise<Page> =>
  openPage(t, browser, club.plenum, path, {
    viewport: laptop,
    mayComplain: /status of 4/,
    async beforehand(page) {
      await useSession(page, club, club.cookie)
      await prepare?.(page)
    },
  })

/** Calls a meeting whose one item is the motion "Roof", and takes it up to `stage`. */
export async function meetingAt(
  club: Association,
  ada: number,
  stage: 'pending' | 'open' | 'finished',
  plan = {},
) {
  const id = await club.schedule(ada, { when: new Date().toISOString().slice(0, 16), zone: 'UTC', ...plan })
  const chair = await club.join(id, ada)
  if (!('table' in plan))
    await give(
      chair,
      { type: 'rules', rules: houseRules },
      { type: 'item', title: 'Roof', kind: 'motion', text: 'Tiles.' },
    )
  if (stage !== 'pending') await give(chair, { type: 'open' }, { type: 'goto', item: 1 })
  if (stage === 'finished') {
    await give(chair, { type: 'finish' })
    await until('the minutes are signed', async () => (await club.ok('GET', `/meetings/${id}`)).hasMinutes)
  }
  const visit = (to: string): string => `/organise/api/meetings/${id}/visit?to=${to}`
  return { id, chair, visit, own: `/meeting/${id}/${(await club.keys(id)).get(ada)}` }
}

export const roundTable = { table: { items: ['Roof'], quorum: 0 } }

/** All that the browser has stored, but for the titles of saved items. */
export const storageOf = (page: Page): Promise<string> =>
  page.evaluate('Object.entries(localStorage).filter(([key]) => !key.endsWith(":headings")).join()')

export const untilDraftEnds = (page: Page) =>
  until('the draft has ended', async () => !(await storageOf(page).catch(() => words)).includes(words))

export async function assertRestored(field: Locator): Promise<void> {
  await field.page().getByRole('status').filter({ hasText: 'what you typed last time' }).waitFor()
  assert.equal(await field.inputValue(), words)
}
