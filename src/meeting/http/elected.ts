import { isOneOf, minutesWriters } from '../../access/caller.ts'
import { readForm } from '../../edge/http/form.ts'
import { cleanText, isAtMost, withoutDirections } from '../../hub/text.ts'
import { isDay } from '../model/fields.ts'
import { fieldOf, maxResidence } from '../documents/short/choose.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { electedOf } from '../documents/minutes/elected.ts'
import type { Particulars } from '../minutes/facts.ts'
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
import { keyRoute, languageOf } from './route.ts'
import { type MinutesRequest, threadedOnMinutes } from './minutes-job.ts'

/** The particulars of those elected; null if the caller may not read them. */
export const particularsFor = async ({
  sql,
  read,
  caller,
  minutes,
}: MinutesRequest): Promise<Particulars[] | null> =>
  isOneOf(caller, minutesWriters)
    ? await readParticulars(sql, read, caller.meeting, electedOf(minutes))
    : null

/** The particulars of those elected, if the query asks for them. */
export async function personsFor(request: MinutesRequest): Promise<Particulars[] | Refused> {
  if (request.asked.get('persons') !== 'yes') return []
  return (
    (await particularsFor(request)) ?? {
      status: 403,
      refusal: minutesTexts(request.words.language)('elected.refused'),
    }
  )
}

const readElected = threadedOnMinutes('readElected', ({ minutes }) => ({
  elected: electedOf(minutes),
  opened: minutes.facts.opened,
  isSigned: minutes.hash !== null && minutes.wrong.length === 0,
}))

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
    async handle(request) {
      const { sql, read } = request
      const { meeting } = request.caller
      const elected: ReturnType<typeof electedOf> = []
      for (const round of await read(() => readRounds(sql, meeting))) {
        const minutes = await readElected(request, round)
        const found = minutes?.isSigned ? minutes.elected : await read(() => readKeptWinners(sql, round))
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
    async handle(request, body): Promise<Response | null> {
      const { c, sql, read, caller } = request
      const t = minutesTexts(languageOf(c))
      const minutes = await readElected(request, caller.meeting)
      if (!minutes) return null
      const { elected, opened } = minutes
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
          (born !== '' && !isBirthday(born, opened)) || !isAtMost(residence, maxResidence),
      )
      if (bad) return c.text(`${t('elected.bad', { name: bad.name, max: maxResidence })}\n`, 422, headers)
      await read(() => sql.begin((tx) => writeParticulars(tx, caller.meeting, typed)))
      return c.body(null, 303, { ...headers, location: 'minutes.choose?saved' })
    },
  }),
] as const
