import { isOneOf, keyHolders, minutesReaders, minutesWriters, participants } from '../../access/caller.ts'
import { minutesTexts, nameLists, type Printing } from '../documents/minutes/document.ts'
import { attachedPage, minutesPage, minutesPolicy, queryOf } from '../documents/minutes/page.ts'
import { printedMinutes } from '../documents/short/document.ts'
import { isForFrenchCoOwners } from '../documents/short/law.ts'
import { hasCrowd } from '../documents/short/people.ts'
import { textOf } from '../documents/minutes/text.ts'
import { printedFacts } from '../minutes/printed.ts'
import { isApproved } from '../minutes/versions.ts'
import { listAttachedMinutes, readChangedVersions } from '../store/attached-minutes.ts'
import { readHead } from '../store/record.ts'
import {
  type DocumentName,
  type DocumentRoute,
  documentRoute,
  docxType,
  pageType,
  type Refused,
  tableType,
} from './document-route.ts'
import { hasApproved } from '../store/minutes-notes.ts'
import { readSeals } from '../store/seals.ts'
import { lineList, signedFileTexts } from '../documents/minutes-files.ts'
import { canonical } from '../minutes/hashes.ts'
import { addressFor } from './editing.ts'
import { personsFor } from './elected.ts'
import { type KeyRequest, keyRoute, languageOf } from './route.ts'
import { attendanceTable, questionTable } from '../documents/minutes/table.ts'
import {
  asDocument,
  type MinutesRequest,
  type Piece,
  type Rendered,
  streamPieces,
  threadedOnMinutes,
} from './minutes-job.ts'
import { cautions } from '../documents/minutes/block.ts'
import { sinceSentTexts } from '../documents/minutes/since-sent.ts'
import { readSending } from './send-minutes.ts'

type Found = MinutesRequest & Readonly<{ printing: Printing; query: string; isOnlyFull: boolean }>
type Write = (found: Found) => Piece[] | Promise<Piece[]>

const page: Write = async ({
  minutes,
  head,
  caller,
  sql,
  read,
  shelf,
  printing,
  query,
  isOnlyFull,
  words,
  brand,
  isKeyShown,
}) => {
  const isSigned = minutes.hash !== null && minutes.wrong.length === 0
  const mayAdd = isSigned && isOneOf(caller, minutesWriters)
  const mayEdit = mayAdd
    ? !isApproved(minutes.notes)
    : isSigned && isOneOf(caller, ['readingOrganiser', 'clerk'])
  const editAddress = mayEdit ? addressFor(caller, 'minutes.write') : null
  const adding = mayAdd
    ? {
        person: caller.id,
        hasApproved: await read(() => hasApproved(sql, caller.meeting, minutes.facts.version, caller.id)),
      }
    : null
  const sending = isSigned ? await read(() => readSending(sql, caller)) : null
  const isOrganiser = isOneOf(caller, ['readingOrganiser', 'editingOrganiser', 'clerk'])
  const overview = isOrganiser ? `../../../organise#meeting/${caller.meeting}` : null
  const backAddress = isOneOf(caller, keyHolders) ? './' : overview
  const form = JSON.stringify([
    'page',
    words.language,
    adding,
    editAddress,
    sending,
    brand,
    backAddress,
    isKeyShown,
    query,
  ])
  const bytes = shelf.written(minutes, form, () =>
    minutesPage(head, minutes, printedMinutes(minutes, minutesTexts(words.language), printing), {
      words,
      brand,
      adding,
      editAddress,
      sending,
      backAddress,
      isKeyShown,
      printing,
      isOnlyFull,
      isCrowded: hasCrowd(printedFacts(minutes)) && !isForFrenchCoOwners(minutes.facts),
    }),
  )
  return [bytes]
}

const text: Write = ({ minutes, shelf, printing, query, words: { language } }) => {
  const t = minutesTexts(language)
  const write = (): string => textOf(printedMinutes(minutes, t, printing), t)
  return [shelf.written(minutes, `text ${language}${query}`, write)]
}

const docx: Write = async ({ minutes, shelf, printing, query, words: { language }, brand }) => {
  const t = minutesTexts(language)
  const { docxOf } = await import('../documents/word/docx.ts')
  const bytes = await shelf.packed(minutes, JSON.stringify([language, query, brand]), () =>
    docxOf(printedMinutes(minutes, t, printing), t, brand),
  )
  return [bytes]
}

/** The minutes as JSON, up to the record's lines, which the route streams. */
const data: Write = ({ minutes, shelf }) => {
  const { facts, deflated } = minutes
  const [beforeFacts, beforeLines] = signedFileTexts(minutes)
  return [
    beforeFacts,
    deflated ? { deflated } : shelf.written(minutes, 'facts', () => canonical(facts)),
    beforeLines,
  ]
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
    return head && last ? { head, write: () => lineList(sql, read, caller.meeting, last.id) } : null
  },
})

const signature: Write = ({ minutes }) => [
  `${Buffer.from(minutes.signature?.signature ?? '', 'base64url').toString('base64')}\n`,
]

const attendance: Write = ({ minutes, shelf }) => [
  shelf.written(minutes, 'attendance', () => attendanceTable(printedFacts(minutes))),
]
const questions: Write = ({ minutes }) => [questionTable(minutes)]

const writers = { page, text, docx, attendance, questions, data, signature }
type WriterName = keyof typeof writers

