import type { JSX } from 'preact'
import { pagePath } from '../live/addresses.ts'
import type { State } from '../live/state.ts'

/** Links to an item's papers. With null they are those of the whole meeting, and without `item` all. */
export function Papers({ state, item }: { state: State; item?: number | null }): JSX.Element | null {
  const papers = state.details.papers?.filter((paper) => item === undefined || paper.item === item) ?? []
  return papers.length === 0 ? null : (
    <ul>
      {papers.map(({ id, name }) => (
        <li key={id}>
          <a class="choice" href={`${pagePath}/papers/${id}`} download="" dir="auto">
            {name}
          </a>
        </li>
      ))}
    </ul>
  )
}
