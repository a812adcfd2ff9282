import { useEffect, useState } from 'preact/hooks'

/** Whoever has typed nothing for so long is done with an item. Within a sentence they get longer. */
export const followAfterMs = (typed: string): number => (/[.!?\n] ?$/.test(typed) ? 10_000 : 30_000)

export const isTextField = (target: unknown): target is HTMLInputElement | HTMLTextAreaElement =>
  target instanceof HTMLTextAreaElement || (target instanceof HTMLInputElement && target.type === 'text')

/** Whether the user is typing. That ends when they pause, or leave the field. */
export function useIsWriting(): boolean {
  const [isWriting, setWriting] = useState(false)
  useEffect(() => {
    const listening = new AbortController()
    const { signal } = listening
    let timer: ReturnType<typeof setTimeout> | undefined
    function typed({ target }: Event): void {
      if (!isTextField(target)) return
      setWriting(true)
      clearTimeout(timer)
      timer = setTimeout(() => setWriting(false), followAfterMs(target.value))
    }
    function left({ target }: Event): void {
      // A field keeps the focus while another window is in front.
      if (document.activeElement !== target) setWriting(false)
    }
    document.addEventListener('input', typed, { signal })
    document.addEventListener('focusout', left, { signal })
    return () => {
      listening.abort()
      clearTimeout(timer)
    }
  }, [])
  return isWriting
}
