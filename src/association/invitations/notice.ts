import type { ISql } from 'postgres'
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
  agenda: readonly Readonly<{ label: string; title: string }>[]
}>

export const knownLanguage = (stored: string): Language => languages.find((one) => one === stored) ?? 'en'

export async function readNotice(sql: ISql, id: number): Promise<Notice> {
  const [row] = await sql<Notice[]>`
    select m.id, coalesce(nullif(d.association, ''), a.name) association, a.language, m.name title, m.dateandtime "start",
      coalesce(nullif(d.timezone, ''), a.zone, current_setting('timezone')) zone,
      coalesce(d.place, '') place, coalesce(d.call_url, '') call, m.state > 1 "isOver",
      (select coalesce(json_agg(json_build_object('label', label, 'title', title) order by position), '[]')
        from plenum.item where meeting_id = m.id and label <> '' and not proposed and state <> 'withdrawn') agenda
    from membership_meeting m cross join plenum.association a left join plenum.details d on d.meeting_id = m.id
    where m.id = ${id}::bigint`
  if (!row) throw noMeeting(id)
  return { ...row, start: new Date(row.start), language: knownLanguage(row.language) }
}

/** The day and the time, with the zone. One that this runtime does not know gives way to UTC. */
export function whenText({ start, zone }: Notice, { language }: InvitationTexts): string {
  const inZone = (timeZone: string): string => {
    const locale = language === 'en' ? 'en-GB' : language
    const time = start.toLocaleString(locale, { dateStyle: 'full', timeStyle: 'short', timeZone })
    return `${time} (${timeZone.replaceAll('_', ' ')})`
  }
  try {
    return inZone(zone)
  } catch {
    return inZone('UTC')
  }
}

/** When and where, a line each. */
export const factLines = (notice: Notice, t: InvitationTexts): string[] => [
  t('notice.when', { when: whenText(notice, t) }),
  ...(notice.place === '' ? [] : [t('notice.place', { place: notice.place })]),
  ...(notice.call === '' ? [] : [t('notice.call', { call: notice.call })]),
]

export const agendaLines = ({ agenda }: Notice): string[] =>
  agenda.map(({ label, title }) => `${label}${/^\d+$/.test(label) ? '.' : ''} ${title}`)
