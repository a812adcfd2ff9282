// Tells the changed rows of an entry in sentences. Pure functions.

import { clockIn, shortNameOf, type Zone } from '../../secretariat/zone.ts'
import { isDeepStrictEqual } from 'node:util'
import { differingFields, differingPassages, type FieldChange, isRecord } from '../../edge/text/differing.ts'
import { type StoredNominee, usualTerms } from '../../meeting/api.ts'
import { type ActivityTexts, pathWords, valueText } from '../../secretariat/activity/field-words.ts'
import type { StoredChange, StoredEntry } from './read.ts'
import { columnSaidBy, formAt, subjectTellings } from './telling.ts'

/** What the sentences of one entry need beside its rows. `members` and `groups` have names by id. */
export type Telling = Readonly<{
  t: ActivityTexts
  entry: Pick<StoredEntry, 'act' | 'name'>
  zone: Zone
  members: ReadonlyMap<unknown, string>
  groups: ReadonlyMap<unknown, string>
}>

const shownCharacters = 200

export const shortened = (text: string): string =>
  text.length > shownCharacters ? `${text.slice(0, shownCharacters).toWellFormed()}…` : text

export const subjectOf = ({ subject, label, memberName }: StoredChange, t: ActivityTexts): string =>
  t('subject', { subject, label: label ?? '', name: memberName || t('erased') })

/** The ids of this form that the sentences about these rows may name. */
export const idsIn = (changes: readonly StoredChange[], form: 'members' | 'group'): number[] =>
  changes.flatMap(({ subject, before, after }) =>
    differingFields(before, after)
      .filter(({ path }) => formAt(subject, path).form === form)
      .flatMap((field) => [field.before, field.after].flat())
      .filter((id) => typeof id === 'number'),
  )

const isEmpty = (value: unknown): boolean =>
  value === undefined || value === null || value === '' || (Array.isArray(value) && value.length === 0)

/** The day or time that a value is, or null. */
function timeText(value: unknown, { t, zone }: Telling): string | null {
  const [, time] = /^\d{4}-\d\d-\d\d(T[\d:.]+[+-][\d:]+)?$/.exec(String(value)) ?? [null, null]
  if (time === null || Number.isNaN(Date.parse(String(value)))) return null
  const [at, locale] = [new Date(String(value)), t.language === 'en' ? 'en-GB' : t.language]
  const day = { day: 'numeric', month: 'long', year: 'numeric', timeZone: 'UTC' } as const
  if (!time) return at.toLocaleString(locale, day)
  const clock = clockIn(zone, at).toLocaleString(locale, { ...day, hour: '2-digit', minute: '2-digit' })
  return `${clock} ${shortNameOf(zone, at, locale)}`
}

/** The values before and after, as a sentence has them. */
function shownValues(subject: string, field: FieldChange, telling: Telling): string[] {
  const { t, members, groups } = telling
  const { form } = formAt(subject, field.path)
  const values = [field.before, field.after]
  if (form === 'members' || form === 'group') {
    const nameOf = (id: unknown): string => (form === 'group' ? groups : members).get(id) || t('somebody')
    return values.map((ids) => shortened(t.list([ids ?? []].flat().map(nameOf))))
  }
  const words = (value: unknown): string =>
    subject === 'organiser' && field.path[0] === 'role'
      ? t('role', { role: String(value) })
      : valueText(value, field.path, t)
  return differingPassages(words(field.before), words(field.after)).map((passage, side) => {
    const isNumeric = [values[side]].flat().every((one) => ['number', 'boolean'].includes(typeof one))
    return (
      timeText(values[side], telling) ?? (isNumeric ? passage : t('quoted', { text: shortened(passage) }))
    )
  })
}

function nomineeSentences({ before, after }: FieldChange, label: string, t: ActivityTexts): string[] {
  const byPerson = (list: unknown): Map<unknown, StoredNominee> =>
    new Map(((list ?? []) as StoredNominee[]).map((one) => [one.user ?? one.name, one]))
  const [was, is] = [byPerson(before), byPerson(after)]
  return Array.from(new Map([...was, ...is])).flatMap(([person, { name, stands }]) => {
    const former = was.get(person)
    if (differingFields(former, is.get(person)).length === 0) return []
    const standing = former?.stands === stands ? 'other' : stands ? 'stands' : 'nominated'
    return t('nominee', { how: is.has(person) ? standing : 'removed', name, label })
  })
}

/** The sentences of a column that has its own: the message `change.SUBJECT.COLUMN`, or a list of nominees. */
function ownSentences(
  { subject, label, memberName }: StoredChange,
  field: FieldChange,
  telling: Telling,
): string[] | null {
  const { t, entry } = telling
  const column = [subject, ...field.path].join('.')
  if (column === 'item.candidates') return nomineeSentences(field, label ?? '', t)
  if (column === 'item.withdrawals') {
    const count = (side: unknown): number => (side as { names?: unknown[] } | undefined)?.names?.length ?? 0
    const how = count(field.after) > count(field.before) ? 'withdrew' : 'back'
    return [t('nominee', { how, name: entry.name || t('somebody'), label: label ?? '' })]
  }
  const key = `change.${column}`
  if (!t.has(key)) return null
  const how = isEmpty(field.after) || field.after === false ? 'removed' : 'set'
  return [t(key, { how, label: label ?? '', name: memberName || t('somebody') })]
}

