// The items of the minutes as a form. Decisions stand between the fields.

import { type Markup, markup } from '../../../edge/html/markup.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { fieldName, reportName, taskFields } from '../../minutes/restated/fields.ts'
import { faultOfWording } from '../../minutes/restated/refusals.ts'
import type { Statement } from '../../minutes/restated/statements.ts'
import { ownQuestion, resultOf } from '../decision/decision.ts'
import { blocksMarkup } from '../minutes/block-markup.ts'
import { entriesOf, type Entry } from '../minutes/entries.ts'
import { fateBlocks } from '../minutes/follow-up.ts'
import { subjectText } from '../minutes/restated.ts'
import type { Vote } from '../minutes/votes.ts'
import {
  allFields,
  control,
  type Editing,
  fieldsAt,
  folded,
  isTyped,
  labelled,
  labelledRow,
  optionalRow,
  storedMarkup,
  textArea,
} from './controls.ts'

function openingMarkup(editing: Editing, { id, label, title }: MinutesItem): Markup {
  const { t } = editing
  const [field] = fieldsAt(editing, ['title'], { id })
  // A title that is a decision's wording is corrected there.
  const wording = editing.votes
    .filter(({ poll }) => poll.item === id)
    .flatMap(({ poll }) => fieldsAt(editing, ['wording'], { id: poll.id }))
    .find((one) => one.was === field?.value && !faultOfWording(editing.facts, editing.circulation, one))
  const nominees = allFields(editing, 'nominee')
    .filter((one) => one.id === id)
    .map((one) =>
      control(editing, one, [
        ['', t('labelled', { label: t('nominee.label'), text: one.name ?? '' })],
        ['mistake', t('labelled', { label: t('restated.nominee'), text: one.name ?? '' })],
      ]),
    )
  return markup`<h2 class="item">${field && !wording ? labelled(subjectText(editing.facts, field, t), control(editing, field)) : markup`${label} <bdi lang="">${wording?.value ?? title}</bdi>`}</h2>
${nominees.length > 0 ? markup`<div class="row chips">${nominees}</div>` : null}`
}

function reportMarkup(editing: Editing, { id, title, notes }: MinutesItem): Markup {
  const { t, typed } = editing
  const name = reportName(id)
  const stored = typed.has(name) ? markup` data-stored="${notes}"` : null
  const attributes = markup`name="${name}"${stored} aria-label="${t('labelled', { label: t('notes'), text: title })}"`
  const late = editing.lateNotes.get(id)
  const offer = markup`<div class="late"><b>${t('write.late')}</b><p class="written" lang="" dir="auto">${late ?? ''}</p>
<button type="button" data-takes="${name}">${t('write.takeLate')}</button></div>`
  return markup`${labelled(t('notes'), textArea(attributes, typed.get(name) ?? notes))}${storedMarkup(editing, name, notes)}${late && !typed.has(name) ? offer : null}\n`
}

/** A wording that was refused stays in view, but is not sent again. */
function correctingMarkup(editing: Editing, wording: Statement, correction: Statement): Markup {
  const { facts, circulation, t } = editing
  const fault = faultOfWording(facts, circulation, wording)
  const typed = editing.typed.get(fieldName(wording))
  if (!fault) {
    const field = markup`${labelledRow(editing, [wording])}<p class="hint">${t(circulation.isSent ? 'write.rewordSent' : 'write.rewordAbout')}</p>`
    return markup`${folded(t('write.reword'), typed !== undefined, field)}${optionalRow(editing, t('correct'), [correction])}`
  }
  const refused = typed ? labelled(t('write.unsavedWording'), textArea(markup`readonly`, typed)) : null
  const isOpen = refused !== null || correction.value !== '' || isTyped(editing, correction)
  return markup`${folded(t('correct'), isOpen, markup`<p class="hint">${t(`write.${fault}`)}</p>${refused}${labelledRow(editing, [correction])}`)}`
}

function decisionMarkup(editing: Editing, vote: Vote): Markup | null {
  const { t } = editing
  const [wording, correction] = fieldsAt(editing, ['wording', 'correction'], { id: vote.poll.id })
  if (!wording || !correction) return null
  const { outcome, words, figures, isAdopted } = resultOf(vote, editing)
  const question = words === '' ? ownQuestion(vote) : ''
  const [put, aside] = vote.poll.decision?.kind === 'motion' ? [words || question, ''] : [words, question]
  const shown = wording.value === wording.was ? put : wording.value
  return markup`${blocksMarkup([{ type: 'outcome', outcome, words: shown, details: [aside, figures].filter(Boolean), isAdopted }], t)}
${correctingMarkup(editing, wording, correction)}`
}

function endMarkup(editing: Editing, item: MinutesItem): Markup {
  const { facts, votes, t } = editing
  const { id } = item
  const fate = fateBlocks(facts, item, votes, t).filter(({ type }) => type === 'lines')
  const added = allFields(editing, 'task').flatMap((task) => (task.under === id ? (task.id ?? []) : []))
  return markup`${blocksMarkup(fate, t)}${optionalRow(editing, t('write.addMover'), fieldsAt(editing, ['mover', 'seconder'], { id }))}
${labelledRow(editing, fieldsAt(editing, ['owner', 'due'], { id }))}
${added.map((task) => labelledRow(editing, fieldsAt(editing, taskFields, { id: task })))}
${optionalRow(editing, t('write.addTask'), fieldsAt(editing, taskFields, { under: id }))}`
}

function entryMarkup(editing: Editing, entry: Entry): Markup | null {
  const { type, item } = entry
  switch (type) {
    case 'opening':
      return openingMarkup(editing, item)
    case 'report':
      return reportMarkup(editing, item)
    case 'vote':
      return decisionMarkup(editing, entry.vote)
    case 'note':
      return labelledRow(editing, fieldsAt(editing, ['note'], { id: entry.note.id }))
    case 'task': {
      const hasReport =
        item.notes !== '' || editing.lateNotes.has(item.id) || editing.typed.has(reportName(item.id))
      return markup`${labelledRow(editing, fieldsAt(editing, taskFields, { id: item.id }))}${hasReport ? reportMarkup(editing, item) : null}`
    }
    case 'fate':
      return endMarkup(editing, item)
    case 'lastText':
    case 'formalAct':
    case 'substitution':
    case 'break':
      return null
  }
}

export const itemFields = (editing: Editing): Markup =>
  markup`${entriesOf(editing.facts, editing.votes).map((entry) => entryMarkup(editing, entry))}`
