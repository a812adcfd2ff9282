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
  /** Null without a connection or an application. */
  onSend: ((user: string) => void) | null
}

function onlineWith(tabs: number | undefined): string {
  if (tabs === undefined) return texts.isOnline
  return tabs === 0 ? texts.isLost : `${texts.isOnline}, ${texts.tabs(tabs, tabs)}`
}

/** Shows the watched people, and whether they are online. */
export function PeopleView({ people, linked, fault, onWatch, onLink, onSend }: Props): JSX.Element {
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
        {people.map(({ user, isOnline, tabs }) => (
          <li key={user}>
            <span class={isOnline ? (tabs === 0 ? 'dot lost' : 'dot on') : 'dot'} />
            <span class="who">
              <bdi>{user}</bdi>
              {isOnline !== null && <span class="hint">{isOnline ? onlineWith(tabs) : texts.isOffline}</span>}
            </span>
            {isOnline && onSend && (
              <button type="button" aria-label={texts.sendTo(user)} onClick={() => onSend(user)}>
                {texts.send}
              </button>
            )}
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
