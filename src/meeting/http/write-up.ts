import { type Context, Hono } from 'hono'
import { readBody } from '../../edge/http/request-body.ts'
import { brandOf } from '../../edge/branding/brand.ts'
import { readForm } from '../../edge/http/form.ts'
import { cleanText, isAtMost, withoutDirections } from '../../hub/text.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { formPage, minutesPolicy } from '../documents/minutes/page.ts'
import type { MinutesTexts } from '../documents/minutes/wording.ts'
import { maxReport, writeUpForm } from '../documents/minutes/write-up.ts'
import type { Minutes, MinutesItem } from '../minutes/facts.ts'
import { sha256 } from '../minutes/hashes.ts'
import type { Signer } from '../minutes/sign.ts'
import { isApproved, isWriteUp, newestCode, versionCodes, withReports } from '../minutes/versions.ts'
import { address, denyReader, type Reader, readerHeaders as headers } from '../documents/record/readers.ts'
import { pageHeaders, type RecordRouteDeps } from '../documents/record/routes.ts'
import { chooseWords } from '../documents/record/words.ts'
import { addNote, maxWritten, mayAddNotes, type Unadded } from '../store/minutes-notes.ts'
import type { Opened, Shelf } from './shelf.ts'

/** What nginx lets through by default. */
const maxBytes = 1024 * 1024

type Typed = ReadonlyMap<number, string>
type Fault = Unadded | 'long'

const tidy = (text: string): string => withoutDirections(cleanText(text)).trim()

/** The texts that the writer has changed in the version that they had before them, unless they are stored by now. */
function changesIn(
  { facts, text, notes }: Minutes,
  seen: string,
  sent: (item: MinutesItem) => string | undefined,
): { typed: Typed; isStale: boolean } {
  const version = versionCodes(sha256(text ?? ''), notes).indexOf(seen)
  const shown = withReports(facts, notes.filter(isWriteUp).slice(0, Math.max(version, 0))).items
  const changed = withReports(facts, notes).items.flatMap((item, n) => {
    const [own, was, is] = [sent(item), tidy(shown[n]?.notes ?? ''), tidy(item.notes)]
    if (own === undefined || own === is || (version >= 0 && own === was)) return []
    return [{ id: item.id, own, isStale: version < 0 || was !== is }]
  })
  return {
    typed: new Map(changed.map(({ id, own }) => [id, own])),
    isStale: changed.some(({ isStale }) => isStale),
  }
}

/** Why these minutes cannot be written up now; null if they can. */
const obstacleIn = ({ text, wrong, notes }: Minutes): Fault | null =>
  text === null || wrong.length > 0 ? 'closed' : isApproved(notes) ? 'approved' : null

const faultText = (fault: Fault, t: MinutesTexts): string =>
  t(`write.${fault}`, { max: maxReport, ...maxWritten })

/** Shows the form. What could not be saved is in its fields, so that nothing is lost. */
function show(c: Context, { head, minutes }: Opened, typed: Typed, fault: Fault | null): Response {
  const words = chooseWords(c.req.header('accept-language') ?? '')
  const [t, brand] = [minutesTexts(words.language), brandOf(c)]
  const { facts, text, notes } = minutes
  const seen = newestCode(sha256(text ?? ''), notes)
  const form = writeUpForm(
    { facts: withReports(facts, notes), seen, typed, fault: fault && faultText(fault, t) },
    t,
  )
  const status = fault === null ? 200 : fault === 'long' ? 422 : 409
  return c.body(
    formPage(head, t('write'), form, { t, brand }),
    status,
    pageHeaders(words, minutesPolicy(brand)),
  )
}

/** The page on which the chair and the secretary write the reports up, until the minutes are approved. */
export function writeUpRoutes({ sql, readers }: RecordRouteDeps, shelf: Shelf, signer: Signer | null): Hono {
  const save = async (c: Context, opened: Opened, reader: Reader): Promise<Response> => {
    const { minutes } = opened
    const body = await readers.ifStillValid(c, reader, readBody(c, maxBytes, reader))
    if (!body) return c.text(`at most ${maxBytes} bytes: go back, and shorten the reports\n`, 413, headers)
    const form = await readForm(c.req.header('content-type'), body, minutes.facts.items.length + 1).catch(
      () => null,
    )
    if (!form) return c.text('This is no form with a text for each item\n', 422, headers)
    const { typed, isStale } = changesIn(minutes, form.get('seen')?.toString() ?? '', ({ id }) => {
      const sent = form.get(`item-${id}`)
      return sent && tidy(sent.toString())
    })
    const reports = Array.from(typed, ([item, text]) => ({ item, text }))
    const saved = (): Response => c.body(null, 303, { ...headers, location: 'minutes' })
    if (reports.length === 0) return saved()
    const isLong = reports.some(({ text }) => !isAtMost(text, maxReport))
    const fault = obstacleIn(minutes) ?? (isStale ? 'stale' : isLong ? 'long' : null)
    if (fault) return show(c, opened, typed, fault)
    const { meeting } = reader
    const seen = newestCode(sha256(minutes.text ?? ''), minutes.notes)
    const note = { meeting, kind: 'writeup', text: '', by: reader, reports, seen } as const
    const result = await addNote(sql, readers.read, note, signer)
    if (result === 'added') return saved()
    return show(c, (await shelf.open(sql, readers.read, meeting)) ?? opened, typed, result)
  }
  return new Hono().on(['GET', 'POST'], `${address}/minutes.write`, async (c) => {
    const answer = await readers.open(c, async (reader) => {
      if (!(await mayAddNotes(sql, readers.read, reader)))
        return c.text('Only who chairs the meeting and its secretary may do this\n', 403, headers)
      const opened = await shelf.open(sql, readers.read, reader.meeting)
      if (!opened) return null
      return c.req.method === 'POST'
        ? await save(c, opened, reader)
        : show(c, opened, new Map(), obstacleIn(opened.minutes))
    })
    return typeof answer === 'string' ? denyReader(c, answer, 'There are no minutes here') : answer
  })
}
