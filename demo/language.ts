import type { Sql } from 'postgres'
import { readSettings, storeSettings } from '../src/association/settings.ts'
import type { Language } from '../src/texts/languages.ts'
import words from './words.json' with { type: 'json' }

const rows: readonly Partial<Record<Language, string>>[] = words

/** Gives one of the sample's texts in a language, whichever it is in now. Any other text stays as it is. */
export function inLanguage(language: Language, text: string): string {
  const row = rows.find((one) => Object.values(one).includes(text))
  return row?.[language] ?? row?.en ?? text
}

/** Gives a text of the sample in the language that its club speaks now. */
export type Say = (text: string) => string

/** Puts the sample club into a language, unless its meeting has been opened. Returns whether it did. */
export const translateSample = (sql: Sql, meeting: number, language: Language): Promise<boolean> =>
  sql.begin(async (tx) => {
    const [pending] = await tx<{ name: string; place: string }[]>`
      select m.name, d.place from membership_meeting m join plenum.details d on d.meeting_id = m.id
        join plenum.assembly y on y.meeting_id = m.id
      where m.id = ${meeting} and m.state = 0 for update of y`
    if (!pending) return false
    const say: Say = (text) => inLanguage(language, text)
    const settings = await readSettings(tx)
    await storeSettings(tx, { ...settings, name: say(settings.name), language })
    await tx`update membership_meeting set name = ${say(pending.name)} where id = ${meeting}`
    await tx`update plenum.details set place = ${say(pending.place)} where meeting_id = ${meeting}`
    for (const { office } of await tx<
      { office: string }[]
    >`select office from plenum.seat where office is not null`)
      await tx`update plenum.seat set office = ${say(office)} where office = ${office}`
    const items = await tx<{ id: number; title: string; text: string; question: string | null }[]>`
      select id, title, text, draft ->> 'question' question from plenum.item where meeting_id = ${meeting}`
    for (const { id, title, text, question } of items)
      await tx`
        update plenum.item set title = ${say(title)}, text = ${say(text)},
          draft = draft || jsonb_build_object('question', ${say(question ?? '')}::text)
        where meeting_id = ${meeting} and id = ${id}`
    return true
  })
