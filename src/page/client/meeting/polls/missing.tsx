import type { JSX } from 'preact'
import { t } from './texts.ts'
import { nameOf } from '../../live/words.ts'

type MissingProps = {
  summary: string
  people: readonly { id: number; name: string; proxy?: string }[]
  /** The number of people not listed. */
  more?: number
}

/** Number of names shown until the list is expanded. */
const fewNames = 12

/** Lists missing people by name. */
export function MissingView({ summary, people, more = 0 }: MissingProps): JSX.Element {
  return (
    <details open={people.length <= fewNames}>
      <summary>{summary}</summary>
      <ul class="missing">
        {people.map((person) => (
          <li key={person.id}>
            <bdi>{nameOf(person)}</bdi>
          </li>
        ))}
        {more > 0 && <li>{t('andMore', { n: more })}</li>}
      </ul>
    </details>
  )
}