const renderMinutes = threadedOnMinutes(
  'renderMinutes',
  async (
    request,
    writer: WriterName,
  ): Promise<(Rendered & { lastLine: number | undefined }) | Refused | null> => {
    const { asked, head } = request
    if (writer === 'signature' && !request.minutes.signature) return null
    // A list that is misspelt would be printed, with all its names.
    if (asked.getAll('without').some((one) => !nameLists.some((list) => list === one)))
      return { status: 422, refusal: `"without" takes ${nameLists.join(', ')}` }
    const without = nameLists.filter((list) => asked.getAll('without').includes(list))
    const persons = await personsFor(request)
    if ('refusal' in persons) return persons
    const isOnlyFull = request.minutes.wasApprovedInFull === true
    const isShort = asked.get('form') === 'short' && !isOnlyFull
    const withAttendance = isShort && asked.get('with') === 'attendance'
    const printing = { without, persons, isShort, withAttendance }
    // What is written is kept with its minutes. A print with particulars is for one reader, and gets a copy of its own.
    const minutes = persons.length > 0 ? { ...request.minutes } : request.minutes
    const pieces = await writers[writer]({
      ...request,
      minutes,
      printing,
      query: queryOf(printing),
      isOnlyFull,
    })
    return { head, pieces, lastLine: minutes.facts.seals.at(-1)?.line }
  },
)

const minutesRoute = ({ write, ...form }: DocumentName & { write: WriterName }): DocumentRoute =>
  documentRoute({
    ...form,
    allows: minutesReaders,
    policy: minutesPolicy,
    async open(request) {
      const made = await renderMinutes(request, request.caller.meeting, write)
      if (write !== 'data' || !made || 'refusal' in made) return asDocument(made)
      return {
        head: made.head,
        async *write() {
          yield* streamPieces(made)
          yield* lineList(request.sql, request.read, made.head.meeting, made.lastLine)
          yield '}\n'
        },
      }
    },
  })

const renderAttached = threadedOnMinutes(
  'renderAttached',
  (request, item: number, changes: string[]): Rendered | null => {
    const { head, minutes, asked, shelf, words, brand, isKeyShown } = request
    if (!minutes.hash) return null
    const isShort = asked.get('form') === 'short' && !minutes.wasApprovedInFull
    const fullAddress = isShort ? `minutes.attached?item=${item}` : null
    const form = JSON.stringify(['attached', words.language, brand, fullAddress, changes, isKeyShown])
    const bytes = shelf.written(minutes, form, () => {
      const printed = printedMinutes(minutes, minutesTexts(words.language), { isShort })
      const [lead, ...details] = changes
      const blocks = [...cautions(lead ? [{ lead, detail: details.join(' ') }] : []), ...printed.blocks]
      return attachedPage(
        head,
        { ...printed, blocks },
        { words, brand, facts: minutes.facts, fullAddress, isKeyShown },
      )
    })
    return { head, pieces: [bytes] }
  },
)

async function changesByItem({ c, sql, read, caller }: KeyRequest): Promise<Record<number, string[]>> {
  const t = minutesTexts(languageOf(c))
  const attached = await read(() => readChangedVersions(sql, caller.meeting))
  return Object.fromEntries(Array.from(attached, ([item, minutes]) => [item, sinceSentTexts(minutes, t)]))
}

/** Those invited to the approving meeting get the document alone: not its transcript, its papers or its files. */
const attachedMinutes = documentRoute({
  path: 'minutes.attached',
  summary: 'Shows the earlier minutes that an item attaches.',
  allows: participants,
  file: null,
  type: pageType,
  policy: minutesPolicy,
  async open(request, asked) {
    const { sql, read, caller } = request
    const all = await read(() => listAttachedMinutes(sql, caller.meeting))
    const attached = all.find(({ item }) => String(item) === asked.get('item'))
    if (!attached) return null
    const changes = (await changesByItem(request))[attached.item] ?? []
    return asDocument(await renderAttached(request, attached.meeting, attached.item, changes))
  },
})

/** The minutes of an assembly: a page, a text, and files (docs/chair/minutes.md). */
export const minutesRoutes = [
  minutesRoute({
    path: 'minutes',
    summary: 'Shows the full version of the minutes, or with `form=short` the minutes.',
    file: null,
    type: pageType,
    write: 'page',
  }),
  minutesRoute({
    path: 'minutes.txt',
    summary: 'Downloads the minutes as text.',
    file: 'minutes.txt',
    type: 'text/plain; charset=utf-8',
    write: 'text',
  }),
  minutesRoute({
    path: 'minutes.docx',
    summary: 'Downloads the minutes for Word.',
    file: 'minutes.docx',
    type: docxType,
    write: 'docx',
  }),
  minutesRoute({
    path: 'minutes.csv',
    summary: 'Downloads the attendance.',
    file: 'attendance.csv',
    type: tableType,
    write: 'attendance',
  }),
  minutesRoute({
    path: 'minutes.questions.csv',
    summary: 'Downloads the questions and their results.',
    file: 'questions.csv',
    type: tableType,
    write: 'questions',
  }),
  minutesRoute({
    path: 'minutes.json',
    summary: 'Downloads the signed minutes, for verifying.',
    file: 'minutes.json',
    type: 'application/json',
    write: 'data',
  }),
  minutesRoute({
    path: 'minutes.sig',
    summary: "Downloads the minutes' signature.",
    file: 'minutes.sig',
    type: 'text/plain; charset=utf-8',
    write: 'signature',
  }),
  sealedLines,
  attachedMinutes,
  keyRoute({
    method: 'GET',
    path: 'minutes.changes',
    summary: 'Says for each item how the minutes that it attaches have changed since members got them.',
    allows: participants,
    unknown: 'There is no such meeting',
    handle: changesByItem,
  }),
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
