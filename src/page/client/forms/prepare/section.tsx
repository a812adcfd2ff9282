import type { ComponentChildren, JSX } from 'preact'
import { useId } from 'preact/hooks'

/** One subject of the rules, with its name beside it. */
export function Section({ title, children }: { title: string; children: ComponentChildren }): JSX.Element {
  const id = useId()
  return (
    <div class="prepare-section" role="group" aria-labelledby={id}>
      <h3 id={id}>{title}</h3>
      <div class="prepare-fields">{children}</div>
    </div>
  )
}
