import { minutesReaders } from '../../access/caller.ts'
import { chooseForms, hasExtracts } from '../documents/short/choose.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { choicesOf, type Excerpt, extractOf, outside } from '../documents/short/extract.ts'
import { extractPage, formPage, minutesPolicy } from '../documents/minutes/page.ts'
import type { MinutesTexts } from '../documents/minutes/wording.ts'
import type { Minutes } from '../minutes/facts.ts'
import {
  type DocumentName,
  type DocumentRoute,
  documentRoute,
  docxType,
  pageType,
  type Refused,
} from './document-route.ts'
import { particularsFor, personsFor } from './elected.ts'
import { asDocument, type MinutesRequest, type Rendered, threadedOnMinutes } from './minutes-job.ts'
import { shareBytes } from '../../edge/threads/shared-bytes.ts'

type Fault = 'notYet' | 'noItem'
type Write = (request: MinutesRequest, excerpt: Excerpt, t: MinutesTexts) => string | Promise<Uint8Array>

/** The items that a query asks for, or why there is no such extract. */
function itemsIn(query: URLSearchParams, minutes: Minutes): Set<number> | Fault {
  if (!hasExtracts(minutes)) return 'notYet'
  const known = choicesOf(minutes.facts).map((item) => `${item === outside ? outside : item.id}`)
  const asked = query.getAll('item')
  return asked.length > 0 && asked.every((id) => known.includes(id)) ? new Set(asked.map(Number)) : 'noItem'
}

async function choosePage(request: MinutesRequest, fault: Fault | null, isSaved: boolean): Promise<Rendered> {
  const { head, minutes, words, brand } = request
  const t = minutesTexts(words.language)
  const persons = await particularsFor(request)
  const forms = chooseForms(minutes, { persons, isSaved, fault: fault && t(`choose.${fault}`) }, t)
  return { head, pieces: [formPage(head, t('choose'), forms, { t, brand, facts: minutes.facts })] }
}

const renderChoice = threadedOnMinutes('renderChoice', (request) =>
  choosePage(request, null, request.asked.has('saved')),
)

type WriterName = 'page' | 'docx' | 'data'

const writers: Readonly<Record<WriterName, Write>> = {
  page: ({ head, minutes, asked, words, brand, isKeyShown }, excerpt, t) =>
    extractPage(head, extractOf(minutes, excerpt, t).printed, {
      words,
      brand,
      isKeyShown,
      query: `?${asked.toString()}`,
    }),
  async docx({ minutes, brand }, excerpt, t) {
    const { docxOf } = await import('../documents/word/docx.ts')
    return await docxOf(extractOf(minutes, excerpt, t).printed, t, brand)
  },
  data: ({ minutes }, excerpt, t) => `${JSON.stringify(extractOf(minutes, excerpt, t).file, null, 2)}\n`,
}

const renderExtract = threadedOnMinutes(
  'renderExtract',
  async (request, writer: WriterName): Promise<Rendered | Refused> => {
    const { head, minutes, asked, words, signer, publicUrl, caller } = request
    const t = minutesTexts(words.language)
    const items = itemsIn(asked, minutes)
    if (typeof items === 'string')
      return writer === 'page'
        ? await choosePage(request, items, false)
        : { status: 422, refusal: t(`choose.${items}`) }
    const persons = await personsFor(request)
    if ('refusal' in persons) return persons
    const checkAt = publicUrl && `${publicUrl}/meeting/${caller.meeting}/check`
    return {
      head,
      pieces: [shareBytes(await writers[writer](request, { items, persons, signer, checkAt }, t))],
    }
  },
)

const extractRoute = ({ write, ...form }: DocumentName & { write: WriterName }): DocumentRoute =>
  documentRoute({
    ...form,
    allows: minutesReaders,
    policy: minutesPolicy,
    open: async (request) => asDocument(await renderExtract(request, request.caller.meeting, write)),
  })

/** Extracts of the minutes, as a page and as files, and the page on which they are chosen. */
export const extractRoutes = [
  documentRoute({
    path: 'minutes.choose',
    summary: 'Shows the page on which an extract is chosen.',
    allows: minutesReaders,
    file: null,
    type: pageType,
    policy: minutesPolicy,
    open: async (request) => asDocument(await renderChoice(request, request.caller.meeting)),
  }),
  extractRoute({
    path: 'minutes.extract',
    summary: 'Shows an extract.',
    file: null,
    type: pageType,
    write: 'page',
  }),
  extractRoute({
    path: 'minutes.extract.docx',
    summary: 'Downloads an extract for Word.',
    file: 'extract.docx',
    type: docxType,
    write: 'docx',
  }),
  extractRoute({
    path: 'minutes.extract.json',
    summary: 'Downloads a signed extract, for verifying.',
    file: 'extract.json',
    type: 'application/json',
    write: 'data',
  }),
] as const
