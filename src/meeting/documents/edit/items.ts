// The items of the minutes as a form. Decisions stand between the fields, as they were sealed.

import { type Markup, markup } from '../../../edge/html/markup.ts'
import type { MinutesItem } from '../../minutes/facts.ts'
import { reportName, taskFields } from '../../minutes/restated/fields.ts'
import { ownQuestion, resultOf } from '../decision/decision.ts'
import { blocksMarkup } from '../minutes/block-markup.ts'
import { entriesOf, type Entry } from '../minutes/entries.ts'
import { fateBlocks } from '../minutes/follow-up.ts'
import type { Vote } from '../minutes/votes.ts'
import {
  allFields,
  control,
  type Editing,
  fieldsAt,
  labelledRow,
  optionalRow,
  storedMarkup,
  textArea,
} from './controls.ts'

function openingMarkup(editing: Editing, { id, label, title }: MinutesItem): Markup {
  const { t } = editing
  const [field] = fieldsAt(editing, ['title'], { id })
  const nominees = allFields(editing, 'nominee')
    .filter((one) => one.id === id)
    .map((one) =>
      control(editing, one, [
        ['', t('labelled', { label: t('nominee.label'), text: one.name ?? '' })],
        ['mistake', t('labelled', { label: t('restated.nominee'), text: one.name ?? '' })],
      ]),
    )
  return markup`<h2 class="item row"><span>${label}</span> ${field ? control(editing, field) : markup`<bdi lang="">${title}</bdi>`}</h2>
${nominees.length > 0 ? markup`<div class="row chips">${nominees}</div>` : null}`
}

function reportMarkup(editing: Editing, { id, title, notes }: MinutesItem): Markup {
  const { t, typed } = editing
  const name = reportName(id)
  const attributes = markup`name="${name}" aria-label="${t('labelled', { label: t('notes'), text: title })}" placeholder="${t('notes')}"`
  return markup`${textArea(attributes, typed.get(name) ?? notes)}${storedMarkup(editing, name, notes)}\n`
}

function decisionMarkup(editing: Editing, vote: Vote): Markup | null {
  const { votes, t } = editing
  if (!vote.poll.decision?.outcome) return null
  const { outcome, words, figures, isAdopted } = resultOf(vote, votes, editing)
  const details = [words === '' ? ownQuestion(vote) : '', figures].filter(Boolean)
  return markup`${blocksMarkup([{ type: 'outcome', outcome, words, details, isAdopted }], t)}
${optionalRow(editing, t('correct'), fieldsAt(editing, ['correction'], { id: vote.poll.id }))}`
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
      const hasReport = item.notes !== '' || editing.typed.has(reportName(item.id))
      return markup`${labelledRow(editing, fieldsAt(editing, taskFields, { id: item.id }))}${hasReport ? reportMarkup(editing, item) : null}`
    }
    case 'fate':
      return endMarkup(editing, item)
    case 'lastText':
      return null
  }
}

export const itemFields = (editing: Editing): Markup =>
  markup`${entriesOf(editing.facts, editing.votes).map((entry) => entryMarkup(editing, entry))}`
