import type { JSX } from 'preact'
import { useFieldText } from '../kit/field-text.ts'
import { namesOf } from './fragment.ts'
import type { Person } from './client.ts'
import { texts } from './words.ts'

type Props = {
  people: readonly Person[]
  /** The people who are linked already. */
  linked: readonly string[]
  /** The error of the last request, or ''. */
  fault: string
  onWatch: (people: readonly string[]) => void
  /** Null while there is no connection. */
  onLink: ((user: string) => void) | null
}

/** Shows the watched people, and whether they are online. */
export function PeopleView({ people, linked, fault, onWatch, onLink }: Props): JSX.Element {
  const [text, write] = useFieldText(people.map(({ user }) => user).join(', '))
  return (
    <section class="watched" aria-labelledby="people">
      <h2 id="people">{texts.people}</h2>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          onWatch(namesOf(text))
        }}
      >
        <label for="watch">{texts.watch}</label>
        <div class="field">
          <input
            id="watch"
            value={text}
            autocapitalize="none"
            autocomplete="off"
            spellcheck={false}
            aria-describedby="watch-hint"
            onInput={({ currentTarget }) => write(currentTarget.value)}
          />
          <button>{texts.show}</button>
        </div>
        <p id="watch-hint" class="hint">
          {texts.watchHint}
        </p>
      </form>
      <p role="alert" class="fault">
        {fault}
      </p>
      {people.length === 0 && <p class="hint">{texts.nobody}</p>}
      <ul class="people">
        {people.map(({ user, isOnline }) => (
          <li key={user}>
            <span class={isOnline ? 'dot on' : 'dot'} />
            <span class="who">
              <bdi>{user}</bdi>
              {isOnline !== null && <span class="hint">{isOnline ? texts.isOnline : texts.isOffline}</span>}
            </span>
            {isOnline && onLink && !linked.includes(user) && (
              <button type="button" aria-label={texts.linkWith(user)} onClick={() => onLink(user)}>
                {texts.link}
              </button>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}
