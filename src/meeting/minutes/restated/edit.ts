// Turns a form that an editor has sent into a write-up.

import { trimAroundCells } from '../../../hub/controls.ts'
import { cleanText, foldText, isAtMost, withoutDirections } from '../../../hub/text.ts'
import type { Minutes, MinutesFacts, Note, Report } from '../facts.ts'
import { printedFacts, sealedFacts } from '../printed.ts'
import { isWriteUp, versionCodes } from '../versions.ts'
import type { Circulation } from './correctable.ts'
import { fieldName, type Fields, fieldsOf, generalCorrection, type Listed, reportName } from './fields.ts'
import { faultInMinutes, faultOfEvidence, faultOfForm, faultOfWording, type Reason } from './refusals.ts'
import { changesIn } from './restate.ts'
import { firstAddedTask, type Statement, valueIn } from './statements.ts'
import { sealedValues } from './values.ts'
import { isWording } from './wordings.ts'

/** As for the notes that are taken in the meeting. */
export const maxReport = 20_000

/** Values by the names of their fields. */
export type Typed = ReadonlyMap<string, string>

/** A `shortfall` is only a question: the same form is saved once it has `accepted`. */
export type EditFault =
  | Readonly<{ type: 'stale' | 'long' }>
  | Readonly<{ type: 'refused'; reason: Reason; statement: Statement }>
  | Readonly<{ type: 'shortfall'; polls: number[] }>

export type Edit = Readonly<{
  typed: Typed
  reports: Report[]
  restated: Statement[]
  /** A correction of the minutes as a whole; empty if there is none. */
  correction: string
  fault: EditFault | null
}>

function tidy(name: string, text: string): string {
  const clean = withoutDirections(cleanText(text))
  if (name === 'guests') return clean.split('\n').map(foldText).filter(Boolean).join('\n')
  return /^(item|correction|wording)\b/.test(name) ? trimAroundCells(clean) : foldText(clean)
}

function valuesIn(minutes: Minutes, roll: readonly Listed[]): Typed {
  const facts = sealedFacts(minutes)
  const values = [
    ...facts.items.map(({ id, notes }) => [reportName(id), notes] as const),
    ...Array.from(fieldsOf(facts, minutes.notes, roll), ([name, { value }]) => [name, value] as const),
  ]
  return new Map(values.map(([name, value]) => [name, tidy(name, value)]))
}

/** What the editor has changed in the version that they had before them, unless it is stored by now. */
function typedIn(minutes: Minutes, roll: readonly Listed[], form: Typed): { typed: Typed; isStale: boolean } {
  const { hash, notes } = minutes
  const version = versionCodes(hash ?? '', notes).indexOf(form.get('seen') ?? '')
  const shown = valuesIn({ ...minutes, notes: notes.filter(isWriteUp).slice(0, Math.max(version, 0)) }, roll)
  const changed = Array.from(valuesIn(minutes, roll)).flatMap(([name, stored]) => {
    const own = tidy(name, form.get(name) ?? stored)
    if (own === stored || (version >= 0 && own === shown.get(name))) return []
    return [{ name, own, isStale: version < 0 || shown.get(name) !== stored }]
  })
  return {
    typed: new Map(changed.map(({ name, own }) => [name, own])),
    isStale: changed.some(({ isStale }) => isStale),
  }
}

/** An owner is a member if exactly one has that name. */
function withOwner(typed: Statement, roll: readonly Listed[]): Statement {
  const { user: _, ...statement } = typed
  const [member, namesake] =
    statement.field === 'owner' ? roll.filter(({ name }) => name === statement.value) : []
  return member && !namesake ? { ...statement, user: member.id } : statement
}

/** Gives new tasks their ids. One that is stored already came with a form that was sent twice. */
function withTaskIds(statements: readonly Statement[], fields: Fields): Statement[] {
  const tasks = [...fields.values()].filter(({ field }) => field === 'task')
  const next = Math.max(firstAddedTask, ...tasks.map(({ id = 0 }) => id + 1))
  const isNew = ({ id, under }: Statement): boolean => id === undefined && under !== undefined
  const added = statements
    .filter((one) => isNew(one) && one.field === 'task')
    .map((task) => statements.filter((one) => isNew(one) && one.under === task.under))
    .filter(
      (parts) =>
        !tasks.some(({ id = 0, under }) =>
          parts.every(
            (one) => one.under === under && fields.get(fieldName({ ...one, id }))?.value === one.value,
          ),
        ),
    )
    .flatMap((parts, n) => parts.map((one) => ({ ...one, id: next + n })))
  return [...statements.filter((one) => !isNew(one)), ...added]
}

