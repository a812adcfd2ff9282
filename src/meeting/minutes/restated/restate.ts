// The minutes as their write-ups have restated them. No signature covers the result, so it is only for reading.

import type {
  MinutesFacts,
  MinutesItem,
  MinutesPoll,
  Note,
  RestatedDecision,
  RestatedValue,
} from '../facts.ts'
import { shownPoll } from '../mended-entries.ts'
import { shortfallsAt, withAttendance } from './attendance.ts'
import { cutsOnlyCandidates, withCutTitle } from './cut-candidates.ts'
import { candidatesOf, respell } from './spelling.ts'
import { keyOf, type Statement, valueIn } from './statements.ts'
import { sealedValues } from './values.ts'
import { isWording, withWording, wordingAt, wordingsIn } from './wordings.ts'

/** The last statement on each subject, unless it has returned to the sealed value. */
export function changesIn(facts: MinutesFacts, notes: readonly Note[]): RestatedValue[] {
  const all = notes.flatMap(({ restated = [], name, added }) =>
    restated.map((one) => ({ ...one, by: name, at: added })),
  )
  if (all.length === 0) return []
  const sealedValue = sealedValues(facts)
  const last = Array.from(new Map(all.map((one) => [keyOf(one), one])).values(), (one) => ({
    ...one,
    sealed: sealedValue(one),
  }))
  return last.filter(({ value, sealed }) => value !== sealed)
}

function withOfficer(
  facts: MinutesFacts,
  role: 'chair' | 'secretary',
  name: string | undefined,
): MinutesFacts {
  if (name === undefined) return facts
  const { officers, offices, opened } = facts
  const from =
    new Date(Date.parse(opened.slice(0, 19) + 'Z') - 1000).toISOString().slice(0, 19) + opened.slice(19)
  return {
    ...facts,
    ...(role === 'chair' && { chairs: [name] }),
    officers: [...officers.filter((one) => one.role !== role), { name, role }],
    // A term that began before the opening is printed without its times.
    ...(offices && {
      offices: [...offices.filter((one) => one.role !== role), { name, role, from, to: null }],
    }),
  }
}

function withHead(facts: MinutesFacts, changes: readonly Statement[]): MinutesFacts {
  const place = valueIn(changes, 'place')
  const chaired = withOfficer(facts, 'chair', valueIn(changes, 'chair'))
  return {
    ...withOfficer(chaired, 'secretary', valueIn(changes, 'secretary')),
    ...(place !== undefined && {
      details: { association: '', kind: '', timezone: '', ...facts.details, place },
    }),
  }
}

function restateItem(item: MinutesItem, { field, name, value, user, at }: RestatedValue): MinutesItem {
  const { user: _, ...ownerless } = item.followUp ?? {}
  if (field === 'title' || field === 'task') return { ...item, title: value }
  if (field === 'mover' || field === 'seconder') return { ...item, [field]: value }
  if (field === 'owner')
    return { ...item, followUp: { at, ...ownerless, owner: value, ...(user && { user }) } }
  if (field === 'due') return { ...item, followUp: { at, ...item.followUp, due: value } }
  if (field !== 'nominee') return item
  return { ...item, acts: (item.acts ?? []).filter((act) => !('name' in act) || act.name !== name) }
}

function restateItems(items: readonly MinutesItem[], changes: readonly RestatedValue[]): MinutesItem[] {
  const added = changes.flatMap(({ field, id = 0, under }): MinutesItem[] => {
    const parent = field === 'task' && items.find((item) => item.id === under)
    const blank = { title: '', text: '', mover: '', notes: '' }
    return parent
      ? [
          {
            ...blank,
            id,
            parent: parent.id,
            label: parent.label,
            kind: 'other',
            state: 'planned',
            isTask: true,
          },
        ]
      : []
  })
  return [...items, ...added]
    .filter(({ id }) => valueIn(changes, 'task', id) !== '')
    .map((item) => changes.filter(({ id }) => id === item.id).reduce(restateItem, item))
}

/** The titles of a poll's items and of those above them, and its candidates, where they are restated. */
function putAs(sealed: MinutesFacts, poll: MinutesPoll, changes: readonly RestatedValue[]): RestatedValue[] {
  const items = new Set<number | null | undefined>([poll.item, ...(poll.decision?.items ?? [])])
  for (const id of items) items.add(sealed.items.find((item) => item.id === id)?.parent)
  return changes.filter(({ field, id, sealed: was }) =>
    field === 'title' ? items.has(id) : field === 'name' && candidatesOf(poll).includes(was),
  )
}

/** Applies the notes' statements to the facts. `restated` in the result has what was sealed. */
export function restate(sealed: MinutesFacts, notes: readonly Note[]): MinutesFacts {
  const changes = changesIn(sealed, notes)
  const wordings = wordingsIn(notes)
  const corrections = [
    ...changes.flatMap(({ field, id, value, by, at }) =>
      field === 'correction' ? { id, text: value, by, at } : [],
    ),
    ...notes.flatMap(({ poll: id, text, name, added }) =>
      id === undefined ? [] : { id, text, by: name, at: added },
    ),
  ].map((one) => ({ ...one, id: shownPoll(sealed, one.id) }))
  if (changes.length + wordings.length + corrections.length === 0) return sealed
  const cuts = changes.filter((one) => cutsOnlyCandidates(sealed, one))
  const decisionAt = (poll: MinutesPoll): RestatedDecision => ({
    putAs: putAs(sealed, poll, changes).filter((one) => !cuts.includes(one)),
    shortfalls: shortfallsAt(sealed, poll, changes),
    corrections: corrections.filter(({ id }) => id === poll.id),
    wording: wordingAt(poll, wordings),
  })
  const worded = changes.filter(isWording).reduce(withWording, sealed)
  const items = restateItems(worded.items, changes)
  const polls = worded.polls.map((poll) => cuts.reduce(withCutTitle, poll))
  const timedNotes = (sealed.timedNotes ?? []).map((note) => ({
    ...note,
    text: valueIn(changes, 'note', note.id) ?? note.text,
  }))
  const about = valueIn(changes, 'about')
  return {
    ...respell(withHead(withAttendance({ ...worded, items, polls, timedNotes }, changes), changes), changes),
    restated: {
      sealed,
      changes,
      about: about ? Number(about) : null,
      hasDay: valueIn(changes, 'day') !== undefined,
      hasAttendance: changes.some(
        ({ field, value, sealed: was }) =>
          field === 'about' || (field === 'presence' && [value, was].includes('present')),
      ),
      decisions: Object.fromEntries(sealed.polls.map((poll) => [poll.id, decisionAt(poll)])),
    },
  }
}
