import { useLayoutEffect, useState } from 'preact/hooks'

/** The text of a field: `known`, until one writes something else, and again when something else is known. */
export function useFieldText(known: string): [text: string, write: (text: string) => void] {
  const [text, write] = useState(known)
  // This must run before paint: afterwards the user may have started typing.
  useLayoutEffect(() => write(known), [known])
  return [text, write]
}
