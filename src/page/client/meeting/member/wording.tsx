import type { JSX } from 'preact'
import { plainWording } from '../../ballot/wording.tsx'
import type { Item } from '../../live/assembly/items.ts'
import { usePart } from '../use-part.ts'

type WordsProps = { agenda: readonly Item[]; item: Item }

/** An item's text, with what an amendment changes in it. */
export function ItemWords({ agenda, item }: WordsProps): JSX.Element {
  const { part } = usePart('passages', item.original !== undefined)
  return <>{part ? part.wordingOf(part.wordsNow(agenda, item)) : plainWording(item)}</>
}

export function Competing(props: WordsProps): JSX.Element | null {
  const { part } = usePart('passages', true)
  return part && <part.Competitors {...props} />
}
