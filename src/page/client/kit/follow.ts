import type { RefObject } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'

/** A scroll position this close to the end counts as the end. */
const nearPx = 48

export type Following = {
  /** The scroll container and its content. */
  box: RefObject<HTMLDivElement | null>
  content: RefObject<HTMLDivElement | null>
  isAtEnd: boolean
  /** Whether the reader is at the end and sees new lines. It is false while the container is hidden. */
  follows: () => boolean
  /** The container's `onScroll` handler. */
  scrolled: () => void
  /** Scrolls to the end and stays there. */
  toEnd: () => void
}

/**
 * Keeps a reader at the end of a log when the log grows or its box shrinks. A reader who has scrolled up is moved only
 * by their own line. `said`: how many lines they have sent on this page. `looked` is called when the visibility of the
 * end may have changed.
 */
export function useFollowing(said: number, looked: () => void = () => undefined): Following {
  const box = useRef<HTMLDivElement>(null)
  const content = useRef<HTMLDivElement>(null)
  const isFollowing = useRef(true)
  const height = useRef(0)
  const [isAtEnd, setAtEnd] = useState(true)
  const scroll = (): void => {
    if (box.current) box.current.scrollTop = box.current.scrollHeight
  }
  const isShown = (): boolean => (box.current?.clientHeight ?? 0) > 0
  const toEnd = (): void => {
    isFollowing.current = true
    setAtEnd(true)
    scroll()
  }
  const scrolled = (): void => {
    const { current } = box
    if (!current || !isShown()) return
    const before = height.current
    height.current = current.clientHeight
    // A long draft or a keyboard resized the container; the user did not scroll.
    if (isFollowing.current && before !== height.current) return scroll()
    isFollowing.current = current.scrollHeight - current.scrollTop - current.clientHeight < nearPx
    setAtEnd(isFollowing.current)
    looked()
  }
  useLayoutEffect(() => {
    if (isFollowing.current) scroll()
  })
  useLayoutEffect(() => {
    if (said > 0) toEnd()
  }, [said])
  useEffect(() => {
    const observer = new ResizeObserver(() => {
      height.current = box.current?.clientHeight ?? 0
      if (isFollowing.current) scroll()
      looked()
    })
    for (const one of [box.current, content.current]) if (one) observer.observe(one)
    return () => observer.disconnect()
  }, [])
  return { box, content, isAtEnd, follows: () => isFollowing.current && isShown(), scrolled, toEnd }
}
