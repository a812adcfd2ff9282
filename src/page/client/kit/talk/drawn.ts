import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import type { Chunk, Log } from './log.ts'

/** The number of chunks rendered initially, and added each time the reader asks for more. */
const chunksAtOnce = 5
/**
 * This many new lines at once count as history. More may follow for `settleMs`, so until then only a screenful is
 * rendered.
 */
const history = { minLines: 200, settleMs: 2000, drawnLines: 40 }

/**
 * Chooses which chunks of a log are in the document: a phone needs half a minute to render 20,000 lines. Old chunks are
 * removed only while the reader is at the end, and never those that they asked for. The browser's search and printing
 * get all chunks. `showEarlier` is null if all are rendered. `content` is the element that holds the chunks.
 */
export function useDrawn(
  { chunks, count }: Log,
  isAtEnd: boolean,
  content: RefObject<HTMLElement | null>,
): { chunks: readonly Chunk[]; showEarlier: (() => void) | null } {
  const newestFrom = useRef(0)
  const [askedFrom, ask] = useState(Infinity)
  const formerFirst = useRef<HTMLElement | null>(null)
  if (isAtEnd) newestFrom.current = startOfLast(chunks, chunksAtOnce)
  const drawn = chunks.filter(({ key }) => key >= Math.min(newestFrom.current, askedFrom))
  const isPreview = useHistoryComing(count, chunks[0]?.key, isAtEnd) && askedFrom === Infinity
  useLayoutEffect(() => {
    const listening = new AbortController()
    const { signal } = listening
    window.addEventListener('beforeprint', () => ask(0), { signal })
    window.addEventListener('keydown', (event) => opensSearch(event) && ask(0), { signal })
    return () => listening.abort()
  }, [])
  const shown = isPreview ? lastLines(drawn, history.drawnLines) : drawn
  useKeptPlace(shown[0]?.lines[0]?.id ?? 0, content.current?.parentElement)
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
    ask(startOfLast(chunks, drawn.length + chunksAtOnce))
  }
  return { chunks: shown, showEarlier: !isPreview && drawn.length < chunks.length ? showEarlier : null }
}

/**
 * Keeps the scroll position when lines appear above the reader, which not every browser does. `first` is the id of the
 * first rendered line.
 */
function useKeptPlace(first: number, box: HTMLElement | null | undefined): void {
  const before = useRef(first)
  const fromEnd = box && first < before.current ? box.scrollHeight - box.scrollTop : null
  useLayoutEffect(() => {
    before.current = first
    if (box && fromEnd !== null) box.scrollTop = box.scrollHeight - fromEnd
  }, [first])
}

/**
 * The key at which the last `count` chunks begin. If there are fewer, earlier chunks that arrive later are not
 * included.
 */
const startOfLast = (chunks: readonly Chunk[], count: number): number =>
  (chunks.at(-count) ?? chunks[0])?.key ?? 0

/**
 * Whether history has just been appended to a log of `count` lines that begins with the id `first`. Scrolling away from
 * the end resets this immediately.
 */
function useHistoryComing(count: number, first: number | undefined, isAtEnd: boolean): boolean {
  const known = useRef({ count: 0, first, jump: 0 }).current
  const [settled, settle] = useState(0)
  // A burst of live lines must not remove lines that are already rendered.
  const isLoading = known.count < history.drawnLines || (known.jump !== settled && first === known.first)
  if (isLoading && count - known.count >= history.minLines) known.jump++
  if (!isAtEnd) known.jump = settled
  known.count = count
  known.first = first
  useEffect(() => {
    const timer = setTimeout(() => settle(known.jump), history.settleMs)
    return () => clearTimeout(timer)
  }, [known.jump])
  return known.jump !== settled
}

/** The last `count` lines, under their chunks' keys, so that their elements are kept when the others are rendered. */
function lastLines(chunks: readonly Chunk[], count: number): Chunk[] {
  const last = chunks.at(-1)
  if (!last || count <= 0) return []
  return [
    ...lastLines(chunks.slice(0, -1), count - last.lines.length),
    { key: last.key, lines: last.lines.slice(-count) },
  ]
}

const opensSearch = ({ key, code, ctrlKey, metaKey }: KeyboardEvent): boolean =>
  key === 'F3' || ((ctrlKey || metaKey) && (key === 'f' || code === 'KeyF'))
