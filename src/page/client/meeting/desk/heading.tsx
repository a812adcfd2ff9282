import type { ComponentChildren, JSX } from 'preact'
import { wordingOf } from '../../ballot/wording.tsx'
import type { ShownWords } from '../../live/assembly/items.ts'

/** A longer title is set in smaller type. */
const shortTitle = 70

/** The small line above a step, and its title. Empty parts of `over` are left out. */
export function Heading({
  over,
  title,
}: {
  over: readonly (string | false | undefined)[]
  title: string
}): JSX.Element {
  return (
    <>
      <p class="step-over" dir="auto">
        {over.filter(Boolean).join(' · ')}
      </p>
      <h2 class={title.length > shortTitle ? 'step-title long' : 'step-title'} dir="auto">
        {title}
      </h2>
    </>
  )
}

/** An item's text, in which an amendment's changes are marked. */
export function Wording({ item }: { item: ShownWords }): JSX.Element | null {
  if (item.text === '' && !item.original) return null
  return (
    <p class="step-text" dir="auto">
      {wordingOf(item)}
    </p>
  )
}

export const Warning = ({ children }: { children: ComponentChildren }): JSX.Element => (
  <div class="desk-warning" role="status">
    {children}
  </div>
)
