import { useLayoutEffect, useState } from 'preact/hooks'

/** The state of a text field, which resets whenever `known` changes. */
export function useFieldText(known: string): [text: string, write: (text: string) => void] {
  const [text, write] = useState(known)
  // This must run before paint: afterwards the user may have started typing.
  useLayoutEffect(() => write(known), [known])
  return [text, write]
}
