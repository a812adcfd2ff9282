import { isOneOf, minutesWriters } from '../../access/caller.ts'
import { readForm } from '../../edge/http/form.ts'
import { cleanText, isAtMost, withoutDirections } from '../../hub/text.ts'
import { isDay } from '../model/fields.ts'
import { fieldOf, maxResidence } from '../documents/short/choose.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { electedOf } from '../documents/minutes/elected.ts'
import type { Minutes, Particulars } from '../minutes/facts.ts'
import { readerHeaders as headers } from './readers.ts'
import type { Refused } from './document-route.ts'
import {
  isSame,
  readKeptWinners,
  readParticulars,
  readRounds,
  readWinners,
  writeParticulars,
} from '../store/elected.ts'
import { type KeyRequest, keyRoute, languageOf } from './route.ts'

const notAllowed: Refused = {
  status: 403,
  refusal: ({ language }) => minutesTexts(language)('elected.refused'),
}

/** The particulars of those elected; null if the caller may not read them. */
export const particularsFor = async (
  { sql, read, caller }: KeyRequest,
  minutes: Minutes,
): Promise<Particulars[] | null> =>
  isOneOf(caller, minutesWriters)
    ? await readParticulars(sql, read, caller.meeting, electedOf(minutes))
    : null

/** The particulars of those elected, if the query asks for them. */
export async function personsFor(
  query: URLSearchParams,
  request: KeyRequest,
  minutes: Minutes,
): Promise<Particulars[] | Refused> {
  if (query.get('persons') !== 'yes') return []
  return (await particularsFor(request, minutes)) ?? notAllowed
}

const isBirthday = (text: string, opened: string): boolean => isDay(text) && text >= '1900' && text < opened

export const electedRoutes = [
  keyRoute({
    method: 'GET',
    path: 'minutes.winners',
    summary: 'Lists who was elected, in all rounds.',
    allows: ['actingOrganiser'],
    knowsSharedReader: true,
    unknown: 'There are no minutes here',
    forbidden: () => 'Only organisers may read this',
    async handle({ sql, read, shelf, caller: { meeting } }) {
      const elected: ReturnType<typeof electedOf> = []
      for (const round of await read(() => readRounds(sql, meeting))) {
        const { minutes } = (await shelf.open(sql, read, round)) ?? {}
        const found =
          minutes?.text && minutes.wrong.length === 0
            ? electedOf(minutes)
            : await read(() => readKeptWinners(sql, round))
        elected.push(...found.filter((one) => !elected.some((known) => isSame(known, one))))
      }
      return await read(() => readWinners(sql, meeting, elected))
    },
  }),
  keyRoute({
    method: 'POST',
    path: 'minutes.elected',
    summary: 'Stores the birth dates and residences of those elected.',
    allows: minutesWriters,
    unlogged: 'It changes only personal details for an extract.',
    unknown: 'There are no minutes here',
    forbidden: (language) => minutesTexts(language)('elected.refused'),
    form: { maxBytes: 256 * 1024 },
    async handle({ c, sql, read, shelf, caller }, body): Promise<Response | null> {
      const t = minutesTexts(languageOf(c))
      const { minutes } = (await shelf.open(sql, read, caller.meeting)) ?? {}
      if (!minutes) return null
      const elected = electedOf(minutes)
      const form = await readForm(c.req.header('content-type'), body, 2 * elected.length + 100).catch(
        () => null,
      )
      if (!form) return c.text('This is no form with the particulars of those elected\n', 422, headers)
      const typed = elected.flatMap((one) => {
        const [born, residence] = (['born', 'residence'] as const).map((what) =>
          form.get(fieldOf(what, one))?.toString(),
        )
        if (born === undefined || residence === undefined) return []
        const place = withoutDirections(cleanText(residence)).replace(/\s+/g, ' ').trim()
        return [{ item: one.item, name: one.name, born, residence: place }]
      })
      const bad = typed.find(
        ({ born, residence }) =>
          (born !== '' && !isBirthday(born, minutes.facts.opened)) || !isAtMost(residence, maxResidence),
      )
      if (bad) return c.text(`${t('elected.bad', { name: bad.name, max: maxResidence })}\n`, 422, headers)
      await read(() => sql.begin((tx) => writeParticulars(tx, caller.meeting, typed)))
      return c.body(null, 303, { ...headers, location: 'minutes.choose?saved' })
    },
  }),
] as const
