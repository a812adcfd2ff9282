import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { useTools } from '../../live/hooks.ts'
import type { State } from '../../live/state.ts'
import { t } from './texts.ts'
import { nameOf } from '../../live/words.ts'

type MissingProps = {
  summary: string
  people: readonly { id: number; name: string; proxy?: string }[]
  /** The number of people not listed. */
  more?: number
}

/** No frame says for whom a poll waits, so the page asks again and again. */
const askEveryMs = 2000

/** Those for whom the running poll waits, although they are not in the list of attendees. */
export function useLostVoters({ poll, missing, people }: State): MissingProps['people'] {
  const { client } = useTools()
  useEffect(() => {
    client.askMissing()
    const timer = setInterval(() => client.askMissing(), askEveryMs)
    return () => clearInterval(timer)
  }, [])
  const told = missing && missing.poll === poll?.id ? missing.persons.people : []
  return told.filter(({ id }) => !people.has(id))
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
