import { type MinutesEditor, minutesEditors } from '../../access/caller.ts'
import { brandOf } from '../../edge/branding/brand.ts'
import { markup } from '../../edge/html/markup.ts'
import { readForm } from '../../edge/http/form.ts'
import { cleanText, isAtMost, withoutDirections } from '../../hub/text.ts'
import { minutesTexts } from '../documents/minutes/document.ts'
import { correctionForm, formPage, minutesPolicy } from '../documents/minutes/page.ts'
import type { MinutesTexts } from '../documents/minutes/wording.ts'
import { maxReport, writeUpForm } from '../documents/minutes/write-up.ts'
import type { Minutes, MinutesItem } from '../minutes/facts.ts'
import { trimAroundCells } from '../../hub/controls.ts'
import { sha256 } from '../minutes/hashes.ts'
import { isApproved, isWriteUp, newestCode, versionCodes, withReports } from '../minutes/versions.ts'
import { addEditorsNote, addressFor } from './editing.ts'
import { readerHeaders as headers } from './readers.ts'
import { pageHeaders } from './document-route.ts'
import { chooseWords } from '../documents/record/words.ts'
import { maxWritten, type Unadded } from '../store/minutes-notes.ts'
import { type KeyRequest, keyRoute } from './route.ts'
import { type MinutesRequest, threadedOnMinutes } from './minutes-job.ts'

type Typed = ReadonlyMap<number, string>
type Fault = Unadded | 'long'
type FormPage = Readonly<{ status: 200 | 409 | 422; html: string }>

const tidy = (text: string): string => trimAroundCells(withoutDirections(cleanText(text)))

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
function show(
  { caller, head, minutes, words, brand }: MinutesRequest,
  typed: Typed,
  fault: Fault | null,
): FormPage {
  const t = minutesTexts(words.language)
  const { facts, text, notes } = minutes
  const seen = newestCode(sha256(text ?? ''), notes)
  const isLocked = fault === 'approved' || fault === 'underVote'
  const reports =
    isLocked && typed.size === 0
      ? markup`<p>${faultText(fault, t)}</p>`
      : writeUpForm({ facts: withReports(facts, notes), seen, typed, fault: fault && faultText(fault, t) }, t)
  const form = markup`${reports}${isLocked ? markup`<div class="add">${correctionForm(minutes, true, t)}</div>` : null}`
  const status = fault === null ? 200 : fault === 'long' ? 422 : 409
  const back = addressFor(caller, 'minutes?form=short')
  return { status, html: formPage(head, t('write'), form, { t, brand, facts, back }) }
}

function answerWith({ c }: KeyRequest, { status, html }: FormPage): Response {
  const words = chooseWords(c.req.header('accept-language') ?? '')
  return c.body(html, status, pageHeaders(words, minutesPolicy(brandOf(c))))
}

const renderWriteUp = threadedOnMinutes('renderWriteUp', (request) =>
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
    const form = await readForm(type, Buffer.from(body), minutes.facts.items.length + 1).catch(() => null)
    if (!form) return 'noForm'
    const { typed, isStale } = changesIn(minutes, form.get('seen')?.toString() ?? '', ({ id }) => {
      const sent = form.get(`item-${id}`)
      return sent && tidy(sent.toString())
    })
    const reports = Array.from(typed, ([item, text]) => ({ item, text }))
    if (reports.length === 0) return 'saved'
    const isLong = reports.some(({ text }) => !isAtMost(text, maxReport))
    const fault = obstacleIn(minutes) ?? (isStale ? 'stale' : isLong ? 'long' : null)
    if (fault) return show(request, typed, fault)
    const seen = newestCode(sha256(minutes.text ?? ''), minutes.notes)
    const result = await addEditorsNote(
      request,
      { kind: 'writeup', text: '', reports, seen },
      'minutesEdited',
    )
    if (result === 'added') return 'saved'
    return show({ ...request, ...(await shelf.open(sql, read, caller.meeting, signer)) }, typed, result)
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
    summary: 'Shows the form for writing up the reports.',
    knowsSharedReader: true,
    async handle(request) {
      const page = await renderWriteUp(request, request.caller.meeting)
      return page && answerWith(request, page)
    },
  }),
  keyRoute({
    ...writeUp,
    method: 'POST',
    summary: 'Stores the reports, until the minutes are approved.',
    log: 'minutesEdited',
    // This is what nginx lets through by default.
    form: { maxBytes: 1024 * 1024, advice: 'go back, and shorten the reports' },
    handle: save,
  }),
] as const
