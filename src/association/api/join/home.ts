import type { Context } from 'hono'
import type { ISql } from 'postgres'
import { keyBehind } from '../../../edge/handles/key-cookie.ts'
import { privateHeaders } from '../../../edge/html/document.ts'
import { minutesPage } from '../minutes-page.ts'
import { giveMinutesPass } from '../../../secretariat/decisions.ts'
import { activityTextsIn } from '../../../secretariat/activity/field-words.ts'
import { showActivity } from '../../activity/words.ts'
import { maxSearch } from '../../data.ts'
import { keysOf, readDecisions } from '../../decisions.ts'
import { noteAddress } from '../../invitations/links.ts'
import { readHolders } from '../../invitations/list.ts'
import { type PostTexts, postTextsIn, readNotice } from '../../invitations/notice.ts'
import { type Entry, type ListOwner, listOwner, readEntries } from '../../invitations/own-links.ts'
import { memberData, memberDataHeaders } from '../../members/member-data.ts'
import { readOwnItems } from '../../open-items.ts'
import { lockRoll } from '../../roll.ts'
import { readSettings } from '../../settings.ts'
import type { ApiDeps } from '../api.ts'
import { clubRulesAnswer } from '../club-rules.ts'
import { clubMarkup } from './club.ts'
import { type Absence, heldLines, readAbsence } from '../../invitations/absence.ts'
import { type Card, homePage, homePageSize } from './home-page.ts'
import { showPage } from './join-pages.ts'
import { enter, readField, textsFor } from './join-steps.ts'
import { answerPage } from './own-pages.ts'
import { isMotion, readMotions, storeApology } from '../../../meeting/api.ts'
import { noteFetched, replaceEarlierLink } from '../../sign-in/bindings.ts'
import { readOwnSignIns } from '../../sign-in/members.ts'
import { readPlaces, takePlace } from './places.ts'
import { serveDisconnection, serveEndedHome, serveForgetting, serveSignOut } from './leaving.ts'
import { asVisitBySignIn } from './to-ballot.ts'
import { noticePage, ownSignIns } from './sign-in-pages.ts'
import { readZone } from '../../../secretariat/zone.ts'

/** What is no number becomes 0: no meeting, or the start of the list. */
const numberOf = (text = ''): number => (/^\d{1,9}$/.test(text) ? Number(text) : 0)

type OwnKey = Pick<Entry, 'key' | 'keyId' | 'member'>

const isSignedIn = ({ address }: ListOwner): boolean => address === null

const readOwnEntries = (sql: ISql, owner: ListOwner): Promise<Entry[]> =>
  isSignedIn(owner) ? readPlaces(sql, owner.id) : readEntries(sql, owner.id)

/** A change of the address or the account either is seen here, or sees where a link goes. */
async function lockOwner(tx: ISql, secret: string): Promise<ListOwner | null> {
  await lockRoll(tx)
  return await listOwner(tx, secret)
}

const noteHandedTo = (tx: ISql, { address }: ListOwner, { keyId }: OwnKey): Promise<void> =>
  address === null ? noteFetched(tx, keyId) : noteAddress(tx, [keyId], address)

/** The key to a meeting that is on this home, or null. */
async function fetchKey(tx: ISql, secret: string, meeting: number): Promise<OwnKey | 'secondVote' | null> {
  const owner = await lockOwner(tx, secret)
  if (!owner) return null
  const isAsked = (entry: Entry): boolean => entry.meeting === meeting
  let own = (await readOwnEntries(tx, owner)).find(isAsked)
  if (own && isSignedIn(owner)) {
    if (!(await takePlace(tx, own))) return 'secondVote'
    await replaceEarlierLink(tx, meeting, own.member)
    own = (await readEntries(tx, own.member)).find(isAsked)
  }
  if (own) await noteHandedTo(tx, owner, own)
  return own ?? null
}

