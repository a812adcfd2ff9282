import * as v from 'valibot'
import { erasesUnseen } from '../../../hub/base-stamps.ts'
import { readFields } from '../../../hub/json.ts'
import { isRejection, type Rejection } from '../../../hub/rejection.ts'
import { atMost, baseField, foldText, idField, textField } from '../../model/fields.ts'
import { type SystemLine, systemLine } from '../../model/lines.ts'
import { changeIn, type Part } from '../../model/part.ts'
import { invalid, missing, refuse } from '../../model/rejections.ts'
import type { InAssembly } from '../../model/view.ts'
import { atDesk, mayChangeDesk } from '../agenda/agenda.ts'
import { itemNow, itemOf, noItem } from '../agenda/items.ts'
import { type TimedNote, timedNoteLimits } from './data.ts'
import type { TimedNoteTypes } from './types.ts'

export const NoteFields = v.object({
  note: v.exactOptional(idField(invalid('note'))),
  item: v.exactOptional(v.nullable(idField(invalid('item')))),
  text: v.pipe(textField(missing('text')), v.transform(foldText), atMost(timedNoteLimits.characters)),
  base: baseField(invalid('base')),
})

export const HandsFields = v.object({ hands: v.literal(true, invalid('hands')) })

function newNote({ assembly }: InAssembly, command: TimedNoteTypes['command']): TimedNote | Rejection {
  const { agenda, floor, timedNotes: known } = assembly.parts
  if (known.length >= timedNoteLimits.notes)
    return refuse('tooManyTimedNotes', { max: timedNoteLimits.notes })
  const id = known.length + 1
  const current = itemNow(agenda)?.id ?? null
  if ('hands' in command) {
    if (!floor.hands) return refuse('noHands')
    const { question, shown } = floor.hands
    const yes = Array.from(shown.values()).filter(Boolean).length
    return { id, item: current, text: question, hands: { yes, no: shown.size - yes } }
  }
  const { item = current, text } = command
  if (item !== null && !itemOf(agenda, item)?.label) return noItem
  return text === '' ? refuse('missing', { field: 'text' }) : { id, item, text }
}

/** A corrected note has no hands: those were shown for other words. */
function correctedNote(
  { assembly }: InAssembly,
  { note, text, base }: v.InferOutput<typeof NoteFields>,
): TimedNote | Rejection {
  const known = assembly.parts.timedNotes.find(({ id }) => id === note)
  if (!known) return refuse('invalid', { field: 'note' })
  if (erasesUnseen({ text }, known, base)) return refuse('textChanged')
  return text === known.text ? known : { id: known.id, item: known.item, text }
}

function lineOf({ id: number, text: note, hands }: TimedNote, by: string, isCorrection: boolean): SystemLine {
  if (note === '') return systemLine('noteStruck', { number, by })
  if (hands) return systemLine('handsNoted', { number, by, note, ...hands })
  return systemLine(isCorrection ? 'noteCorrected' : 'noted', { number, by, note })
}

const eventOf = (data: readonly TimedNote[]) => ({ type: 'minuted', data }) as const

/** Notes with a time. Everybody gets their lines, and the desk gets the notes, so that it can correct them. */
export const timedNotes: Part<'timedNotes'> = {
  commands: {
    minute: {
      for: 'secretary',
      read: (json) => ('hands' in json ? readFields(HandsFields, json) : readFields(NoteFields, json)),
    },
  },
  decide(meeting, by, command) {
    if (meeting.state !== 'open') return refuse('notOpen')
    const isCorrection = 'note' in command
    const note = isCorrection ? correctedNote(meeting, command) : newNote(meeting, command)
    if (isRejection(note)) return note
    if (meeting.assembly.parts.timedNotes.includes(note)) return changeIn('timedNotes', [])
    const line = lineOf(note, by.name, isCorrection)
    return changeIn('timedNotes', [line], { ...note, by: by.name }, { type: 'noted', note })
  },
  build: (stored = []) => stored,
  pack: (notes) => notes,
  apply({ assembly: { parts } }, fact) {
    if (fact.type !== 'part' || fact.part !== 'timedNotes') return
    const { note } = fact.fact
    parts.timedNotes = parts.timedNotes.toSpliced(note.id - 1, 1, note)
  },
  tell(meeting, fact) {
    const notes = meeting.assembly.parts.timedNotes
    if (notes.length === 0) return []
    const isNews = (fact.type === 'part' && fact.part === 'timedNotes') || mayChangeDesk(fact)
    return isNews ? [{ to: atDesk(meeting), event: eventOf(notes) }] : []
  },
  greet(meeting) {
    const notes = meeting.assembly.parts.timedNotes
    const readers = notes.length > 0 ? atDesk(meeting) : []
    return (member) => (member !== null && readers.includes(member) ? [eventOf(notes)] : [])
  },
}
