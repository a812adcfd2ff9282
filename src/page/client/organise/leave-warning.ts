import { useLayoutEffect } from 'preact/hooks'
import { t } from './texts.ts'

const warnOfUnload = (event: Event): void => event.preventDefault()

/** A link to another section unloads nothing, so the browser would not ask. */
function askBeforeLink(event: MouseEvent): void {
  const isToSection = (event.target as Element).closest('a[href^="#"]') !== null
  if (isToSection && !confirm(t('unsaved.leave'))) event.preventDefault()
}

/** Asks before a page with unsaved entries is closed, or left by a link. */
export function useLeaveWarning(isUnsaved: boolean): void {
  useLayoutEffect(() => {
    if (!isUnsaved) return
    addEventListener('beforeunload', warnOfUnload)
    addEventListener('click', askBeforeLink)
    return () => {
      removeEventListener('beforeunload', warnOfUnload)
      removeEventListener('click', askBeforeLink)
    }
  }, [isUnsaved])
}
