import type { ComponentChildren, JSX } from 'preact'
import { Changes } from '../../kit/changes.tsx'
import type { Item } from '../../live/assembly/items.ts'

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
export function Wording({
  item: { text, original },
}: {
  item: Pick<Item, 'text' | 'original'>
}): JSX.Element | null {
  if (text === '' && !original) return null
  return (
    <p class="step-text" dir="auto">
      {original === undefined ? text : <Changes before={original} after={text} />}
    </p>
  )
}

export const Warning = ({ children }: { children: ComponentChildren }): JSX.Element => (
  <div class="desk-warning" role="status">
    {children}
  </div>
)
