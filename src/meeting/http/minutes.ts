import { isOneOf, keyHolders, minutesReaders, minutesWriters, participants } from '../../access/caller.ts'
import type { Brand } from '../../edge/branding/brand.ts'
import { minutesTexts, nameLists, type Printing } from '../documents/minutes/document.ts'
import { attachedPage, minutesPage, minutesPolicy, queryOf } from '../documents/minutes/page.ts'
import { printedMinutes } from '../documents/short/document.ts'
import { hasCrowd } from '../documents/short/people.ts'
import { textOf } from '../documents/minutes/text.ts'
import { isApproved } from '../minutes/versions.ts'
import { listAttachedMinutes } from '../store/attached-minutes.ts'
import { readHead } from '../store/record.ts'
import {
  type DocumentName,
  type DocumentRoute,
  documentRoute,
  docxType,
  pageType,
  tableType,
} from './document-route.ts'
import type { Words } from '../documents/record/words.ts'
import { hasApproved, wasApprovedInFull } from '../store/minutes-notes.ts'
import { readRecordChain, readSeals } from '../store/seals.ts'
import { fileFormat } from '../minutes/format.ts'
import { canonical } from '../minutes/hashes.ts'
import { addressFor } from './editing.ts'
import { personsFor } from './elected.ts'
import { type KeyRequest, keyRoute } from './route.ts'
import type { Opened } from './shelf.ts'
import { attendanceTable, questionTable } from '../documents/minutes/table.ts'

type Found = Opened & KeyRequest & Readonly<{ printing: Printing; query: string; isOnlyFull: boolean }>
type Piece = string | Uint8Array
type Write = (found: Found, words: Words, brand: Brand | null) => Iterable<Piece> | AsyncIterable<Piece>

const page: Write = async function* (
  { minutes, head, caller, sql, read, shelf, printing, query, isOnlyFull },
  words,
  brand,
) {
  const isSigned = minutes.text !== null && minutes.wrong.length === 0
  const mayAdd = isSigned && isOneOf(caller, minutesWriters)
  const mayEdit = mayAdd
    ? !isApproved(minutes.notes)
    : isSigned && isOneOf(caller, ['readingOrganiser', 'clerk'])
  const editAddress = mayEdit ? addressFor(caller, 'minutes.write') : null
  const adding = mayAdd
    ? { hasApproved: await read(() => hasApproved(sql, caller.meeting, minutes.facts.version, caller.id)) }
    : null
  const mayAttend = isOneOf(caller, keyHolders)
  const form = JSON.stringify(['page', words.language, adding, editAddress, brand, mayAttend, query])
  yield shelf.written(minutes, form, () =>
    minutesPage(head, minutes, printedMinutes(minutes, minutesTexts(words.language), printing), {
      words,
      brand,
      adding,
      editAddress,
      mayAttend,
      printing,
      isOnlyFull,
      isCrowded: hasCrowd(minutes.facts),
    }),
  )
}

const text: Write = ({ minutes, shelf, printing, query }, { language }) => {
  const t = minutesTexts(language)
  const write = (): string => textOf(printedMinutes(minutes, t, printing), t)
  return [shelf.written(minutes, `text ${language}${query}`, write)]
}

