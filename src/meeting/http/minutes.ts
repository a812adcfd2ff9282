import { type Context, Hono } from 'hono'
import type { Sql } from 'postgres'
import { readBody } from '../../edge/http/request-body.ts'
import type { Retry } from '../../db/contention.ts'
import type { Brand } from '../../edge/branding/brand.ts'
import { readForm } from '../../edge/http/form.ts'
import { cleanText } from '../../hub/text.ts'
import { minutesDocument, minutesTexts, nameLists, type Printing } from '../documents/minutes/document.ts'
import { minutesPage, minutesPolicy } from '../documents/minutes/page.ts'
import { textOf } from '../documents/minutes/text.ts'
import {
  address,
  denyReader,
  nobody,
  type Reader,
  readerHeaders as headers,
} from '../documents/record/readers.ts'
import { readHead } from '../store/record.ts'
import {
  type DocumentForm,
  docxType,
  pageType,
  type RecordRouteDeps,
  tableType,
} from '../documents/record/routes.ts'
import { chooseWords, type Words } from '../documents/record/words.ts'
import { addNote, hasApproved, maxNotes, mayAddNotes } from '../store/minutes-notes.ts'
import { readRecordChain, readSeals } from '../store/seals.ts'
import { fileFormat } from '../minutes/format.ts'
import { canonical } from '../minutes/hashes.ts'
import { personsFor } from './elected.ts'
import type { Opened, Shelf } from './shelf.ts'
import type { Signer } from '../minutes/sign.ts'
import { attendanceTable, questionTable } from '../documents/minutes/table.ts'

type Found = Opened &
  Readonly<{ reader: Reader; sql: Sql; read: Retry; shelf: Shelf; printing: Printing; query: string }>
type Piece = string | Uint8Array
type Write = (found: Found, words: Words, brand: Brand | null) => Iterable<Piece> | AsyncIterable<Piece>

const page: Write = async function* (
  { minutes, head, reader, sql, read, shelf, printing, query },
  words,
  brand,
) {
  const mayAdd = minutes.text !== null && minutes.wrong.length === 0 && (await mayAddNotes(sql, read, reader))
  const adding = mayAdd
    ? { hasApproved: await read(() => hasApproved(sql, reader.meeting, minutes.facts.version, reader.id)) }
    : null
  const mayAttend = reader.id !== nobody
  const form = JSON.stringify(['page', words.language, adding, brand, mayAttend, query])
  yield shelf.written(minutes, form, () =>
    minutesPage(head, minutes, { words, brand, adding, mayAttend, printing, query }),
  )
}

const text: Write = ({ minutes, shelf, printing, query }, { language }) => {
  const t = minutesTexts(language)
  const write = (): string => textOf(minutes.facts.meeting.name, minutesDocument(minutes, t, printing), t)
  return [shelf.written(minutes, `text ${language}${query}`, write)]
}

const docx: Write = async function* ({ minutes, shelf, printing, query }, { language }) {
  const t = minutesTexts(language)
  const { docxOf } = await import('../documents/word/docx.ts')
  yield await shelf.packed(minutes, `${language}${query}`, () =>
    docxOf(minutes.facts.meeting.name, minutesDocument(minutes, t, printing), t),
  )
}

/** Streams the minutes as JSON (docs/clients/verifying.md), with the record lines that the digest covers. */
async function* data(found: Found): AsyncGenerator<Piece> {
  const { facts, text, signature, notes } = found.minutes
  yield `{"format":${JSON.stringify(fileFormat(facts, notes))},"facts":`
  yield found.shelf.written(found.minutes, 'facts', () => text ?? canonical(facts))
  yield `,"signature":${JSON.stringify(signature)},"notes":${JSON.stringify(notes)},"lines":`
  yield* lineList(found, facts.seals.at(-1)?.line)
  yield '}\n'
}

/** Streams the record up to a sealed line as a JSON array. */
async function* lineList(
  { head, sql, read }: Pick<Found, 'head' | 'sql' | 'read'>,
  last: number | undefined,
): AsyncGenerator<string> {
  yield '['
  let begun = false
  for await (const lines of readRecordChain(sql, read, head.meeting, last)) {
    yield `${begun ? ',' : ''}\n${lines.map((line) => JSON.stringify(line)).join(',\n')}`
    begun = true
  }
  yield ']'
}

/** The sealed lines alone, from which the meeting page computes the digest. */
const sealedLines: DocumentForm = {
  ...{ path: 'minutes.lines.json', file: 'lines.json', type: 'application/json' },
  async open(sql, read, reader) {
    const { head } = (await read(() => readHead(sql, reader.meeting))) ?? {}
    const last = (await read(() => readSeals(sql, reader.meeting))).at(-1)
    return head && last ? { head, write: () => lineList({ head, sql, read }, last.id) } : null
  },
}

