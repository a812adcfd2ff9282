import { type JSX, render } from 'preact'
import { useCallback } from 'preact/hooks'
import { originRefused } from '../kit/door-errors.ts'
import { useFieldText } from '../kit/field-text.ts'
import { keepFocus } from '../kit/focus.ts'
import { Connection, Header } from '../kit/header.tsx'
import { keepInTab, keptInTab, replaceAddress } from '../kit/tab.ts'
import { openVault } from '../kit/vault.ts'
import { FeedView } from './feed-view.tsx'
import { askedOf, patternsOf, readFragment, writeFragment } from './filter.ts'
import { FeedClient, type State } from './client.ts'
import { explain } from './refusal.ts'
import { t } from './texts.ts'

keepFocus()
const page = document.getElementById('page')
const vault = openVault('topics')
const keptToken = 'token of topics'

/** Removes the token from the address, and leaves the shareable filter. */
function takeFragment(): ReturnType<typeof readFragment> {
  const { patterns, token } = readFragment(location.hash)
  if (token !== null) keepInTab(keptToken, token)
  showFilter(patterns)
  return { patterns, token: token ?? keptInTab(keptToken) }
}

const showFilter = (patterns: readonly string[]): boolean =>
  replaceAddress(location.pathname + location.search + writeFragment(patterns))

function App({ state, client }: { state: State; client: FeedClient }): JSX.Element {
  const { patterns, phase } = state
  const filter = useCallback((next: readonly string[]) => {
    showFilter(next)
    client.filter(next)
  }, [])
  const onlyThis = useCallback((topic: string) => filter([topic]), [])
  return (
    <div class="page">
      <Header title={t('title')}>
        <Connection
          words={wordsFor(state)}
          isWell={phase === 'connecting' || (phase === 'in' && state.isSourceUp !== false)}
          isShown
          isForGood={phase === 'refused'}
        >
          {phase === 'waiting' && (
            <button type="button" class="link" onClick={() => client.retryNow()}>
              {t('tryNow')}
            </button>
          )}
        </Connection>
      </Header>
      <main>
        <FilterView state={state} onFilter={filter} />
        <FeedView
          // A new filter resets the view.
          key={patterns.join(' ')}
          rows={state.rows}
          vault={vault}
          counted={t('counted', { count: state.count, perSecond: Math.round(state.perSecond * 10) / 10 })}
          silence={phase === 'in' ? t('nothingYet') : ''}
          onFilter={onlyThis}
        />
      </main>
    </div>
  )
}

/** Describes the state of the connection, and of the message bus behind it. */
function wordsFor({ phase, way, ending, isSourceUp }: State): string {
  switch (phase) {
    case 'connecting':
      return t('connecting')
    case 'waiting':
      return t('lost')
    case 'refused':
      return ending === 'origin' ? originRefused('-topic-origin') : t(`endings.${ending ?? 'token'}`)
    case 'in': {
      const connection = way === 'websocket' ? t('connected') : t('connectedByEvents')
      const source = isSourceUp === null ? [] : [isSourceUp ? t('sourceUp') : t('sourceDown')]
      return [connection, ...source].join('. ')
    }
  }
}

type FilterProps = { state: State; onFilter: (patterns: readonly string[]) => void }

function FilterView({ state, onFilter }: FilterProps): JSX.Element {
  const { patterns, served, refusals } = state
  const [text, write] = useFieldText(patterns.join(' '))
  const isNarrowed = served !== null && served.some((pattern) => !askedOf(patterns).includes(pattern))
  return (
    <form
      onSubmit={(event) => {
        event.preventDefault()
        onFilter(patternsOf(text))
      }}
    >
      <label for="topics">{t('topics')}</label>
      <input
        id="topics"
        value={text}
        autocapitalize="none"
        autocomplete="off"
        spellcheck={false}
        aria-describedby="topics-hint"
        aria-invalid={refusals.length > 0}
        onInput={({ currentTarget }) => write(currentTarget.value)}
      />
      <button class="main">{t('show')}</button>
      <div id="topics-hint">
        <p class="hint">{isNarrowed ? t('served', { patterns: t.list(served) }) : t('topicsHint')}</p>
        <div role="alert" class="fault">
          {refusals.map((refusal) => (
            <p key={refusal}>{explain(refusal)}</p>
          ))}
        </div>
      </div>
    </form>
  )
}

document.documentElement.lang = t.language
document.title = t('title')
if (page) {
  const { patterns, token } = takeFragment()
  const request = { page: location.href, patterns, token }
  const client: FeedClient = new FeedClient(request, (state) =>
    render(<App state={state} client={client} />, page),
  )
  client.start()
  // Handles another link to this page that is opened in the same tab.
  window.addEventListener('hashchange', () => {
    const isNewToken = readFragment(location.hash).token !== null
    const { patterns } = takeFragment()
    if (isNewToken) location.reload()
    else client.filter(patterns)
  })
}
