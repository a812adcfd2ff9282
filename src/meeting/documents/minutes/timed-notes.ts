import type { MinutedNote, MinutesFacts, MinutesItem } from '../../minutes/facts.ts'
import type { Block } from './block.ts'
import type { Wording } from './wording.ts'

/** The label keeps any sentence from passing for a result. */
export function noteBlock({ at, text, hands }: MinutedNote, { t, times }: Wording): Block {
  return {
    type: 'text',
    label: t(hands ? 'timed.hands' : 'timed.note', {
      time: times.short(at),
      hasTime: String(!times.areOfTyping),
    }),
    pieces: [{ text, mark: 'same' }],
    ...(hands && { aside: t('timed.figures', hands) }),
  }
}

export const notesOn = ({ timedNotes = [] }: MinutesFacts, { id }: MinutesItem): MinutedNote[] =>
  timedNotes.filter(({ item }) => item === id)

/** The notes between items that follow one of those `printed`, or with null those that follow none. */
export function notesAfter(
  { timedNotes = [] }: MinutesFacts,
  printed: readonly MinutesItem[],
  earlier: MinutesItem | null,
): MinutedNote[] {
  const find = (id: number | undefined): MinutesItem | null => printed.find((one) => one.id === id) ?? null
  return timedNotes.filter(({ item, afterItem }) => !find(item) && find(afterItem) === earlier)
}
