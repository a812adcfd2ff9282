import type { Sql } from 'postgres'
import type { Retry } from '../../db/contention.ts'
import type { Brand } from '../../edge/branding/brand.ts'
import { chooseForms, hasExtracts } from '../documents/minutes/choose.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { electedOf } from '../documents/minutes/elected.ts'
import { choicesOf, type Excerpt, extractOf, outside } from '../documents/minutes/extract.ts'
import { extractPage, formPage, minutesPolicy } from '../documents/minutes/page.ts'
import type { MinutesTexts } from '../documents/minutes/wording.ts'
import type { Minutes } from '../minutes/facts.ts'
import type { Signer } from '../minutes/sign.ts'
import type { Reader } from '../documents/record/readers.ts'
import { type DocumentForm, docxType, pageType } from '../documents/record/routes.ts'
import type { Words } from '../documents/record/words.ts'
import { readParticulars } from '../store/elected.ts'
import { personsFor } from './elected.ts'
import type { Opened, Shelf } from './shelf.ts'

type Fault = 'notYet' | 'noItem'
type Writing = Readonly<{ words: Words; t: MinutesTexts; brand: Brand | null }>
type Asked = Opened & Readonly<{ sql: Sql; read: Retry; reader: Reader }>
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
  const { sql, read, reader, head, minutes } = asked
  const persons = await readParticulars(sql, read, reader, electedOf(minutes))
  return document(asked, ({ t, brand }) => {
    const forms = chooseForms(minutes, { persons, isSaved, fault: fault && t(`choose.${fault}`) }, t)
    return formPage(head, t('choose'), forms, { t, brand })
  })
}

/** Extracts of the minutes, as a page and as files, and the page on which they are chosen. */
export function extractForms(shelf: Shelf, signer: Signer | null, publicUrl: string | null): DocumentForm[] {
  const form = (path: string, file: string | null, type: string, write: Write): DocumentForm => ({
    ...{ path, file, type, policy: minutesPolicy },
    async open(sql, read, reader, query) {
      const opened = await shelf.open(sql, read, reader.meeting)
      if (!opened) return null
      const asked = { sql, read, reader, ...opened }
      const items = itemsIn(query, opened.minutes)
      if (typeof items === 'string')
        return file === null
          ? await choosePage(asked, items, false)
          : { status: 422, refusal: ({ language }) => minutesTexts(language)(`choose.${items}`) }
      const persons = await personsFor(query, asked)
      if ('refusal' in persons) return persons
      const checkAt = publicUrl && `${publicUrl}/meeting/${reader.meeting}/check`
      const excerpt = { items, persons, signer, checkAt }
      return document(opened, (writing) =>
        write({ ...opened, excerpt, query: `?${query.toString()}` }, writing),
      )
    },
  })
  return [
    {
      ...{ path: 'minutes.choose', file: null, type: pageType, policy: minutesPolicy },
      async open(sql, read, reader, query) {
        const opened = await shelf.open(sql, read, reader.meeting)
        return opened && (await choosePage({ sql, read, reader, ...opened }, null, query.has('saved')))
      },
    },
    form('minutes.extract', null, pageType, ({ head, minutes, excerpt, query }, { words, t, brand }) =>
      extractPage(head, extractOf(minutes, excerpt, t).blocks, { words, brand, query }),
    ),
    form('minutes.extract.docx', 'extract.docx', docxType, async ({ head, minutes, excerpt }, { t }) => {
      const { docxOf } = await import('../documents/word/docx.ts')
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