function fieldSentence(change: StoredChange, field: FieldChange, telling: Telling): string[] {
  const { t, entry } = telling
  const { form, path } = formAt(change.subject, field.path)
  const isUnset = (value: unknown): boolean => isEmpty(value) || value === false
  if (form === 'derived' || (isUnset(field.before) && isUnset(field.after))) return []
  const words = pathWords(path, t)
  const name = words.at(-1)
  const [before = '', after = ''] = shownValues(change.subject, field, telling)
  const isFlag = typeof (field.after ?? field.before) === 'boolean'
  const how = isEmpty(field.before) ? 'set' : isEmpty(field.after) ? 'removed' : 'replaced'
  const told = isFlag ? { how: 'set', after: t(field.after ? 'yes' : 'no') } : { how, after }
  const sentence =
    name === undefined
      ? t('change.unnamed')
      : t(isRecord(field.before) && isEmpty(field.after) ? 'change.dropped' : 'change', {
          field: name,
          before,
          ...told,
          ...(form === 'opaque' && { how: 'other' }),
        })
  const owner = subjectOf(change, t)
  const place = [owner === entry.name ? '' : owner, ...words.slice(0, -1)].filter(Boolean).join(', ')
  return [place ? t('change.in', { place, sentence }) : sentence]
}

/** The three keys of a threshold read as one phrase, such as "At least 2/3 of all votes". */
function withWordedThreshold(value: unknown, t: ActivityTexts): unknown {
  if (!isRecord(value)) return value
  const { need, base, atLeast, ...rest } = value
  if (!Array.isArray(need) || typeof base !== 'string') return value
  return { need: t('threshold', { share: need.join('/'), base, atLeast: String(atLeast) }), ...rest }
}

/** The innermost values that differ. A part that is gone, such as a majority, is one change. */
function fieldsIn({ path, before, after }: FieldChange, t: ActivityTexts): FieldChange[] {
  const [was, is] = [withWordedThreshold(before ?? {}, t), withWordedThreshold(after, t)]
  if (!isRecord(was) || !isRecord(is))
    return isDeepStrictEqual(before, after) ? [] : [{ path, before, after }]
  return Object.keys({ ...was, ...is }).flatMap((key) =>
    fieldsIn({ path: [...path, key], before: was[key], after: is[key] }, t),
  )
}

/** The sentences about one column of a row. */
export function columnSentences(change: StoredChange, column: string, telling: Telling): string[] {
  if (columnSaidBy[telling.entry.act] === column) return []
  const before = change.before?.[column] ?? (column === 'terms' ? usualTerms : undefined)
  const whole = { path: [column], before, after: change.after?.[column] }
  // A question that is prepared or dropped as a whole is one change, and not one for each of its terms.
  const isInside = column === 'draft' && whole.before !== undefined && whole.after !== undefined
  const own = isInside ? null : ownSentences(change, whole, telling)
  if (own) return own
  const repeatsTitle = ({ path, after }: FieldChange): boolean =>
    path.at(-1) === 'question' && after === change.after?.['title']
  return fieldsIn(whole, telling.t)
    .filter((field) => !repeatsTitle(field))
    .flatMap((field) => fieldSentence(change, field, telling))
}

/** The sentence about rows that were added or removed. Several are those of one list. */
export function rowSentences(rows: readonly StoredChange[], { t, members }: Telling): string[] {
  const [first] = rows
  const key = `${first?.after ? 'added' : 'removed'}.${first?.subject}`
  if (!first || !t.has(key)) return []
  const row = first.after ?? first.before ?? {}
  return [
    t(key, {
      n: rows.length,
      names: t.list(rows.map(({ memberName }) => memberName || t('erased'))),
      label: first.label ?? '',
      role: t('role', { role: String(row['role']) }),
      holder: row['to_chair'] ? t('theChair') : members.get(row['holder_id']) || t('somebody'),
    }),
  ]
}

export function sentencesOf(changes: readonly StoredChange[], telling: Telling): string[] {
  const order = Object.keys(subjectTellings)
  const isEdit = ({ before, after }: StoredChange): boolean => before !== null && after !== null
  const listOf = (one: StoredChange): unknown =>
    subjectTellings[one.subject]?.isList && !isEdit(one) ? [one.subject, !one.after, one.label].join() : one
  // An item that comes or goes moves the others.
  const shiftsItems = changes.some((one) => one.subject === 'item' && !isEdit(one))
  const sentences = changes
    .toSorted((one, other) => order.indexOf(one.subject) - order.indexOf(other.subject))
    .flatMap((change) => {
      const { subject, before, after } = change
      const columns = isEdit(change)
        ? Object.keys({ ...before, ...after }).filter((column) => !(shiftsItems && column === 'position'))
        : ((after && subjectTellings[subject]?.first) ?? [])
      const rows = isEdit(change) ? [] : changes.filter((one) => listOf(one) === listOf(change))
      return [
        ...rowSentences(rows, telling),
        ...columns.flatMap((column) => columnSentences(change, column, telling)),
      ]
    })
  return [...new Set(sentences)]
}
