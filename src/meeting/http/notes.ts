import { minutesWriters } from '../../access/caller.ts'
import { readForm } from '../../edge/http/form.ts'
import { cleanText } from '../../hub/text.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { addNote, maxNotes } from '../store/minutes-notes.ts'
import { readerHeaders as headers } from './readers.ts'
import { keyRoute, languageOf } from './route.ts'

const maxNote = 10_000

export const noteRoute = keyRoute({
  method: 'POST',
  path: 'minutes',
  summary: 'Corrects or approves the minutes.',
  allows: minutesWriters,
  unlogged: 'The signed minutes keep it, with its author.',
  unknown: 'There are no minutes here',
  forbidden: () => 'Only who chairs the meeting and its secretary may do this',
  form: { maxBytes: 64 * 1024 },
  async handle({ c, sql, read, signer, caller }, body): Promise<Response> {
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
      read,
      { meeting: caller.meeting, kind, text, by: caller, seen: form?.get('seen')?.toString() },
      signer,
    )
    if (result === 'otherKey')
      return c.text(
        'The server lacks the key that signed these minutes: give it that key, or open and finish the meeting again\n',
        409,
        headers,
      )
    if (result === 'stale') {
      const t = minutesTexts(languageOf(c))
      return c.text(`${t('approveStale')}\n`, 409, headers)
    }
    if (result !== 'added')
      return c.text(`The meeting has to be finished first, and has ${maxNotes} notes at most\n`, 409, headers)
    return c.body(null, 303, { ...headers, location: 'minutes' })
  },
})
