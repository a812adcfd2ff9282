// What the handles of keys need from the association's tables: when a pass ends, which keys are one member's, and how a member gets their link back.
import type { Context, MiddlewareHandler } from 'hono'
import type { ISql, PendingQuery, Row } from 'postgres'
import { findSecondsLeft, isPass } from '../access/find-caller.ts'
import { maxForgotten, type MeetingKey } from '../edge/handles/forgetting.ts'
import { handlesForKeys } from '../edge/handles/handles.ts'
import type { KeyPlace } from '../edge/handles/places.ts'
import { privateHeaders } from '../edge/html/document.ts'
import { type Markup, markup } from '../edge/html/markup.ts'
import { isBrowser, noticeOf, respondWithNotice } from '../edge/http/notice.ts'
import { catalogue } from '../texts/catalogue.ts'
import post from '../texts/en/post.json' with { type: 'json' }
import signIn from '../texts/en/sign-in.json' with { type: 'json' }
import type { Language } from '../texts/languages.ts'

const postTextsIn = catalogue('post', post)
const signInTextsIn = catalogue('sign-in', signIn)
const headers = { ...privateHeaders, 'cache-control': 'no-store' }

/** The cookie of a pass lasts this long if the database cannot say. */
const unknownSeconds = 600

type WaysIn = Readonly<{ hasMail: boolean; hasCodes: boolean; provider: string | null }>

/** On a site's database nothing is mailed, so a member has no link but the one that the site shows. */
export async function isBesideSite(sql: ISql): Promise<boolean> {
  return (await sql`select from plenum.association`).length === 0
}

/** Undefined beside a site. */
async function readWaysIn(sql: ISql, meeting: string | null): Promise<WaysIn | undefined> {
  const [ways] = await sql<WaysIn[]>`
    select exists (select from plenum.mail_server) "hasMail", (select label from plenum.provider) provider,
      exists (select from plenum.invitation i join membership_membermeetingkey k on k.id = i.key_id
        where k.meeting_id::text = ${meeting} and i.code is not null) "hasCodes"
    from plenum.association`
  return ways
}

function listWaysIn(
  { hasMail, hasCodes, provider }: WaysIn,
  root: string,
  language: Language,
): Markup | null {
  const p = postTextsIn(language)
  const item = (path: string, words: string): Markup =>
    markup`<li><a href="${root}${path}">${words}</a></li>\n`
  const items = [
    ...(provider === null ? [] : [item('sign-in', signInTextsIn(language)('button', { provider }))]),
    ...(hasMail ? [item('join?lost', p('lost.offer'))] : []),
    ...(hasCodes ? [item('join', p('front.code'))] : []),
  ]
  return items.length > 0 ? markup`<ul>\n${items}</ul>\n` : null
}

/** The keys whose cookies a member's browser is most likely to have: those of unfinished meetings, and then the newest. */
export const readKeysToForget = (sql: ISql, member: PendingQuery<Row[]>): Promise<MeetingKey[]> => sql<
  MeetingKey[]
>`
  select meeting_id::text meeting, key from membership_membermeetingkey join membership_meeting m on m.id = meeting_id
  where member_id = (${member}) order by m.state > 1, m.id desc limit ${maxForgotten}`

/** The middleware that a door puts before its routes with a key. */
export function keyHandles(sql: ISql, publicUrl: string | null): MiddlewareHandler {
  async function askForLink(c: Context, { meeting, root }: KeyPlace): Promise<Response> {
    // Only the answer to a GET is a page.
    if (isBrowser(c) && c.req.method === 'POST')
      return c.body(null, 303, { ...headers, location: root + c.req.url.split('/').slice(3).join('/') })
    const ways = isBrowser(c) ? await readWaysIn(sql, meeting).catch(() => undefined) : undefined
    const more = (language: Language): Markup | null => (ways ? listWaysIn(ways, root, language) : null)
    const text = 'this address has a handle in place of a key: open your own link'
    return respondWithNotice(c, 403, noticeOf('ownLink'), text, headers, more)
  }

  // A member's key costs no query, so that their page loads without the database.
  const secondsLeft = async ({ shown, meeting }: KeyPlace): Promise<number | null> =>
    meeting === null || isPass(shown) ? await findSecondsLeft(sql, shown).catch(() => unknownSeconds) : null

  // Without the database, at least the cookie of this address goes.
  const keysOfOwner = ({ shown, meeting }: KeyPlace): Promise<MeetingKey[]> =>
    readKeysToForget(
      sql,
      sql`select member_id from membership_membermeetingkey where meeting_id = ${meeting}::bigint and key = ${shown} limit 1`,
    ).catch(() => [])

  async function isLasting({ shown, meeting }: KeyPlace): Promise<boolean> {
    if (meeting === null || isPass(shown)) return false
    const fetched = await sql`
      select from membership_membermeetingkey k join plenum.invitation on key_id = k.id
      where k.meeting_id = ${meeting}::bigint and key = ${shown} and by_sign_in`.catch(() => [])
    return fetched.length === 0
  }

  return handlesForKeys({ publicUrl, askForLink, secondsLeft, keysOfOwner, isLasting })
}
