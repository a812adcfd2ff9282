// The page on which minutes are edited. It looks like the minutes themselves.

import type { Brand } from '../../../edge/branding/brand.ts'
import { inlinePolicy } from '../../../edge/html/document.ts'
import { beginning, ending } from '../../../edge/html/html.ts'
import { Markup, markup } from '../../../edge/html/markup.ts'
import type { Language } from '../../../texts/languages.ts'
import type { Minutes } from '../../minutes/facts.ts'
import { type EditFault, maxReport, type Typed } from '../../minutes/restated/edit.ts'
import { fieldName, fieldsOf, type Listed } from '../../minutes/restated/fields.ts'
import { maxLengthOf } from '../../minutes/restated/refusals.ts'
import { newestCode } from '../../minutes/versions.ts'
import { maxWritten, type Unadded } from '../../store/minutes-notes.ts'
import { associationOf } from '../minutes/head.ts'
import { barMarkup, correctionForm, styleOf } from '../minutes/page.ts'
import { subjectText } from '../minutes/restated.ts'
import { subjectOf } from '../minutes/votes.ts'
import { headerWithTools } from '../record/page.ts'
import { shortWording } from '../short/texts.ts'
import { type Editing, folded } from './controls.ts'
import { headFields } from './head.ts'
import { itemFields } from './items.ts'

/**
 * It sends only what has changed, as a long voting list would not fit into a request. It asks before edits are left behind,
 * and stays on the page if the answer could not give them back: without a server, or once the link has ended.
 */
const script = `const form = document.getElementById('edit')
form.onformdata = ({ formData }) => {
  for (const { name, value, dataset } of form.elements) if (value === dataset.stored) formData.delete(name)
}
form.oninput = () => (onbeforeunload = () => true)
document.querySelector('.minutes-bar a').onclick = () => void (onbeforeunload = null)
form.onsubmit = async (event) => {
  event.preventDefault()
  if (form.ariaBusy) return
  form.ariaBusy = 'true'
  const answer = await fetch(form.action, { method: 'HEAD' }).catch(() => null)
  const isLetIn = answer?.status === 200 || answer?.status === 409
  form.ariaBusy = null
  document.getElementById('unreached').hidden = isLetIn
  if (!isLetIn) return scrollTo(0, 0)
  onbeforeunload = null
  form.submit()
}`

const style = `
html { scroll-padding-top: 5rem; }
.minutes-bar { position: sticky; top: 0; z-index: 1; border-bottom: 1px solid var(--line); }
main { padding-bottom: 3rem; }
#edit .row { display: flex; flex-wrap: wrap; align-items: end; gap: .4rem; margin-top: .5rem; }
#edit :is(input, select, textarea) { min-height: 2.4rem; padding: .3rem .6rem; }
#edit > textarea { display: block; margin-top: .4rem; field-sizing: content; }
#edit .row > :is(label, input) { flex: 1 1 9rem; min-width: 0; }
#edit .row > :is(.of-day, .of-start, .of-end, .of-due, .of-about) { flex: 0 1 auto; }
#edit .row > .of-task { flex: 2 1 16rem; }
#edit label > span:first-child { display: block; color: var(--soft); font-size: .8125rem; }
#edit h2.row { align-items: center; margin-top: 1.4rem; }
#edit .chips > :is(select, .fixed) { width: auto; max-width: 100%; padding: .4rem .7rem; border-radius: 1.2rem; field-sizing: content; }
#edit .chips > :is(.fixed, :has([value='present']:checked)) { border-color: var(--accent); background: var(--accent-soft); }
#edit details:not([open]) { display: inline-block; margin-inline-end: .8rem; }
main summary { display: block; width: fit-content; padding: .4rem 0; color: var(--accent); font-size: .9375rem; font-weight: 600; cursor: pointer; }
.stored { display: block; flex-basis: 100%; }
main > details .add { margin-top: 0; }
`

export const editPolicy = (brand: Brand | null): string =>
  `${inlinePolicy(styleOf(brand) + style, script, true)}; connect-src 'self'`

export type Fault = EditFault | Readonly<{ type: Unadded }>

/** `typed` is what could not be saved, and `fault` why. `back` is the address of the minutes. */
type EditPage = Readonly<{
  roll: readonly Listed[]
  typed: Typed
  fault: Fault | null
  language: Language
  brand: Brand | null
  back: string
}>

function faultText(fault: Fault, { facts, votes, t }: Editing): string {
  if (fault.type === 'refused') {
    const { reason, statement } = fault
    const max = reason === 'number' ? facts.entitled + (facts.voteless ?? 0) : maxLengthOf(statement.field)
    return t('write.refused', {
      field: subjectText(facts, statement, t),
      reason: t(`write.${reason}`, { max }),
    })
  }
  if (fault.type !== 'shortfall') return t(`write.${fault.type}`, { max: maxReport, ...maxWritten })
  return t('write.shortfall', {
    subjects: votes
      .filter(({ poll }) => fault.polls.includes(poll.id))
      .map(subjectOf)
      .join('; '),
  })
}

const formMarkup = ({ hash, notes }: Minutes, editing: Editing, fault: Fault | null): Markup =>
  markup`<form id="edit" method="post" action="minutes.write" enctype="multipart/form-data">
<input type="hidden" name="seen" value="${newestCode(hash ?? '', notes)}">
${fault?.type === 'shortfall' ? markup`<input type="hidden" name="accepted" value="${fault.polls.join()}">` : null}
${headFields(editing)}${itemFields(editing)}<p class="closing">${editing.t('write.about')}</p>
</form>
<script>${new Markup(script)}</script>\n`

export function editPage(minutes: Minutes, { roll, typed, fault, language, brand, back }: EditPage): string {
  const wording = shortWording(
    { ...minutes, notes: minutes.notes.map((note) => ({ ...note, restated: [] })) },
    language,
    'member',
  )
  const { facts, t } = wording
  const refused = fault?.type === 'refused' ? fieldName(fault.statement) : null
  const editing = {
    ...wording,
    fields: fieldsOf(facts, minutes.notes, roll),
    typed,
    refused,
    isStale: fault?.type === 'stale',
  }
  const isLocked = fault?.type === 'approved' || fault?.type === 'underVote'
  const correction = markup`<div class="add">${correctionForm(minutes, { isShort: true, isLocked }, t)}</div>`
  const buttons = isLocked
    ? markup`<a href="${back}">${t('toMinutes')}</a>`
    : markup`<a href="${back}">${t('write.cancel')}</a><button class="main" form="edit">${t(fault?.type === 'shortfall' ? 'write.saveAnyway' : 'write.save')}</button>`
  return [
    beginning(language, `${facts.meeting.name} – ${t('write')}`, styleOf(brand) + style),
    headerWithTools(brand, associationOf(facts), t('minutes'), markup``),
    markup`${barMarkup(isLocked ? '' : t('bar.unapproved'), buttons, t)}<main class="minutes short">
${fault && markup`<p class="provisional" role="alert">${faultText(fault, editing)}</p>`}
<div id="unreached" hidden><p class="provisional" role="alert">${t('write.unreached')}</p></div>
<h1 lang="" dir="auto">${t('labelled', { label: t('minutes'), text: facts.meeting.name })}</h1>
${isLocked && typed.size === 0 ? null : formMarkup(minutes, editing, fault)}
${isLocked ? correction : folded(t('write.correctWhole'), false, correction)}</main>\n`.text,
    ending,
  ].join('')
}
