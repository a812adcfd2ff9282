import type { ISql } from 'postgres'
import type { Wording } from '../../hub/wording.ts'
import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/invitations.json' with { type: 'json' }
import { type Language, languages } from '../../texts/languages.ts'
import type { Texts } from '../../texts/texts.ts'
import { noMeeting } from '../meetings.ts'

export const textsIn = catalogue('invitations', english)
export type InvitationTexts = Texts<typeof english>

/** What every member is told about a meeting. */
export type Notice = Readonly<{
  id: number
  association: string
  language: Language
  title: string
  start: Date
  zone: string
  place: string
  call: string
  isOver: boolean
  agenda: readonly Readonly<{ label: string; title: string; text: string }>[]
  papers: readonly Readonly<{ id: number; name: string; bytes: number }>[]
  wording: Wording
  /** How many days before the meeting members' motions have to be in. */
  motionDays: number | null
  /** Null unless the rules allow proxies. */
  proxies: Readonly<{ perHolder: number | null; guests?: boolean }> | null
}>

export const knownLanguage = (stored: string): Language => languages.find((one) => one === stored) ?? 'en'

export async function readNotice(sql: ISql, id: number): Promise<Notice> {
  const [row] = await sql<Notice[]>`
    select m.id, coalesce(nullif(d.association, ''), a.name) association, a.language, m.name title, m.dateandtime "start",
      coalesce(nullif(d.timezone, ''), a.zone, current_setting('timezone')) zone,
      coalesce(d.place, '') place, coalesce(d.call_url, '') call, m.state > 1 "isOver",
      (select coalesce(json_agg(json_build_object('label', label, 'title', title, 'text', text) order by position), '[]')
        from plenum.item where meeting_id = m.id and label <> '' and not proposed and state <> 'withdrawn') agenda,
      (select coalesce(json_agg(json_build_object('id', id, 'name', name, 'bytes', octet_length(body)) order by id), '[]')
        from plenum.attachment where meeting_id = m.id) papers,
      json_build_object('opening', coalesce(w.opening, ''), 'closing', coalesce(w.closing, ''), 'signature', coalesce(w.signature, '')) wording,
      (r.rules ->> 'motionDays')::int "motionDays",
      case when (r.rules #>> '{mandates,allowed}')::boolean then r.rules -> 'mandates' end proxies
    from membership_meeting m cross join plenum.association a left join plenum.details d on d.meeting_id = m.id
      left join plenum.wording w on w.meeting_id = m.id left join plenum.assembly r on r.meeting_id = m.id
    where m.id = ${id}::bigint`
  if (!row) throw noMeeting(id)
  return { ...row, start: new Date(row.start), language: knownLanguage(row.language) }
}

/** A zone that this runtime does not know gives way to UTC. */
function knownZone(zone: string): string {
  try {
    new Date().toLocaleString('en', { timeZone: zone })
    return zone
  } catch {
    return 'UTC'
  }
}

const localeOf = ({ language }: InvitationTexts): string => (language === 'en' ? 'en-GB' : language)

/** The day and the time, with the zone. */
export function whenText({ start, zone }: Notice, t: InvitationTexts): string {
  const timeZone = knownZone(zone)
  const time = start.toLocaleString(localeOf(t), { dateStyle: 'full', timeStyle: 'short', timeZone })
  return `${time} (${timeZone.replaceAll('_', ' ')})`
}

/** The day of a time in the meeting's zone, or one so many days before it. */
export function dayText(time: Date, { zone }: Notice, t: InvitationTexts, daysBefore = 0): string {
  // Sweden writes days as ISO 8601 does. Counting in UTC keeps summer time out of it.
  const day =
    Date.parse(time.toLocaleDateString('sv', { timeZone: knownZone(zone) })) - daysBefore * 86_400_000
  return new Date(day).toLocaleDateString(localeOf(t), { dateStyle: 'long', timeZone: 'UTC' })
}

/** When and where, a line each. */
export const factLines = (notice: Notice, t: InvitationTexts): string[] => [
  t('notice.when', { when: whenText(notice, t) }),
  ...(notice.place === '' ? [] : [t('notice.place', { place: notice.place })]),
  ...(notice.call === '' ? [] : [t('notice.call', { call: notice.call })]),
]

export const itemLine = ({ label, title }: Notice['agenda'][number]): string =>
  `${label}${/^\d+$/.test(label) ? '.' : ''} ${title}`

export const agendaLines = ({ agenda }: Notice): string[] => agenda.map(itemLine)
