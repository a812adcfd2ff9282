import type { Brand } from '../../edge/brand.ts'
import { chooseForms, hasExtracts } from '../minutes-document/choose.ts'
import { minutesTexts } from '../minutes-document/document.ts'
import { choicesOf, type Excerpt, extractOf, outside } from '../minutes-document/extract.ts'
import { extractPage, formPage, minutesPolicy } from '../minutes-document/page.ts'
import type { MinutesTexts } from '../minutes-document/wording.ts'
import type { Minutes } from '../minutes/facts.ts'
import type { Signer } from '../minutes/sign.ts'
import { type DocumentForm, docxType, pageType } from '../record/routes.ts'
import type { Words } from '../record/words.ts'
import type { Opened, Shelf } from './shelf.ts'

type Fault = 'notYet' | 'noItem'
type Writing = Readonly<{ words: Words; t: MinutesTexts; brand: Brand | null }>
type Found = Opened & Readonly<{ excerpt: Excerpt; query: string }>
type Write = (found: Found, writing: Writing) => string | Promise<Uint8Array>

/** The items that a query asks for, or why there is no such extract. */
function itemsIn(query: URLSearchParams, minutes: Minutes): Set<number> | Fault {
  if (!hasExtracts(minutes)) return 'notYet'
  const known = choicesOf(minutes.facts).map((item) => `${item === outside ? outside : item.id}`)
  const asked = query.getAll('item')
  return asked.length > 0 && asked.every((id) => known.includes(id)) ? new Set(asked.map(Number)) : 'noItem'
}

const choosePage = ({ head, minutes }: Opened, fault: Fault | null, writing: Writing): string =>
  formPage(
    head,
    writing.t('choose'),
    chooseForms(minutes, fault && writing.t(`choose.${fault}`), writing.t),
    writing,
  )

const document = ({ head }: Opened, write: (writing: Writing) => ReturnType<Write>) => ({
  head,
  async *write(words: Words, brand: Brand | null) {
    yield await write({ words, brand, t: minutesTexts(words.language) })
  },
})

/** Extracts of the minutes, as a page and as files, and the page on which they are chosen. */
export function extractForms(shelf: Shelf, signer: Signer | null, publicUrl: string | null): DocumentForm[] {
  const form = (path: string, file: string | null, type: string, write: Write): DocumentForm => ({
    ...{ path, file, type, policy: minutesPolicy },
    async open(sql, read, { meeting }, query) {
      const opened = await shelf.open(sql, read, meeting)
      if (!opened) return null
      const items = itemsIn(query, opened.minutes)
      if (typeof items === 'string')
        return file === null
          ? document(opened, (writing) => choosePage(opened, items, writing))
          : { refusal: ({ language }) => minutesTexts(language)(`choose.${items}`) }
      const excerpt = { items, signer, checkAt: publicUrl && `${publicUrl}/meeting/${meeting}/check` }
      return document(opened, (writing) => write({ ...opened, excerpt, query: `?${query}` }, writing))
    },
  })
  return [
    {
      ...{ path: 'minutes.choose', file: null, type: pageType, policy: minutesPolicy },
      async open(sql, read, { meeting }) {
        const opened = await shelf.open(sql, read, meeting)
        return opened && document(opened, (writing) => choosePage(opened, null, writing))
      },
    },
    form('minutes.extract', null, pageType, ({ head, minutes, excerpt, query }, { words, t, brand }) =>
      extractPage(head, extractOf(minutes, excerpt, t).blocks, { words, brand, query }),
    ),
    form('minutes.extract.docx', 'extract.docx', docxType, async ({ head, minutes, excerpt }, { t }) => {
      const { docxOf } = await import('../minutes-document/docx.ts')
      return await docxOf(head.name, extractOf(minutes, excerpt, t).blocks, t, t('extract'))
    }),
    form(
      'minutes.extract.json',
      'extract.json',
      'application/json',
      ({ minutes, excerpt }, { t }) => `${JSON.stringify(extractOf(minutes, excerpt, t).file, null, 2)}\n`,
    ),
  ]
}
