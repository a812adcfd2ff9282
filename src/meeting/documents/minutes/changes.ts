import { diffArrays } from 'diff'
import { tokensOf } from '../../parts/agenda/standing/edits.ts'
import type { Piece } from './block.ts'

/** The work grows with the square of the changed words, and beyond this their marks would help no reader. */
const maxEditLength = 400

/** A text with its changes marked word by word. A text that was written anew is marked as a whole. */
export function changesOf(before: string, after: string): Piece[] {
  const changes = diffArrays(tokensOf(before), tokensOf(after), { maxEditLength })
  if (!changes)
    return [
      { text: before, mark: 'removed' },
      { text: after, mark: 'added' },
    ]
  return changes.map(({ value, added, removed }) => ({
    text: value.join(''),
    mark: added ? 'added' : removed ? 'removed' : 'same',
  }))
}
