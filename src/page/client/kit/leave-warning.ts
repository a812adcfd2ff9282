import { useLayoutEffect, useState } from 'preact/hooks'
import english from '../../../texts/en/conflict.json' with { type: 'json' }
import { catalogue } from './texts.ts'

const t = catalogue(english)

const typedField = 'textarea, input:not([type=search], [type=radio], [type=checkbox], [type=file])'

/** A link to another section unloads nothing, so the browser would not ask. A form's own "Cancel" needs no question. */
function askBeforeLink(event: MouseEvent): void {
  const isToSection = (event.target as Element).closest('a[href^="#"]:not(form .foot a)') !== null
  if (isToSection && !event.defaultPrevented && !confirm(t('leave'))) event.preventDefault()
}

/** Asks before a page is closed, or left by a link, while something is typed into a form and not saved. */
export function useLeaveWarning(isSaving = false): { onInput: (event: Event) => void; onSaved: () => void } {
  const [isUnsaved, setUnsaved] = useState(false)
  useLayoutEffect(() => {
    if (!isUnsaved || isSaving) return
    const listening = new AbortController()
    const { signal } = listening
    addEventListener('beforeunload', (event) => event.preventDefault(), { signal })
    addEventListener('click', (event) => askBeforeLink(event), { signal })
    return () => listening.abort()
  }, [isUnsaved, isSaving])
  return {
    onInput: ({ target }) => setUnsaved(isUnsaved || (target as Element).matches(typedField)),
    onSaved: () => setUnsaved(false),
  }
}
