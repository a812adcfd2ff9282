import { randomUUID } from 'node:crypto'
import { setTimeout as wait } from 'node:timers/promises'
import { sign } from 'hono/jwt'
import type { Sql } from 'postgres'

/** All topics of the sample association begin with this. */
const prefix = 'org.example.demo'

type News = { topic: string; msg: Record<string, unknown> }

const members = ['Åsa Lindström', 'Zoë van den Berg', 'José Núñez', 'Łukasz Żółkiewski', 'Grete Müller-Weiß']
const subjects = [
  'Room for the summer meeting',
  'Who brings the projector?',
  'Minutes of March',
  'New bylaws',
]
const pages = ['Home', 'Bylaws', 'How to become a member', 'Board']

const anyOf = <Item>(items: readonly Item[]): Item => items[Math.floor(Math.random() * items.length)] as Item
const upTo = (max: number): number => 1 + Math.floor(Math.random() * max)

/** Sample messages from an association's other programs. */
const life: readonly (() => News)[] = [
  () => ({ topic: 'membership.renewed', msg: { member: anyOf(members), years: upTo(3) } }),
  () => ({ topic: 'website.page.edited', msg: { page: anyOf(pages), by: anyOf(members), lines: upTo(40) } }),
  () => ({ topic: 'list.post', msg: { list: 'members', subject: anyOf(subjects), by: anyOf(members) } }),
  () => ({
    topic: 'treasury.invoice.paid',
    msg: { number: 2000 + upTo(999), amount: upTo(300), currency: 'EUR' },
  }),
  () => ({ topic: 'summer-meeting.registered', msg: { member: anyOf(members), guests: upTo(3) - 1 } }),
]

/**
 * Publishes the sample association's meeting lines, chat lines and other sample events in fedmsg envelopes. It runs
 * until `signal` aborts, and never rejects. `key` is the value of -topic-jwtkey.
 */
export async function tellBus(
  sql: Sql,
  { server, key }: { server: string; key: string },
  signal: AbortSignal,
): Promise<void> {
  const exp = Math.floor(Date.now() / 1000) + 365 * 86_400
  const token = await sign({ exp, publish: [`${prefix}.#`] }, key, 'HS256')
  const headers = { authorization: `Bearer ${token}`, 'content-type': 'application/json' }
  let count = 0
  const publish = async ({ topic: rest, msg }: News): Promise<void> => {
    const topic = `${prefix}.${rest}`
    const now = new Date()
    const [timestamp, id] = [Math.floor(now.getTime() / 1000), `${now.getFullYear()}-${randomUUID()}`]
    const body = { topic, msg, username: 'demo', i: ++count, timestamp, msg_id: id }
    const request = { method: 'POST', headers, signal, body: JSON.stringify({ topic, body }) }
    await fetch(`${server}/topics/publish`, request)
  }
  const said = watchLines(sql)
  for (let second = 0; !signal.aborted; second++) {
    try {
      for (const news of await said()) await publish(news)
      if (second % 3 === 0) await publish(anyOf(life)())
    } catch {
      // The server or its database is briefly unavailable, or the demo is ending.
    }
    await wait(1000, undefined, { signal }).catch(() => undefined)
  }
}

type Line = { id: number; name: string | null; message: string }

/** Returns a function that reads what has been said since it was last called. */
function watchLines(sql: Sql): () => Promise<News[]> {
  let seen: { meeting: number; chat: number } | undefined
  return async () => {
    if (!seen) {
      const [last] = await sql<{ meeting: number; chat: number }[]>`
        select coalesce((select max(id) from membership_meetingmessagelog), 0)::integer as meeting,
          coalesce((select max(message_id) from chat.log), 0)::integer as chat`
      seen = last
      return []
    }
    const meeting = await sql<Line[]>`
      select l.id, m.fullname as name, l.message from membership_meetingmessagelog l
      left join membership_member m on m.user_id = l.sender_id
      where l.id > ${seen.meeting} order by l.id`
    const chat = await sql<Line[]>`
      select message_id as id, "user" as name, message from chat.log
      where message_id > ${seen.chat} order by message_id`
    seen = { meeting: meeting.at(-1)?.id ?? seen.meeting, chat: chat.at(-1)?.id ?? seen.chat }
    const newsOf = (topic: string, lines: readonly Line[]): News[] =>
      lines.map(({ name, message }) => ({ topic, msg: { name, message } }))
    return [...newsOf('meeting.said', meeting), ...newsOf('chat.said', chat)]
  }
}