const docx: Write = async function* ({ minutes, shelf, printing, query }, { language }, brand) {
  const t = minutesTexts(language)
  const { docxOf } = await import('../documents/word/docx.ts')
  yield await shelf.packed(minutes, JSON.stringify([language, query, brand]), () =>
    docxOf(printedMinutes(minutes, t, printing), t, brand),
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
const sealedLines = documentRoute({
  path: 'minutes.lines.json',
  summary: "Downloads the transcript's sealed lines.",
  allows: minutesReaders,
  file: 'lines.json',
  type: 'application/json',
  async open({ sql, read, caller }) {
    const { head } = (await read(() => readHead(sql, caller.meeting))) ?? {}
    const last = (await read(() => readSeals(sql, caller.meeting))).at(-1)
    return head && last ? { head, write: () => lineList({ head, sql, read }, last.id) } : null
  },
})

const signature: Write = ({ minutes }) => [
  `${Buffer.from(minutes.signature?.signature ?? '', 'base64url').toString('base64')}\n`,
]

/** Minutes that were approved before there was a short form keep to what was approved. */
const hasOnlyFullVersion = async ({ sql, read }: KeyRequest, { minutes }: Opened): Promise<boolean> =>
  isApproved(minutes.notes) &&
  (await read(() => wasApprovedInFull(sql, minutes.facts.meeting.id, minutes.facts.version)))

const minutesRoute = ({ write, ...form }: DocumentName & { write: Write }): DocumentRoute =>
  documentRoute({
    ...form,
    allows: minutesReaders,
    policy: minutesPolicy,
    async open(request, asked) {
      const { sql, read, shelf, caller } = request
      const opened = await shelf.open(sql, read, caller.meeting)
      if (!opened || (write === signature && !opened.minutes.signature)) return null
      // A list that is misspelt would be printed, with all its names.
      if (asked.getAll('without').some((one) => !nameLists.some((list) => list === one)))
        return { status: 422, refusal: () => `"without" takes ${nameLists.join(', ')}` }
      const without = nameLists.filter((list) => asked.getAll('without').includes(list))
      const persons = await personsFor(asked, request, opened.minutes)
      if ('refusal' in persons) return persons
      const isOnlyFull = await hasOnlyFullVersion(request, opened)
      const isShort = asked.get('form') === 'short' && !isOnlyFull
      const withAttendance = isShort && asked.get('with') === 'attendance'
      const printing = { without, persons, isShort, withAttendance }
      // What is written is kept with its minutes. A print with particulars is for one reader, and gets a copy of its own.
      const minutes = persons.length > 0 ? { ...opened.minutes } : opened.minutes
      return {
        head: opened.head,
        async *write(words, brand) {
          yield* write(
            { ...opened, ...request, minutes, printing, query: queryOf(printing), isOnlyFull },
            words,
            brand,
          )
        },
      }
    },
  })

/** Those invited to the approving meeting get the document alone: not its transcript, its papers or its files. */
const attachedMinutes = documentRoute({
  path: 'minutes.attached',
  summary: 'Shows the earlier minutes that an item attaches.',
  allows: participants,
  file: null,
  type: pageType,
  policy: minutesPolicy,
  async open(request, asked) {
    const { sql, read, shelf, caller } = request
    const all = await read(() => listAttachedMinutes(sql, caller.meeting))
    const attached = all.find(({ item }) => String(item) === asked.get('item'))
    const opened = attached && (await shelf.open(sql, read, attached.meeting))
    if (!attached || !opened?.minutes.text) return null
    const { head, minutes } = opened
    const isShort = asked.get('form') === 'short' && !(await hasOnlyFullVersion(request, opened))
    const fullAddress = isShort ? `minutes.attached?item=${attached.item}` : null
    return {
      head,
      async *write(words, brand) {
        const form = JSON.stringify(['attached', words.language, brand, fullAddress])
        yield shelf.written(minutes, form, () => {
          const printed = printedMinutes(minutes, minutesTexts(words.language), { isShort })
          return attachedPage(head, printed, { words, brand, facts: minutes.facts, fullAddress })
        })
      },
    }
  },
})

/** The minutes of an assembly: a page, a text, and files (docs/chair/minutes.md). */
export const minutesRoutes = [
  minutesRoute({
    path: 'minutes',
    summary: 'Shows the full version of the minutes, or with `form=short` the minutes.',
    file: null,
    type: pageType,
    write: page,
  }),
  minutesRoute({
    path: 'minutes.txt',
    summary: 'Downloads the minutes as text.',
    file: 'minutes.txt',
    type: 'text/plain; charset=utf-8',
    write: text,
  }),
  minutesRoute({
    path: 'minutes.docx',
    summary: 'Downloads the minutes for Word.',
    file: 'minutes.docx',
    type: docxType,
    write: docx,
  }),
  minutesRoute({
    path: 'minutes.csv',
    summary: 'Downloads the attendance.',
    file: 'attendance.csv',
    type: tableType,
    write: ({ minutes, shelf }) => [
      shelf.written(minutes, 'attendance', () => attendanceTable(minutes.facts)),
    ],
  }),
  minutesRoute({
    path: 'minutes.questions.csv',
    summary: 'Downloads the questions and their results.',
    file: 'questions.csv',
    type: tableType,
    write: ({ minutes }) => [questionTable(minutes)],
  }),
  minutesRoute({
    path: 'minutes.json',
    summary: 'Downloads the signed minutes, for verifying.',
    file: 'minutes.json',
    type: 'application/json',
    write: data,
  }),
  minutesRoute({
    path: 'minutes.sig',
    summary: "Downloads the minutes' signature.",
    file: 'minutes.sig',
    type: 'text/plain; charset=utf-8',
    write: signature,
  }),
  sealedLines,
  attachedMinutes,
  // A page that was not let in cannot tell an assembly from a plain meeting, which has no minutes.
  keyRoute({
    method: 'GET',
    path: 'documents.json',
    summary: 'Says whether there are minutes.',
    allows: participants,
    unknown: 'There is no such meeting',
    async handle({ sql, read, caller }) {
      const sealed = await read(
        () =>
          sql`select from plenum.seal join plenum.assembly using (meeting_id) where meeting_id = ${caller.meeting} limit 1`,
      )
      return { hasMinutes: sealed.length > 0 }
    },
  }),
] as const
