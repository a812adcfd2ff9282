import type { Catalogue, Texts, Values as Filled } from '../../../texts/texts.ts'
import { lineCodes, type Said } from '../../model/line-codes.ts'
import { type Listed, templateOf, type Values } from '../../model/wording.ts'

// Shared by the transcript and the meeting page, so it imports no server code.

/** Stands around the index of a user's text while a message is formatted. The database stores no such character. */
const mark = '\0'

/** The time of an entry in the organisers' log, which is stored in UTC, in a zone or else in the reader's own. */
function inZone(stored: string, language: string, timeZone: string | undefined): string {
  const time = new Date(stored.replace(' UTC', 'Z').replace(' ', 'T'))
  const day = { day: 'numeric', month: 'short', year: 'numeric' } as const
  return Number.isNaN(time.getTime())
    ? stored
    : time.toLocaleString(language === 'en' ? 'en-GB' : language, {
        ...day,
        hour: '2-digit',
        minute: '2-digit',
        timeZone,
      })
}

/** Words a system line for its reader. Every second piece is a user's text, whose language and direction are unknown. */
export function lineWords<English extends Catalogue>(
  texts: Texts<English>,
  { code, values }: Said,
  zone?: string,
): string[] {
  // oxlint-disable-next-line typescript/no-unsafe-never -- a key that the catalogue lacks is still a string
  const t = (key: string, filled?: Filled): string => (texts.has(key) ? texts(key, filled) : key)
  const own: string[] = []
  const apart = (text: string): string => `${mark}${own.push(text) - 1}${mark}`
  const listed = (one: Listed): string => {
    if (typeof one === 'string') return apart(one)
    const name = apart(one.name)
    return 'for' in one
      ? t('listed.for', { name, principal: apart(one.for) })
      : t('listed.votes', { name, votes: one.votes })
  }
  const filled: Record<string, string | number> = {}
  for (const { name, form } of templateOf(lineCodes[code].english).places) {
    const value = (values as Values)[name] ?? ''
    if (typeof value === 'object') filled[name] = value.map(listed).join(', ')
    else if (typeof value === 'number') filled[name] = form === 'percent' ? texts.percent(value / 100) : value
    else if (form === 'decimal') filled[name] = texts.number(value)
    else if (name === 'at' && 'deed' in values) filled[name] = inZone(value, texts.language, zone)
    // The three usual answers are stored in English.
    else if ((form === 'phrase' || name === 'answer') && texts.has(`${name}.${value}`))
      filled[name] = t(`${name}.${value}`)
    // A phrase without a message of its own selects one of the line's sentences.
    else filled[name] = form === 'phrase' || form === 'label' ? value : apart(value)
  }
  if ('bound' in values) {
    const named = `share.${values.bound}.${values.numerator}/${values.denominator}`
    filled['share'] = t(texts.has(named) ? named : `share.${values.bound}`, filled)
  }
  return t(code, filled)
    .split(mark)
    .map((piece, index) => (index % 2 === 0 ? piece : (own[Number(piece)] ?? '')))
}
