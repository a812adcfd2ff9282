import { minutesEditors } from '../../access/caller.ts'
import { readForm } from '../../edge/http/form.ts'
import { cleanText } from '../../hub/text.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { maxNotes } from '../store/minutes-notes.ts'
import { addEditorsNote, addressFor } from './editing.ts'
import { threadedOnMinutes } from './minutes-job.ts'
import { readerHeaders as headers } from './readers.ts'
import { keyRoute, languageOf } from './route.ts'

const maxNote = 10_000

const hasDecision = threadedOnMinutes('hasDecision', ({ minutes }, poll: number) =>
  minutes.facts.polls.some(({ id, decision }) => id === poll && decision?.outcome),
)

export const noteRoute = keyRoute({
  method: 'POST',
  path: 'minutes',
  summary: 'Corrects or approves the minutes.',
  allows: minutesEditors,
  log: 'minutesCorrected',
  unknown: 'There are no minutes here',
  forbidden: () => 'Only who chairs the meeting and its secretary may do this',
  form: { maxBytes: 64 * 1024 },
  once: true,
  async handle(request, body, formRequest): Promise<Response> {
    const { c, caller } = request
    const form = await readForm(c.req.header('content-type'), body).catch(() => null)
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
    if (kind === 'approval' && caller.type === 'editingOrganiser')
      return c.text('Only the chair, the secretary or a later meeting approves minutes\n', 403, headers)
    const chosen = kind === 'correction' && form?.get('poll')?.toString()
    const poll = chosen ? Number(chosen) : undefined
    if (poll !== undefined && !(await hasDecision(request, caller.meeting, poll)))
      return c.text('"poll" names no decision of these minutes\n', 422, headers)
    const seen = form?.get('seen')?.toString()
    const seenCorrections = form?.get('seenCorrections')?.toString()
    const result = await addEditorsNote(
      { ...request, language: languageOf(c) },
      { kind, text, seen, seenCorrections, poll },
      kind === 'correction' ? 'minutesCorrected' : null,
      formRequest,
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
    const page = c.req.query('form') === 'short' ? 'minutes?form=short' : 'minutes'
    return c.body(null, 303, { ...headers, location: addressFor(caller, page) })
  },
})