/** The clock's times were those of the typing if the meeting was on another day. */
function droppedTimes(facts: MinutesFacts, stated: readonly Statement[], typed: Typed): Statement[] {
  if (!typed.has('day') || facts.typedUp) return []
  return (['start', 'end'] as const)
    .filter((field) => valueIn(stated, field) === undefined)
    .map((field) => ({ field, value: '' }))
}

function firstRefusal(
  statements: readonly Statement[],
  check: (one: Statement) => Reason | null,
): EditFault | null {
  for (const statement of statements) {
    const reason = check(statement)
    if (reason) return { type: 'refused', reason, statement }
  }
  return null
}

function untitledTask(statements: readonly Statement[], typed: Typed): EditFault | null {
  const titles = statements.flatMap(({ id, under }): Statement[] =>
    id === undefined && under ? [{ field: 'task', under, value: '' }] : [],
  )
  return firstRefusal(titles, (title) => (typed.has(fieldName(title)) ? null : 'empty'))
}

function newShortfall(
  before: MinutesFacts,
  after: MinutesFacts,
  accepted: string | undefined,
): EditFault | null {
  const polls = after.polls
    .map(({ id }) => id)
    .filter((id) =>
      after.restated?.decisions[id]?.shortfalls.some(
        (one) => !before.restated?.decisions[id]?.shortfalls.includes(one),
      ),
    )
  return polls.length === 0 || polls.join() === accepted ? null : { type: 'shortfall', polls }
}

/** One that is the last note already, write-ups aside, came with a form that was sent twice. */
function correctionIn({ notes }: Minutes, form: Typed): string {
  const text = tidy('correction', form.get('correction') ?? '')
  return notes.findLast((note) => !isWriteUp(note))?.text === text ? '' : text
}

/** A field that the form lacks stays as it is. */
export function readEdit(
  minutes: Minutes,
  roll: readonly Listed[],
  form: Typed,
  circulation: Circulation,
): Edit {
  const { typed, isStale } = typedIn(minutes, roll, form)
  const facts = sealedFacts(minutes)
  const fields = fieldsOf(facts, minutes.notes, roll)
  const reports = facts.items.flatMap(({ id }) => {
    const text = typed.get(reportName(id))
    return text === undefined ? [] : { item: id, text }
  })
  const own = Array.from(typed).flatMap(([name, value]): Statement | [] => {
    const stored = fields.get(name)
    if (stored && isWording(stored) && circulation.isSent) return { ...stored, value, isAfterSending: true }
    return stored ? withOwner({ ...stored, value }, roll) : []
  })
  const restated = [
    ...withTaskIds(own, fields),
    ...droppedTimes(facts, [...changesIn(facts, minutes.notes), ...own], typed),
  ]

  const correction = correctionIn(minutes, form)

  function findFault(): EditFault | null {
    if (isStale) return { type: 'stale' }
    if (reports.some(({ text }) => !isAtMost(text, maxReport))) return { type: 'long' }
    const sealedValue = sealedValues(facts)
    const malformed =
      firstRefusal(own, (one) => faultOfWording(facts, circulation, one)) ??
      firstRefusal([...own, { ...generalCorrection, value: correction }], (one) =>
        one.value === sealedValue(one) ? null : faultOfForm(one),
      ) ??
      untitledTask(own, typed)
    if (malformed) return malformed
    const draft: Note = {
      kind: 'writeup',
      restated,
      name: '',
      text: '',
      added: facts.opened,
      key: null,
      signature: null,
    }
    const after = printedFacts({ ...minutes, notes: [...minutes.notes, draft] })
    return (
      firstRefusal(own, (one) => faultInMinutes(after, fields, one) ?? faultOfEvidence(facts, one)) ??
      newShortfall(printedFacts(minutes), after, form.get('accepted'))
    )
  }

  return {
    typed: correction ? new Map(typed).set('correction', correction) : typed,
    reports,
    restated,
    correction,
    fault: findFault(),
  }
}

/** The statements that go over into the minutes of a meeting that was finished again, unless it has overtaken them. */
export function carriedStatements(
  before: MinutesFacts,
  notes: readonly Note[],
  after: MinutesFacts,
  roll: readonly Listed[],
): Statement[] {
  const fields = fieldsOf(after, notes, roll)
  const sealedValue = sealedValues(after)
  return changesIn(before, notes)
    .filter((one) => !isWording(one))
    .filter((one) => one.field === 'end' || one.sealed === sealedValue(one))
    .flatMap((one) => fields.get(fieldName(one)) ?? [])
    .filter((one) => faultOfEvidence(after, one) === null)
}
