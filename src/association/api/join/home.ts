import type { Context } from 'hono'
import type { ISql } from 'postgres'
import { privateHeaders } from '../../../edge/html/document.ts'
import { refuseRequest } from '../../../edge/http/notice.ts'
import { minutesPage } from '../minutes-page.ts'
import { giveMinutesPass } from '../../../secretariat/decisions.ts'
import { activityTextsIn } from '../../../secretariat/activity/field-words.ts'
import { showActivity } from '../../activity/words.ts'
import { maxSearch } from '../../data.ts'
import { keysOf, readDecisions } from '../../decisions.ts'
import { noteAddress } from '../../invitations/links.ts'
import { readHolders } from '../../invitations/list.ts'
import { type PostTexts, postTextsIn, readNotice } from '../../invitations/notice.ts'
import { type Entry, listOwner, readEntries } from '../../invitations/own-links.ts'
import { memberData, memberDataHeaders } from '../../members/member-data.ts'
import { readOwnItems } from '../../open-items.ts'
import { lockRoll } from '../../roll.ts'
import { readSettings } from '../../settings.ts'
import type { ApiDeps } from '../api.ts'
import { type Absence, readAbsence } from './absence.ts'
import { type Card, homePage, homePageSize } from './home-page.ts'
import { showPage } from './join-pages.ts'
import { enter, lostAddress, readField, textsFor } from './join-steps.ts'
import { answerPage, endedListPage } from './own-pages.ts'
import { isMotion, readMotions, storeApology } from '../../../meeting/api.ts'
import { noteFetched, replaceEarlierLink } from '../../sign-in/bindings.ts'
import { endHomePass, readOwnSignIns } from '../../sign-in/members.ts'
import { noteSignedOut } from '../sign-in-cookies.ts'
import { noticePage, ownSignIns, withSignIn } from './sign-in-pages.ts'

/** What is no number becomes 0: no meeting, or the start of the list. */
const numberOf = (text = ''): number => (/^\d{1,9}$/.test(text) ? Number(text) : 0)

/** The key to a meeting that is on this home, or else a pass to its shared minutes. Null if the member may have neither. */
async function keyFor(tx: ISql, secret: string, meeting: number, isPast: boolean): Promise<string | null> {
  // A change of the address either is seen here, or sees where the link goes.
  await lockRoll(tx)
  const owner = await listOwner(tx, secret)
  if (!owner || (isPast && !owner.isMember)) return null
  if (owner.address === null) await replaceEarlierLink(tx, meeting, owner.id)
  const [own] = isPast
    ? await tx<Pick<Entry, 'key' | 'keyId'>[]>`
        select k.id "keyId", k.key from ${keysOf(tx, owner.id)} k join membership_meeting m on m.id = k.meeting_id
        where m.id = ${meeting} and m.state > 1`
    : (await readEntries(tx, owner.id)).filter((one) => one.meeting === meeting)
  if (!own) return isPast ? await giveMinutesPass(tx, meeting) : null
  await (owner.address === null ? noteFetched(tx, own.keyId) : noteAddress(tx, [own.keyId], owner.address))
  return own.key
}

/** The member's apologies, proxy and motions, in the words of the mails about them. */
async function readOwnMatters(
  sql: ISql,
  meeting: number,
  member: number,
  p: PostTexts,
): Promise<Absence & { own: string[] }> {
  const absence = await readAbsence(sql, meeting, member, p)
  const motions = (await readMotions(sql, meeting)).filter(({ by }) => by === member)
  const own = [
    ...(absence.hasApologised ? [p('apology.sent')] : []),
    ...(absence.proxy ? [absence.proxy] : []),
    ...motions.map((motion) =>
      p(isMotion(motion) ? 'memo.ownMotion.subject' : 'memo.ownSuggestion.subject', motion),
    ),
  ]
  return { ...absence, own }
}

async function readCards(sql: ISql, member: number, p: PostTexts): Promise<Card[]> {
  const cards: Card[] = []
  for (const entry of await readEntries(sql, member)) {
    const [holder] = entry.until || entry.hasBegun ? [] : await readHolders(sql, entry.meeting, { member })
    cards.push(
      holder
        ? {
            ...entry,
            before: {
              holder,
              notice: await readNotice(sql, entry.meeting),
              ...(await readOwnMatters(sql, entry.meeting, member, p)),
            },
          }
        : entry,
    )
  }
  return cards
}

/** Shows the home that `secret` opens, or leads on from one of its buttons and links. */
export async function serveHome(c: Context, deps: ApiDeps, secret: string): Promise<Response> {
  const { sql, transaction, authThrottle, callerOf, config } = deps
  const [owner, settings] = [await listOwner(sql, secret), await readSettings(sql)]
  const t = textsFor(c, settings.language)
  if (c.req.method === 'POST' && c.req.query('to') === 'out') {
    if (owner) await transaction((tx) => endHomePass(tx, secret))
    noteSignedOut(c, config)
    return showPage(c, t, 200, withSignIn(noticePage('signedOut', t), config, t))
  }
  if (!owner)
    return (await authThrottle.refused(callerOf(c).address))
      ? showPage(c, t, 404, endedListPage(config, await lostAddress(sql, './'), t))
      : refuseRequest(c, 429, 'too many wrong links')
  if (c.req.query('data') !== undefined)
    return c.body(await memberData(sql, owner.id), 200, memberDataHeaders)
  const minutes = c.req.query('minutes')
  if (minutes !== undefined) {
    const key = await transaction((tx) => keyFor(tx, secret, numberOf(minutes), true))
    return key === null
      ? showPage(c, t, 404, answerPage('noMinutes', postTextsIn(t.language)))
      : c.body(null, 303, { ...privateHeaders, location: `./meeting/${minutes}/${key}/${minutesPage(c)}` })
  }
  if (c.req.method === 'POST') {
    const meeting = numberOf(await readField(c, 'meeting'))
    const key = await transaction((tx) => keyFor(tx, secret, meeting, false))
    const to = c.req.query('to')
    if (key !== null && (to === 'apologise' || to === 'attend'))
      await transaction((tx) => storeApology(tx, meeting, { member: owner.id, isSent: to === 'apologise' }))
    else if (key !== null) return await enter(c, deps, './', meeting, key)
  }
  const asked = { search: c.req.query('search')?.trim() ?? '', from: numberOf(c.req.query('from')) }
  const isRefused = asked.search.length > maxSearch
  const found =
    isRefused || !owner.isMember
      ? { decisions: [], hasMore: false }
      : await readDecisions(sql, { ...asked, language: t.language, limit: homePageSize, member: owner.id })
  const past = owner.isMember ? { ...asked, ...found, isRefused } : null
  const home = {
    association: settings.name,
    name: owner.name,
    secret,
    cards: await readCards(sql, owner.id, postTextsIn(t.language)),
    openItems: owner.isMember ? await readOwnItems(sql, owner.id) : [],
    past,
    signIns: ownSignIns(
      { ...(await readOwnSignIns(sql, owner.id)), secret, isSignedIn: owner.address === null },
      config,
      t,
    ),
    zone: settings.zone ?? 'UTC',
    activity: (await showActivity(sql, { member: owner.id }, homePageSize, activityTextsIn(t.language)))
      .entries,
  }
  return showPage(c, t, isRefused ? 400 : 200, homePage(home, t))
}
