import type { JSX } from 'preact'
import { isOutdated, plainWording } from '../../ballot/plain-wording.tsx'
import type { Item } from '../../live/assembly/items.ts'
import type * as passages from '../parts/passages.ts'
import { usePart } from '../use-part.ts'

type WordsProps = { agenda: readonly Item[]; item: Item }

/** An item's text, with what an amendment changes in it. */
export function ItemWords({ agenda, item }: WordsProps): JSX.Element {
  const part = usePassages(agenda)
  return (
    <>
      {part ? part.wordingOf(part.wordsNow(agenda, item)) : !isOutdated(agenda, item) && plainWording(item)}
    </>
  )
}

/** What compares texts, once the agenda has something to compare. */
export const usePassages = (agenda: readonly Item[]): typeof passages | null =>
  usePart(
    'passages',
    agenda.some(
      ({ kind, original, presentWording }) =>
        kind === 'amendment' || original !== undefined || presentWording,
    ),
  ).part

/** The agenda with each motion as it is debated, as the big screen has it. */
export function useDebated(agenda: readonly Item[]): readonly Item[] {
  const part = usePassages(agenda)
  return part ? agenda.map((item) => part.asDebated(agenda, item)) : agenda
}
