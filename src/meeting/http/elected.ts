import { Hono } from 'hono'
import type { Sql } from 'postgres'
import { readBody } from '../../edge/http/request-body.ts'
import type { Retry } from '../../db/contention.ts'
import { readForm } from '../../edge/http/form.ts'
import { cleanText, isAtMost, withoutDirections } from '../../hub/text.ts'
import { isDay } from '../model/fields.ts'
import { fieldOf, maxResidence } from '../documents/minutes/choose.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { electedOf } from '../documents/minutes/elected.ts'
import type { Minutes, Particulars } from '../minutes/facts.ts'
import { address, denyReader, type Reader, readerHeaders as headers } from '../documents/record/readers.ts'
import type { RecordRouteDeps, Refused } from '../documents/record/routes.ts'
import { chooseWords } from '../documents/record/words.ts'
import { isSame, readParticulars, readRounds, readWinners, writeParticulars } from '../store/elected.ts'
import { mayAddNotes } from '../store/minutes-notes.ts'
import type { Shelf } from './shelf.ts'

const maxBytes = 256 * 1024

const notAllowed: Refused = {
  status: 403,
  refusal: ({ language }) => minutesTexts(language)('elected.refused'),
}

/** The particulars of those elected, if the query asks for them. */
export async function personsFor(
  query: URLSearchParams,
  { sql, read, reader, minutes }: Readonly<{ sql: Sql; read: Retry; reader: Reader; minutes: Minutes }>,
): Promise<Particulars[] | Refused> {
  if (query.get('persons') !== 'yes') return []
  return (await readParticulars(sql, read, reader, electedOf(minutes))) ?? notAllowed
}

const isBirthday = (text: string, opened: string): boolean => isDay(text) && text >= '1900' && text < opened

/** An organiser reads who was elected, in all rounds. A chair or the secretary gives their birth dates and residences. */
export function electedRoutes({ sql, readers }: RecordRouteDeps, shelf: Shelf): Hono {
  const app = new Hono().get(`${address}/minutes.winners`, async (c) => {
    const answer = await readers.open(c, async ({ meeting, organiser }) => {
      if (organiser === undefined) return c.text('Only organisers may read this\n', 403, headers)
      const elected: ReturnType<typeof electedOf> = []
      for (const round of await readers.read(() => readRounds(sql, meeting))) {
        const { minutes } = (await shelf.open(sql, readers.read, round)) ?? {}
        const found = minutes?.text && minutes.wrong.length === 0 ? electedOf(minutes) : []
        elected.push(...found.filter((one) => !elected.some((known) => isSame(known, one))))
      }
      return c.json(await readers.read(() => readWinners(sql, meeting, elected)), 200, headers)
    })
    return typeof answer === 'string' ? denyReader(c, answer, 'There are no minutes here') : answer
  })
  return app.post(`${address}/minutes.elected`, async (c) => {
    const t = minutesTexts(chooseWords(c.req.header('accept-language') ?? '').language)
    const answer = await readers.open(c, async (reader) => {
      if (!(await mayAddNotes(sql, readers.read, reader)))
        return c.text(`${t('elected.refused')}\n`, 403, headers)
      const { minutes } = (await shelf.open(sql, readers.read, reader.meeting)) ?? {}
      if (!minutes) return null
      const elected = electedOf(minutes)
      const body = await readers.ifStillValid(c, reader, readBody(c, maxBytes, reader))
      if (!body) return c.text(`at most ${maxBytes} bytes\n`, 413, headers)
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
      await readers.read(() => sql.begin((tx) => writeParticulars(tx, reader.meeting, typed)))
      return c.body(null, 303, { ...headers, location: 'minutes.choose?saved' })
    })
    return typeof answer === 'string' ? denyReader(c, answer, 'There are no minutes here') : answer
  })
}
