import { useLayoutEffect, useState } from 'preact/hooks'

/** Somebody who thinks that a press was lost presses again within this time. */
const secondPressMs = 1500

/**
 * Whether a button may just have taken the place of one that was pressed: `step` has become something other than null,
 * or a dialog has closed above it.
 */
export function useIsJustShown(step: string | number | null): boolean {
  const [isNew, setNew] = useState(step !== null)
  useLayoutEffect(() => {
    let timer: ReturnType<typeof setTimeout> | undefined
    function hold(): void {
      setNew(true)
      clearTimeout(timer)
      timer = setTimeout(() => setNew(false), secondPressMs)
    }
    if (step !== null) hold()
    document.addEventListener('close', hold, true)
    return () => {
      clearTimeout(timer)
      document.removeEventListener('close', hold, true)
    }
  }, [step])
  return isNew
}
