import { type MinutesEditor, minutesEditors } from '../../access/caller.ts'
import { brandOf } from '../../edge/branding/brand.ts'
import { readForm } from '../../edge/http/form.ts'
import { editPage, editPolicy, type Fault } from '../documents/edit/page.ts'
import type { Minutes } from '../minutes/facts.ts'
import { readEdit, type Typed } from '../minutes/restated/edit.ts'
import { fieldsOf } from '../minutes/restated/fields.ts'
import { isApproved, newestCode } from '../minutes/versions.ts'
import { addEditorsNote, addressFor } from './editing.ts'
import { readerHeaders as headers } from './readers.ts'
import { pageHeaders } from './document-route.ts'
import { chooseWords } from '../documents/record/words.ts'
import { readCirculation, readLateNotes } from '../store/edit-basis.ts'
import { readListed } from '../store/minutes-notes.ts'
import { type KeyRequest, keyRoute } from './route.ts'
import { type MinutesRequest, threadedOnMinutes } from './minutes-job.ts'
import { deskIdOf } from '../../secretariat/organiser-id.ts'

type FormPage = Readonly<{ status: 200 | 409 | 422; html: string }>

/** Why these minutes cannot be written up now; null if they can. */
const obstacleIn = ({ hash, wrong, notes }: Minutes): Fault | null =>
  hash === null || wrong.length > 0 ? { type: 'closed' } : isApproved(notes) ? { type: 'approved' } : null

/** Shows the form. What could not be saved is in its fields, so that nothing is lost. */
async function show(
  { sql, read, caller, minutes, words, brand }: MinutesRequest<MinutesEditor['type']>,
  typed: Typed,
  fault: Fault | null,
): Promise<FormPage> {
  const roll = await read(() => readListed(sql, minutes.facts))
  const circulation = await read(() => readCirculation(sql, caller.meeting))
  const lateNotes = await read(() => readLateNotes(sql, minutes))
  const status = fault === null ? 200 : fault.type === 'long' || fault.type === 'refused' ? 422 : 409
  const back = addressFor(caller, 'minutes?form=short')
  return {
    status,
    html: editPage(minutes, {
      roll,
      circulation,
      lateNotes,
      typed,
      fault,
      language: words.language,
      brand,
      back,
      person: caller.type === 'editingOrganiser' ? deskIdOf(caller.organiser) : caller.id,
    }),
  }
}

function answerWith({ c }: KeyRequest, { status, html }: FormPage): Response {
  const words = chooseWords(c.req.header('accept-language') ?? '')
  return c.body(html, status, pageHeaders(words, editPolicy(brandOf(c))))
}

const renderWriteUp = threadedOnMinutes('renderWriteUp', (request: MinutesRequest<MinutesEditor['type']>) =>
  show(request, new Map(), obstacleIn(request.minutes)),
)

const saveWriteUp = threadedOnMinutes(
  'saveWriteUp',
  async (
    request: MinutesRequest<MinutesEditor['type']>,
    type: string | undefined,
    body: Uint8Array,
  ): Promise<FormPage | 'saved' | 'noForm'> => {
    const { sql, read, signer, shelf, caller, minutes } = request
    const { facts, hash, notes } = minutes
    const roll = await read(() => readListed(sql, facts))
    const maxFields =
      fieldsOf(facts, notes, roll).size + facts.items.length + ['seen', 'accepted', 'correction'].length
    const form = await readForm(type, Buffer.from(body), maxFields).catch(() => null)
    if (!form) return 'noForm'
    const sent = new Map(Array.from(form, ([name, value]) => [name, value.toString()]))
    const circulation = await read(() => readCirculation(sql, caller.meeting))
    const { typed, reports, restated, correction, fault } = readEdit(minutes, roll, sent, circulation)
    const isEdited = reports.length + restated.length > 0
    if (!fault && !isEdited && correction === '') return 'saved'
    const obstacle = obstacleIn(minutes) ?? fault
    if (obstacle) return await show(request, typed, obstacle)
    const seen = newestCode(hash ?? '', notes)
    const editor = { ...request, language: request.words.language }
    let result = isEdited
      ? await addEditorsNote(editor, { kind: 'writeup', text: '', reports, restated, seen }, 'minutesEdited')
      : 'added'
    if (result === 'added' && correction !== '')
      result = await addEditorsNote(
        editor,
        { kind: 'correction', text: correction, seen: undefined },
        'minutesCorrected',
      )
    if (result === 'added') return 'saved'
    return await show({ ...request, ...(await shelf.open(sql, read, caller.meeting, signer)) }, typed, {
      type: result,
    })
  },
)

async function save(request: KeyRequest<MinutesEditor['type']>, body: Buffer): Promise<Response | null> {
  const { c, caller } = request
  const result = await saveWriteUp(request, caller.meeting, c.req.header('content-type'), body)
  if (result === 'noForm') return c.text('This is no form with a text for each item\n', 422, headers)
  if (result === 'saved')
    return c.body(null, 303, { ...headers, location: addressFor(caller, 'minutes?form=short') })
  return result && answerWith(request, result)
}

const writeUp = {
  path: 'minutes.write',
  allows: minutesEditors,
  unknown: 'There are no minutes here',
  forbidden: () => 'Only who chairs the meeting and its secretary may do this',
} as const

export const writeUpRoutes = [
  keyRoute({
    ...writeUp,
    method: 'GET',
    summary: 'Shows the form for editing the minutes.',
    knowsSharedReader: true,
    async handle(request) {
      const page = await renderWriteUp(request, request.caller.meeting)
      return page && answerWith(request, page)
    },
  }),
  keyRoute({
    ...writeUp,
    method: 'POST',
    summary: 'Stores a new version of the minutes, until they are approved.',
    log: 'minutesEdited',
    // This is what nginx lets through by default.
    form: { maxBytes: 1024 * 1024, advice: 'go back, and shorten the reports' },
    handle: save,
  }),
] as const
