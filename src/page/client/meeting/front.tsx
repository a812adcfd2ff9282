import type { JSX, RefObject } from 'preact'
import { useEffect, useLayoutEffect, useState } from 'preact/hooks'
import { Down } from '../kit/icons.tsx'
import { t } from './texts.ts'

// A ballot that has the whole screen. It is no modal dialog, because that would silence the page's announcements:
// polls.css hides what is behind it.

/** Dismisses other dialogs when the ballot comes to the front, and gives it the focus until it is folded. */
export function useFront(section: RefObject<HTMLElement | null>, isFront: boolean): void {
  useLayoutEffect(() => {
    if (!isFront) return
    for (const dialog of document.querySelectorAll<HTMLDialogElement>('dialog[open]'))
      if (!section.current?.contains(dialog)) dialog.close()
    const before = document.activeElement
    // The heading takes it, so that keys meant for another field choose no answer.
    if (!section.current?.contains(before)) section.current?.querySelector<HTMLElement>('.question')?.focus()
    return () => {
      // Whoever was writing goes on where they were.
      if (before instanceof HTMLTextAreaElement) requestAnimationFrame(() => before.focus())
    }
  }, [isFront])
}

/** A last line of padding is not worth scrolling to. */
const slack = 12

/** Says that the ballot goes on below what is in view, and leads there. Phones draw no scroll bars at rest. */
export function MoreBelow({ within }: { within: RefObject<HTMLElement | null> }): JSX.Element | null {
  const [hasMore, set] = useState(false)
  const ballotOf = (): HTMLElement | null => within.current?.querySelector('.ballot') ?? null
  useEffect(() => {
    const ballot = ballotOf()
    if (!ballot) return
    const look = (): void => {
      // The button itself takes room from the ballot.
      const own = ballot.parentElement?.querySelector<HTMLElement>('.more-below')?.offsetHeight ?? 0
      set(ballot.scrollHeight - ballot.scrollTop - ballot.clientHeight - own > slack)
    }
    const [resized, changed] = [
      new ResizeObserver(() => requestAnimationFrame(look)),
      new MutationObserver(look),
    ]
    resized.observe(ballot)
    changed.observe(ballot, { childList: true, subtree: true, attributeFilter: ['open'] })
    ballot.addEventListener('scroll', look)
    return () => {
      resized.disconnect()
      changed.disconnect()
      ballot.removeEventListener('scroll', look)
    }
  }, [])
  if (!hasMore) return null
  return (
    <button
      type="button"
      class="more-below"
      onClick={() => {
        const ballot = ballotOf()
        ballot?.scrollBy(0, ballot.clientHeight * 0.7)
      }}
    >
      <Down /> {t('moreBelow')}
    </button>
  )
}
