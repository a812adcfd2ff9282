import { minutesReaders } from '../../access/caller.ts'
import type { Brand } from '../../edge/branding/brand.ts'
import { chooseForms, hasExtracts } from '../documents/short/choose.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { choicesOf, type Excerpt, extractOf, outside } from '../documents/short/extract.ts'
import { extractPage, formPage, minutesPolicy } from '../documents/minutes/page.ts'
import type { MinutesTexts } from '../documents/minutes/wording.ts'
import type { Minutes } from '../minutes/facts.ts'
import { type DocumentName, type DocumentRoute, documentRoute, docxType, pageType } from './document-route.ts'
import type { Words } from '../documents/record/words.ts'
import { particularsFor, personsFor } from './elected.ts'
import type { KeyRequest } from './route.ts'
import type { Opened } from './shelf.ts'

type Fault = 'notYet' | 'noItem'
type Writing = Readonly<{ words: Words; t: MinutesTexts; brand: Brand | null }>
type Asked = Opened & KeyRequest
type Found = Opened & Readonly<{ excerpt: Excerpt; query: string }>
type Write = (found: Found, writing: Writing) => string | Promise<Uint8Array>

/** The items that a query asks for, or why there is no such extract. */
function itemsIn(query: URLSearchParams, minutes: Minutes): Set<number> | Fault {
  if (!hasExtracts(minutes)) return 'notYet'
  const known = choicesOf(minutes.facts).map((item) => `${item === outside ? outside : item.id}`)
  const asked = query.getAll('item')
  return asked.length > 0 && asked.every((id) => known.includes(id)) ? new Set(asked.map(Number)) : 'noItem'
}

const document = ({ head }: Opened, write: (writing: Writing) => ReturnType<Write>) => ({
  head,
  async *write(words: Words, brand: Brand | null) {
    yield await write({ words, brand, t: minutesTexts(words.language) })
  },
})

async function choosePage(
  asked: Asked,
  fault: Fault | null,
  isSaved: boolean,
): Promise<ReturnType<typeof document>> {
  const { head, minutes } = asked
  const persons = await particularsFor(asked, minutes)
  return document(asked, ({ t, brand }) => {
    const forms = chooseForms(minutes, { persons, isSaved, fault: fault && t(`choose.${fault}`) }, t)
    return formPage(head, t('choose'), forms, { t, brand, facts: minutes.facts })
  })
}

const extractRoute = ({ write, file, ...form }: DocumentName & { write: Write }): DocumentRoute =>
  documentRoute({
    ...form,
    file,
    allows: minutesReaders,
    policy: minutesPolicy,
    async open(request, query) {
      const { sql, read, shelf, signer, publicUrl, caller } = request
      const opened = await shelf.open(sql, read, caller.meeting)
      if (!opened) return null
      const asked = { ...request, ...opened }
      const items = itemsIn(query, opened.minutes)
      if (typeof items === 'string')
        return file === null
          ? await choosePage(asked, items, false)
          : { status: 422, refusal: ({ language }) => minutesTexts(language)(`choose.${items}`) }
      const persons = await personsFor(query, request, opened.minutes)
      if ('refusal' in persons) return persons
      const checkAt = publicUrl && `${publicUrl}/meeting/${caller.meeting}/check`
      const excerpt = { items, persons, signer, checkAt }
      return document(opened, (writing) =>
        write({ ...opened, excerpt, query: `?${query.toString()}` }, writing),
      )
    },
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
    async open(request, query) {
      const { sql, read, shelf, caller } = request
      const opened = await shelf.open(sql, read, caller.meeting)
      return opened && (await choosePage({ ...request, ...opened }, null, query.has('saved')))
    },
  }),
  extractRoute({
    path: 'minutes.extract',
    summary: 'Shows an extract.',
    file: null,
    type: pageType,
    write: ({ head, minutes, excerpt, query }, { words, t, brand }) =>
      extractPage(head, extractOf(minutes, excerpt, t).printed, { words, brand, query }),
  }),
  extractRoute({
    path: 'minutes.extract.docx',
    summary: 'Downloads an extract for Word.',
    file: 'extract.docx',
    type: docxType,
    write: async ({ minutes, excerpt }, { t, brand }) => {
      const { docxOf } = await import('../documents/word/docx.ts')
      return await docxOf(extractOf(minutes, excerpt, t).printed, t, brand)
    },
  }),
  extractRoute({
    path: 'minutes.extract.json',
    summary: 'Downloads a signed extract, for verifying.',
    file: 'extract.json',
    type: 'application/json',
    write: ({ minutes, excerpt }, { t }) =>
      `${JSON.stringify(extractOf(minutes, excerpt, t).file, null, 2)}\n`,
  }),
] as const
