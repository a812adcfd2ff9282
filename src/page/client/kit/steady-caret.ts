import { useLayoutEffect } from 'preact/hooks'
import { movedPlace } from './merge-text.ts'

/** Keeps the caret at its words when somebody else changes a field's text. A browser would put it at the end. */
export function useSteadyCaret(id: string, text: string): void {
  const field = document.activeElement
  const isReplaced = field instanceof HTMLTextAreaElement && field.id === id && field.value !== text
  const [start = 0, end = 0] = isReplaced
    ? [field.selectionStart, field.selectionEnd].map((place) => movedPlace(place, field.value, text))
    : []
  useLayoutEffect(() => {
    if (isReplaced) field.setSelectionRange(start, end)
  })
}