/** The minutes of an assembly: a page, a text, and files (docs/chair/minutes.md). */
export function minutesForms(shelf: Shelf): readonly DocumentForm[] {
  const form = (path: string, file: string | null, type: string, write: Write): DocumentForm => ({
    ...{ path, file, type, policy: minutesPolicy },
    async open(sql, read, reader, asked) {
      const opened = await shelf.open(sql, read, reader.meeting)
      if (!opened || (write === signature && !opened.minutes.signature)) return null
      // A list that is misspelt would be printed, with all its names.
      if (asked.getAll('without').some((one) => !nameLists.some((list) => list === one)))
        return { status: 422, refusal: () => `"without" takes ${nameLists.join(', ')}` }
      const without = nameLists.filter((list) => asked.getAll('without').includes(list))
      const persons = await personsFor(asked, { sql, read, reader, ...opened })
      if ('refusal' in persons) return persons
      const options = [
        ...without.map((list) => `without=${list}`),
        ...(persons.length > 0 ? ['persons=yes'] : []),
      ]
      const query = options.length > 0 ? `?${options.join('&')}` : ''
      // What is written is kept with its minutes. A print with particulars is for one reader, and gets a copy of its own.
      const minutes = persons.length > 0 ? { ...opened.minutes } : opened.minutes
      return {
        head: opened.head,
        async *write(words, brand) {
          yield* write(
            { ...opened, reader, sql, read, shelf, minutes, printing: { without, persons }, query },
            words,
            brand,
          )
        },
      }
    },
  })
  const signature: Write = ({ minutes }) => [
    `${Buffer.from(minutes.signature?.signature ?? '', 'base64url').toString('base64')}\n`,
  ]
  return [
    form('minutes', null, pageType, page),
    form('minutes.txt', 'minutes.txt', 'text/plain; charset=utf-8', text),
    form('minutes.docx', 'minutes.docx', docxType, docx),
    form('minutes.csv', 'attendance.csv', tableType, ({ minutes }) => [
      shelf.written(minutes, 'attendance', () => attendanceTable(minutes.facts)),
    ]),
    form('minutes.questions.csv', 'questions.csv', tableType, ({ minutes }) => [questionTable(minutes)]),
    form('minutes.json', 'minutes.json', 'application/json', data),
    form('minutes.sig', 'minutes.sig', 'text/plain; charset=utf-8', signature),
    sealedLines,
  ]
}

const maxBytes = 64 * 1024
const maxNote = 10_000

/** The routes for correcting and approving minutes, and for the public signing key. */
export function minutesRoutes(deps: RecordRouteDeps, signer: Signer | null): Hono {
  const { sql, readers } = deps
  const app = new Hono()
  app.get('/.well-known/plenum-signing-key', (c) =>
    signer ? c.text(signer.pem, 200) : c.text('minutes are not signed here\n', 404),
  )
  // A page that was not let in cannot tell an assembly from a plain meeting, which has no minutes.
  app.get(`${address}/documents.json`, async (c) => {
    const sealed = await readers.open(c, ({ meeting }) =>
      readers.read(
        () =>
          sql`select from plenum.seal join plenum.assembly using (meeting_id) where meeting_id = ${meeting} limit 1`,
      ),
    )
    return typeof sealed === 'string'
      ? denyReader(c, sealed, 'There is no such meeting')
      : c.json({ hasMinutes: sealed.length > 0 }, 200, headers)
  })
  const takeNote = async (c: Context, reader: Reader): Promise<Response> => {
    if (!(await mayAddNotes(sql, readers.read, reader)))
      return c.text('Only who chairs the meeting and its secretary may do this\n', 403, headers)
    const body = await readers.ifStillValid(c, reader, readBody(c, maxBytes, reader))
    if (!body) return c.text(`at most ${maxBytes} bytes\n`, 413, headers)
    const form = await readForm(c.req.header('content-type'), body)
    const kind = form?.get('kind')?.toString()
    const text = cleanText(form?.get('text')?.toString() ?? '').trim()
    if (
      (kind !== 'correction' && kind !== 'approval') ||
      text.length > maxNote ||
      (kind === 'correction') === (text === '')
    )
      return c.text(
        `A correction needs a text of at most ${maxNote} characters, an approval none\n`,
        422,
        headers,
      )
    const result = await addNote(
      sql,
      readers.read,
      { meeting: reader.meeting, kind, text, by: reader, seen: form?.get('seen')?.toString() },
      signer,
    )
    if (result === 'otherKey')
      return c.text(
        'The server lacks the key that signed these minutes: give it that key, or open and finish the meeting again\n',
        409,
        headers,
      )
    if (result === 'stale') {
      const t = minutesTexts(chooseWords(c.req.header('accept-language') ?? '').language)
      return c.text(`${t('approveStale')}\n`, 409, headers)
    }
    if (result !== 'added')
      return c.text(`The meeting has to be finished first, and has ${maxNotes} notes at most\n`, 409, headers)
    return c.body(null, 303, { ...headers, location: 'minutes' })
  }
  app.post(`${address}/minutes`, async (c) => {
    const answer = await readers.open(c, (reader) => takeNote(c, reader))
    return typeof answer === 'string' ? denyReader(c, answer, 'There are no minutes here') : answer
  })
  return app
}
