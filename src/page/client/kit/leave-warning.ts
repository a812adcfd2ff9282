import { useLayoutEffect, useState } from 'preact/hooks'
import english from '../../../texts/en/conflict.json' with { type: 'json' }
import { catalogue } from './texts.ts'

const t = catalogue(english)

const typedField = 'textarea, input:not([type=search], [type=radio], [type=checkbox], [type=file])'

/** Each form that would lose something cancels this event. */
const leavingEvent = 'leavingforms'

/** Asks, if a form has something that the browser does not keep. For ways out that unload nothing. */
export const mayLeaveForms = (): boolean =>
  dispatchEvent(new Event(leavingEvent, { cancelable: true })) || confirm(t('leave'))

function warnOfUnloading(event: BeforeUnloadEvent): void {
  event.preventDefault()
  // Chrome needs this before version 119.
  event.returnValue = true
}

export function useWarningWhile(isUnsaved: boolean): void {
  useLayoutEffect(() => {
    if (!isUnsaved) return
    const listening = new AbortController()
    const { signal } = listening
    addEventListener('beforeunload', (event) => warnOfUnloading(event), { signal })
    addEventListener(leavingEvent, (event) => event.preventDefault(), { signal })
    return () => listening.abort()
  }, [isUnsaved])
}

/** For a form that keeps no draft: asks before it is left while something is typed and not saved. */
export function useLeaveWarning(isOn: boolean): { onInput: (event: Event) => void; onSaved: () => void } {
  const [isUnsaved, setUnsaved] = useState(false)
  useWarningWhile(isOn && isUnsaved)
  return {
    onInput: ({ target }) => setUnsaved(isUnsaved || (target as Element).matches(typedField)),
    onSaved: () => setUnsaved(false),
  }
}
