// A group's seats as a table: on paper with lines to sign, and on a member's page.

import type { ISql } from 'postgres'
import { type Markup, markup } from '../../edge/html/markup.ts'
import { printPage, printPolicyFor, sheet, sheetStyle } from '../../edge/html/print-page.ts'
import { type Language, languageOf } from '../../texts/languages.ts'
import { todayIn } from '../list/dates.ts'
import { readSettings } from '../settings.ts'
import { readBoardGroup } from './groups.ts'
import type { Seat } from './seat-data.ts'
import { seatTextsIn } from './seat-texts.ts'
import { readSeats, requireGroup } from './seats.ts'
import { readMembersById } from './store.ts'

/** The board's names, offices and years; null if nobody is on it. */
export async function boardMarkup(sql: ISql, language: Language): Promise<Markup | null> {
  const t = seatTextsIn(language)
  const { id, name } = await readBoardGroup(sql)
  const rows = (await readSeats(sql, id)).map(({ name, office, due }) => {
    const facts = [office, due === null ? '' : t('dueIn', { year: String(due) })].filter(Boolean).join(' · ')
    return markup`<li><p dir="auto">${name}</p>${facts && markup`<p class="hint" dir="auto">${facts}</p>`}</li>`
  })
  if (rows.length === 0) return null
  return markup`<details><summary><bdi>${name}</bdi></summary><ul class="decision-list">${rows}</ul></details>`
}

const style = `${sheetStyle}
h1 { margin: 1mm 0; font-size: 16pt; }
table { width: 100%; margin-top: 6mm; border-collapse: collapse; }
th, td { padding: 2mm 3mm 2mm 0; border-bottom: .2mm solid #999; text-align: start; vertical-align: top; overflow-wrap: break-word; }
tr, .signing { break-inside: avoid; }
.signing { display: grid; grid-template-columns: 1fr 1fr; gap: 0 10mm; margin-top: 8mm; }
.signing p { margin-top: 16mm; border-top: .2mm solid #000; font-size: 9pt; }
`

export const seatListPolicy = printPolicyFor(style)

/** `particulars` is null if the reader may not have birthdays and residences. The list is in the association's language. */
export async function seatListPage(sql: ISql, group: number, particulars: boolean | null): Promise<string> {
  const { name: association, language, zone } = await readSettings(sql)
  const t = seatTextsIn(languageOf([language]))
  const { name } = await requireGroup(sql, group)
  const seats = await readSeats(sql, group)
  const ids = particulars ? seats.map(({ member }) => member) : []
  const people = new Map((await readMembersById(sql, ids)).map((one) => [one.id, one]))
  const format = new Intl.DateTimeFormat(t.language === 'en' ? 'en-GB' : t.language, {
    dateStyle: 'long',
    timeZone: 'UTC',
  })
  const dayText = (day?: string | null): string => (day ? format.format(new Date(day)) : '')
  const residenceOf = ({ member }: Seat): string => {
    const { street, postcode, town, country } = people.get(member) ?? {}
    return [street, [postcode, town].filter(Boolean).join(' '), country].filter(Boolean).join(', ')
  }
  const columns = [
    t('office'),
    t('name'),
    t('since'),
    t('due'),
    ...(particulars ? [t('born'), t('residence')] : []),
  ]
  const rows = seats.map((seat) => {
    const personal = particulars ? [dayText(people.get(seat.member)?.born), residenceOf(seat)] : []
    const cells = [seat.office, seat.name, dayText(seat.since), seat.due, ...personal]
    return markup`<tr>${cells.map((cell) => markup`<td dir="auto">${cell}</td>`)}</tr>\n`
  })
  const signing = markup`<p>${t('print.place')}</p><p>${t('print.signature')}</p>`
  const content = markup`<p dir="auto">${association}</p><h1 dir="auto">${name}</h1>
<p>${t('print.asOf', { day: dayText(todayIn(zone)) })}</p>
<table><thead><tr>${columns.map((column) => markup`<th>${column}</th>`)}</tr></thead><tbody>${rows}</tbody></table>
<div class="signing">${signing}${signing}</div>`
  const other = particulars
    ? markup`<a href="print">${t('print.without')}</a>`
    : markup`<a href="print?particulars=yes">${t('print.with')}</a>`
  return printPage({
    language: t.language,
    title: `${association}: ${name}`,
    style,
    button: t('print.button'),
    advice: particulars === null ? [] : other,
    sheets: [sheet('seats', content)],
  })
}
