import type { RefObject } from 'preact'
import { useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Chunk, Log } from './log.ts'

/** The number of chunks rendered initially, and added each time the reader asks for more. */
const chunksAtOnce = 5

/**
 * Chooses the chunks of a log that are in the document: a phone needs half a minute to draw 20,000 lines. Old chunks leave only
 * while the reader is at the end, and none that they asked for. The browser's search and printing get all of them.
 * `showEarlier` is null where all are drawn. `content` is the element that holds the chunks.
 */
export function useDrawn(
  { chunks }: Log,
  isAtEnd: boolean,
  content: RefObject<HTMLElement | null>,
): { chunks: readonly Chunk[]; showEarlier: (() => void) | null } {
  const newestFrom = useRef(0)
  const [askedFrom, ask] = useState(Infinity)
  const formerFirst = useRef<HTMLElement | null>(null)
  if (isAtEnd) newestFrom.current = chunks.at(-chunksAtOnce)?.key ?? 0
  const drawn = chunks.filter(({ key }) => key >= Math.min(newestFrom.current, askedFrom))
  useLayoutEffect(() => {
    const listening = new AbortController()
    const { signal } = listening
    window.addEventListener('beforeprint', () => ask(0), { signal })
    window.addEventListener('keydown', (event) => opensSearch(event) && ask(0), { signal })
    return () => listening.abort()
  }, [])
  // Keep the scroll position and the focus at the reader's line, because the button has moved or gone.
  useLayoutEffect(() => {
    const chunk = formerFirst.current
    formerFirst.current = null
    if (!chunk) return
    chunk.tabIndex = -1
    chunk.focus({ preventScroll: true })
    chunk.firstElementChild?.scrollIntoView({ block: 'center' })
  }, [askedFrom])
  const showEarlier = (): void => {
    formerFirst.current = content.current?.querySelector('.chunk') ?? null
    ask(chunks.at(-drawn.length - chunksAtOnce)?.key ?? 0)
  }
  return { chunks: drawn, showEarlier: drawn.length < chunks.length ? showEarlier : null }
}

const opensSearch = ({ key, code, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  key === 'F3' || ((ctrlKey || metaKey) && (key === 'f' || code === 'KeyF'))
