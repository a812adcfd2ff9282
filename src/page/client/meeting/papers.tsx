import type { JSX } from 'preact'
import { pagePath } from '../live/addresses.ts'
import type { State } from '../live/state.ts'

/** Links to an item's papers. With null they are those of the whole meeting, and without `item` all. */
export function Papers({ state, item }: { state: State; item?: number | null }): JSX.Element | null {
  const papers = state.details.papers?.filter((paper) => item === undefined || paper.item === item) ?? []
  const minutes = state.agenda.filter(
    ({ id, approves, label }) => approves && label && (item === undefined || id === item),
  )
  return papers.length + minutes.length === 0 ? null : (
    <ul>
      {minutes.map(({ id, title }) => (
        <li key={-id}>
          <a
            class="choice"
            href={`${pagePath}/minutes.attached?item=${id}&form=short`}
            target="_blank"
            dir="auto"
          >
            {title}
          </a>
        </li>
      ))}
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
