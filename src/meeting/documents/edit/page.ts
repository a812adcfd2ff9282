// The page on which minutes are edited. It looks like the minutes themselves.

import type { Brand } from '../../../edge/branding/brand.ts'
import { inlinePolicy } from '../../../edge/html/document.ts'
import { beginning, ending } from '../../../edge/html/html.ts'
import { Markup, markup } from '../../../edge/html/markup.ts'
import type { Language } from '../../../texts/languages.ts'
import type { Minutes } from '../../minutes/facts.ts'
import { type EditFault, maxReport, type Typed } from '../../minutes/restated/edit.ts'
import { fieldName, fieldsOf, generalCorrection, type Listed } from '../../minutes/restated/fields.ts'
import { maxLengthOf } from '../../minutes/restated/refusals.ts'
import { newestCode } from '../../minutes/versions.ts'
import { maxWritten, type Unadded } from '../../store/minutes-notes.ts'
import { associationOf } from '../minutes/head.ts'
import { barMarkup, correctionForm, styleOf } from '../minutes/page.ts'
import { subjectText } from '../minutes/restated.ts'
import { subjectOf } from '../minutes/votes.ts'
import { headerWithTools } from '../record/page.ts'
import { shortWording } from '../short/texts.ts'
import { type Editing, folded, isTyped, labelled, textArea } from './controls.ts'
import { headFields } from './head.ts'
import { itemFields } from './items.ts'
import { script } from './script.ts'
import { draftNotice, lastCorrection } from '../minutes/draft-notice.ts'

const style = `
html { scroll-padding-top: 5rem; }
.minutes-bar { position: sticky; top: 0; z-index: 1; border-bottom: 1px solid var(--line); }
main { padding-bottom: 3rem; }
#edit .row { display: flex; flex-wrap: wrap; align-items: end; gap: 0 var(--s2); }
#edit label { display: block; margin-top: var(--s3); }
#edit .of-search { max-width: 24rem; }
#edit :is(input, select, textarea) { min-height: 2.4rem; padding: var(--s1) var(--s2); }
#edit textarea { display: block; field-sizing: content; }
#edit .row > label { flex: 1 1 9rem; min-width: 0; }
#edit .row > :is(.of-day, .of-start, .of-end, .of-due, .of-about) { flex: 1 1 9.5rem; max-width: 11rem; }
#edit .row > .of-task { flex: 2 1 16rem; }
#edit label > span:first-child { display: block; margin-bottom: var(--s1); font-size: var(--small); font-weight: 500; }
#edit :is(h2.item, .end) { margin-top: var(--s4); padding-top: var(--s4); border-top: 1px solid var(--line); }
#edit h2 label { margin-top: 0; }
#edit .outcome { margin-top: var(--s4); }
#edit .hint { color: var(--soft); font-size: var(--small); }
#edit .chips :is(select, .fixed) { width: auto; margin-top: var(--s2); max-width: 100%; padding: var(--s2) var(--s3); border-radius: 1.2rem; field-sizing: content; }
#edit .chips :is(.fixed, select:has([value='present']:checked)) { border-color: var(--accent); background: var(--accent-soft); }
#edit details:not([open]) { display: inline-block; margin-inline-end: var(--s3); }
main summary { display: block; width: fit-content; padding: var(--s2) 0; color: var(--accent); font-size: var(--small); text-decoration: underline; cursor: pointer; }
.stored { display: block; flex-basis: 100%; }
.chips > span { max-width: 100%; }
.late { display: grid; justify-items: start; gap: var(--s2); margin-top: var(--s2); padding: var(--s3); border: 1px solid var(--edge); border-radius: .6rem; }
`

export const editPolicy = (brand: Brand | null): string =>
  `${inlinePolicy(styleOf(brand) + style, script, true)}; connect-src 'self'`

export type Fault = EditFault | Readonly<{ type: Unadded }>

/** `typed` is what could not be saved, and `fault` why. `back` is the address of the minutes. */
type EditPage = Pick<Editing, 'circulation' | 'lateNotes'> &
  Readonly<{
    roll: readonly Listed[]
    typed: Typed
    fault: Fault | null
    language: Language
    brand: Brand | null
    back: string
    /** Whose draft the form keeps. */
    person: number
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
      .join(t.sign(';')),
  })
}

const generalField = (minutes: Minutes, editing: Editing): Markup | null =>
  folded(
    editing.t('write.correctWhole'),
    isTyped(editing, generalCorrection),
    labelled(
      editing.t('correction'),
      textArea(
        markup`name="correction" data-stored="" ${lastCorrection(minutes)}`,
        editing.typed.get('correction') ?? '',
      ),
    ),
  )

const isLock = (fault: Fault | null): boolean => fault?.type === 'approved' || fault?.type === 'underVote'

/** With autocomplete, Back would put old text beside the newest `seen`, and saving it would undo another editor's work. */
const formMarkup = (minutes: Minutes, editing: Editing, fault: Fault | null): Markup =>
  markup`<form id="edit" method="post" action="minutes.write" enctype="multipart/form-data" autocomplete="off" data-unsaved="${String(editing.typed.size > 0)}">
<input type="hidden" name="seen" value="${newestCode(minutes.hash ?? '', minutes.notes)}">
${fault?.type === 'shortfall' ? markup`<input type="hidden" name="accepted" value="${fault.polls.join()}">` : null}
${headFields(editing)}${itemFields(editing)}<div class="end">${isLock(fault) ? null : generalField(minutes, editing)}<p class="hint">${editing.t('write.about')}</p></div>
</form>\n`

export function editPage(
  minutes: Minutes,
  { roll, typed, fault, language, brand, back, person, ...basis }: EditPage,
): string {
  const wording = shortWording(
    { ...minutes, notes: minutes.notes.map((note) => ({ ...note, restated: [] })) },
    language,
    'member',
  )
  const { facts, t } = wording
  const refused = fault?.type === 'refused' ? fieldName(fault.statement) : null
  const editing = {
    ...wording,
    ...basis,
    fields: fieldsOf(facts, minutes.notes, roll),
    typed,
    refused,
    isStale: fault?.type === 'stale',
  }
  const isLocked = isLock(fault)
  const correction = markup`<div class="add">${correctionForm(minutes, { isShort: true, person, text: typed.get('correction') }, t)}</div>`
  const buttons = isLocked
    ? markup`<a href="${back}">${t('toMinutes')}</a>`
    : markup`<a data-cancels="edit" href="${back}">${t('write.cancel')}</a><button class="main" form="edit">${t(fault?.type === 'shortfall' ? 'write.saveAnyway' : 'write.save')}</button>`
  return [
    beginning(language, `${facts.meeting.name} – ${t('write')}`, styleOf(brand) + style),
    headerWithTools(brand, associationOf(facts), t('minutes'), markup``),
    markup`${barMarkup(isLocked ? '' : t('bar.unapproved'), buttons, t)}<main class="minutes short">
${fault && markup`<p class="provisional" role="alert">${faultText(fault, editing)}</p>`}
${fault === null && basis.lateNotes.size > 0 ? markup`<p class="provisional">${t('write.hasLate')}</p>` : null}
<div id="unreached" hidden><p class="provisional" role="alert">${t('write.unreached')}</p></div>
${draftNotice(minutes, person, 'edit', t)}<h1 lang="" dir="auto">${t('labelled', { label: t('minutes'), text: facts.meeting.name })}</h1>
${isLocked && typed.size === 0 ? null : formMarkup(minutes, editing, fault)}
${isLocked ? correction : null}</main>
<script>${new Markup(script)}</script>\n`.text,
    ending,
  ].join('')
}