/** The key to a meeting that is over, or else a pass to its shared minutes. Null if the member may have neither. */
async function fetchPastKey(tx: ISql, secret: string, meeting: number): Promise<string | null> {
  const owner = await lockOwner(tx, secret)
  if (!owner?.isMember) return null
  const [own] = await tx<OwnKey[]>`
    select k.id "keyId", k.key, k.member_id member from ${keysOf(tx, owner.id)} k join membership_meeting m on m.id = k.meeting_id
    where m.id = ${meeting} and m.state > 1`
  if (!own) return await giveMinutesPass(tx, meeting)
  await noteHandedTo(tx, owner, own)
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
    ...heldLines(absence, p),
    ...motions.map((motion) =>
      p(isMotion(motion) ? 'memo.ownMotion.subject' : 'memo.ownSuggestion.subject', motion),
    ),
  ]
  return { ...absence, own }
}

async function readCards(sql: ISql, owner: ListOwner, p: PostTexts): Promise<Card[]> {
  const cards: Card[] = []
  for (const entry of await readOwnEntries(sql, owner)) {
    const { member } = entry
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

/** Shows a member's home, or leads on from one of its buttons and links. `shown` is its secret, or the handle of that. */
export async function serveHome(c: Context, deps: ApiDeps, shown: string): Promise<Response> {
  const { sql, transaction, config } = deps
  const secret = keyBehind(c, shown)
  const [owner, settings] = [await listOwner(sql, secret), await readSettings(sql)]
  const t = textsFor(c, settings.language)
  const action = c.req.method === 'POST' ? c.req.query('to') : undefined
  if (action === 'out') return await serveSignOut(c, deps, secret, t)
  if (!owner) return await serveEndedHome(c, deps, secret, t)
  if (action === 'forget') return await serveForgetting(c, deps, shown, owner.id)
  if (action === 'disconnect') return await serveDisconnection(c, deps, owner.id, t)
  if (c.req.query('data') !== undefined)
    return c.body(await memberData(sql, owner.id), 200, memberDataHeaders)
  const rulesFile =
    c.req.query('rules') !== undefined && owner.isMember && (await clubRulesAnswer({ ...deps, c }))
  if (rulesFile) return rulesFile
  const minutes = c.req.query('minutes')
  if (minutes !== undefined) {
    const key = await transaction((tx) => fetchPastKey(tx, secret, numberOf(minutes)))
    return key === null
      ? showPage(c, t, 404, answerPage('noMinutes', postTextsIn(t.language)))
      : c.body(null, 303, { ...privateHeaders, location: `./meeting/${minutes}/${key}/${minutesPage(c)}` })
  }
  if (c.req.method === 'POST') {
    const meeting = numberOf(await readField(c, 'meeting'))
    const own = await transaction((tx) => fetchKey(tx, secret, meeting))
    if (own === 'secondVote') return showPage(c, t, 403, noticePage('secondVote', t))
    if (own && (action === 'apologise' || action === 'attend')) {
      await transaction((tx) =>
        storeApology(tx, meeting, { member: own.member, isSent: action === 'apologise' }),
      )
      // Otherwise reloading the page would send the form again. A program still gets the page at once.
      if (c.req.header('accept')?.includes('text/html'))
        return c.body(null, 303, { ...privateHeaders, location: `./join?list=${encodeURIComponent(shown)}` })
    } else if (own) {
      const redirect = await enter(c, deps, './', meeting, own.key)
      return isSignedIn(owner) ? asVisitBySignIn(c, redirect, shown) : redirect
    }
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
    secret: shown,
    cards: await readCards(sql, owner, postTextsIn(t.language)),
    openItems: owner.isMember ? await readOwnItems(sql, owner.id) : [],
    past,
    club: owner.isMember ? await clubMarkup(sql, `?list=${encodeURIComponent(shown)}&rules`, t) : null,
    signIns: ownSignIns(
      {
        ...(await readOwnSignIns(sql, config.provider, owner.id)),
        secret: shown,
        isSignedIn: isSignedIn(owner),
      },
      config,
      t,
    ),
    zone: await readZone(sql, settings.zone ?? 'UTC'),
    activity: (await showActivity(sql, { member: owner.id }, homePageSize, activityTextsIn(t.language)))
      .entries,
  }
  return showPage(c, t, isRefused ? 400 : 200, homePage(home, t))
}
