import { createContext } from 'preact'
import type { RefObject } from 'preact'
import { useContext, useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { steadyNow } from '../kit/clock.ts'
import { useKept as useKeptIn } from '../kit/kept.ts'
import type { Vault } from '../kit/vault.ts'
import type { Caller } from './caller.ts'
import type { MeetingClient } from './client.ts'

// Parts take these from here, so that they need not bring them, or the table of all lines, a second time.
export { withKey } from '../kit/key.ts'
export { announcedKeys } from './announced.ts'
export { isCommonRefusal, named, refusalText } from './refusals.ts'
export { currentResult, isAsked, isChair, ownVote, pendingVote } from './state.ts'
// The build gives parts each module that is exported whole here, in place of a copy of their own.
export * from '../kit/brand.tsx'
export * from '../kit/contained.tsx'
export * from '../kit/linked.tsx'
export * from '../kit/media.ts'
export * from '../kit/member-header.tsx'
export * from '../kit/request.ts'
export * from '../kit/texts.ts'

/** The context shared by all components of the page. The big screen calls nobody. `path` is the meeting's, if the page is elsewhere. */
export type Tools = { language: string; client: MeetingClient; vault: Vault; caller?: Caller; path?: string }

export const ToolsContext = createContext<Tools>(null as never)
export const useTools = (): Tools => useContext(ToolsContext)

/** Returns the monotonic time, and renders again every `everyMs`. */
export function useNow(everyMs: number): number {
  const [now, set] = useState(steadyNow)
  useEffect(() => {
    const timer = setInterval(() => set(steadyNow()), everyMs)
    return () => clearInterval(timer)
  }, [everyMs])
  return now
}

/** The search is debounced while the user types. */
const askAfterMs = 300

/** Searches on the server for the name being typed. `ask` is null if the page knows all names. */
export function useSearch(name: string, ask: ((name: string) => void) | null): void {
  const canAsk = ask !== null
  useEffect(() => {
    if (!ask || name === '') return
    const timer = setTimeout(() => ask(name), askAfterMs)
    return () => clearTimeout(timer)
  }, [canAsk, name])
}

/**
 * When a part that has the focus is removed, moves the focus to what `next` finds; otherwise keyboard users would start
 * at the top again. `next` runs after the removal, so `before` must collect what it needs from the part.
 */
export function useFocusAfter<Known = null>(
  part: RefObject<HTMLElement | null>,
  next: (known: Known | null) => HTMLElement | null | undefined,
  before: () => Known | null = () => null,
): void {
  useLayoutEffect(
    () => () => {
      if (!part.current?.contains(document.activeElement)) return
      const known = before()
      requestAnimationFrame(() => {
        if (document.activeElement === document.body) next(known)?.focus()
      })
    },
    [],
  )
}

/** Calls `pressed` when the key is pressed without modifiers, wherever the focus is. */
export function useKey(key: string, pressed: () => void): void {
  const latest = useRef(pressed)
  latest.current = pressed
  useEffect(() => {
    const listen = (event: KeyboardEvent): void => {
      if (event.key !== key || event.ctrlKey || event.altKey || event.metaKey || event.shiftKey) return
      event.preventDefault()
      latest.current()
    }
    document.addEventListener('keydown', listen)
    return () => document.removeEventListener('keydown', listen)
  }, [key])
}

/** The window gets this event for the browser's back button. Whoever has a step to go back cancels it. */
export const backEvent = 'stepback'

/** Gives the back button a step to take before it asks whether to leave the meeting; null if there is none. */
export function useStepBack(step: (() => void) | null): void {
  useLayoutEffect(() => {
    if (!step) return
    const listen = (event: Event): void => {
      event.preventDefault()
      step()
    }
    addEventListener(backEvent, listen)
    return () => removeEventListener(backEvent, listen)
  }, [step])
}

/** A value that the browser keeps for the meeting. */
export const useKept = <Value>(name: string, first: Value): [Value, (value: Value) => void] =>
  useKeptIn(useTools().vault, name, first)
