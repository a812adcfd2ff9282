import type { JSX } from 'preact'
import { useFieldText } from '../kit/field-text.ts'
import { namesOf } from './fragment.ts'
import type { Person } from './client.ts'
import { t } from './texts.ts'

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
  if (tabs === undefined) return t('isOnline')
  return tabs === 0 ? t('isLost') : `${t('isOnline')}, ${t('tabs', { n: tabs })}`
}

/** Shows the watched people, and whether they are online. */
export function PeopleView({ people, linked, fault, onWatch, onLink, onSend }: Props): JSX.Element {
  const [text, write] = useFieldText(people.map(({ user }) => user).join(', '))
  return (
    <section class="watched" aria-labelledby="people">
      <h2 id="people">{t('people')}</h2>
      <form
        onSubmit={(event) => {
          event.preventDefault()
          onWatch(namesOf(text))
        }}
      >
        <label for="watch">{t('watch')}</label>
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
          <button>{t('show')}</button>
        </div>
        <p id="watch-hint" class="hint">
          {t('watchHint')}
        </p>
      </form>
      <p role="alert" class="fault">
        {fault}
      </p>
      {people.length === 0 && <p class="hint">{t('nobody')}</p>}
      <ul class="people">
        {people.map(({ user, isOnline, tabs }) => (
          <li key={user}>
            <span class={isOnline ? (tabs === 0 ? 'dot lost' : 'dot on') : 'dot'} />
            <span class="who">
              <bdi>{user}</bdi>
              {isOnline !== null && <span class="hint">{isOnline ? onlineWith(tabs) : t('isOffline')}</span>}
            </span>
            {isOnline && onSend && (
              <button type="button" aria-label={t('sendTo', { user })} onClick={() => onSend(user)}>
                {t('send')}
              </button>
            )}
            {isOnline && onLink && !linked.includes(user) && (
              <button type="button" aria-label={t('linkWith', { user })} onClick={() => onLink(user)}>
                {t('link')}
              </button>
            )}
          </li>
        ))}
      </ul>
    </section>
  )
}
