import { type JSX, render } from 'preact'
import { originRefused } from '../kit/door-errors.ts'
import { keepFocus } from '../kit/focus.ts'
import { Connection, Header } from '../kit/header.tsx'
import { randomId } from '../kit/id.ts'
import { keepInTab, keptInTab, replaceAddress } from '../kit/tab.ts'
import { openVault } from '../kit/vault.ts'
import { readFragment, writeFragment } from './fragment.ts'
import { LinksView } from './links-view.tsx'
import type { Self } from './module/api.ts'
import { NewsView } from './news-view.tsx'
import { PeopleView } from './people-view.tsx'
import { PresenceClient, type State } from './client.ts'
import { explain } from './refusal.ts'
import { t } from './texts.ts'

keepFocus()
const page = document.getElementById('page')
const vault = openVault('presence')
const keptToken = 'token of presence'

/** Removes the token from the address, and leaves the shareable watch list. */
function takeFragment(): ReturnType<typeof readFragment> {
  const { people, token } = readFragment(location.hash)
  if (token !== null) keepInTab(keptToken, token)
  showPeople(people)
  return { people, token: token ?? keptInTab(keptToken) }
}

const showPeople = (people: readonly string[]): boolean =>
  replaceAddress(location.pathname + location.search + writeFragment(people))

/** Returns the device id, which all tabs of this browser share. */
function device(): string {
  const kept = vault.read<string | null>('device', null) ?? randomId()
  vault.write('device', kept)
  return kept
}

function App({ state, client }: { state: State; client: PresenceClient }): JSX.Element {
  const { connection, people, links, news, refusal, hasApplication } = state
  const { phase } = connection
  const isOnline = phase === 'online'
  return (
    <div class="page">
      <Header title={t('title')}>
        <Connection
          words={wordsFor(state)}
          isWell={phase === 'connecting' || isOnline}
          isShown
          isForGood={phase === 'ended'}
        >
          {phase === 'waiting' && (
            <button type="button" class="link" onClick={() => client.retryNow()}>
              {t('tryNow')}
            </button>
          )}
          {phase === 'ended' && connection.ending === 'left' && (
            <button type="button" class="link" onClick={() => location.reload()}>
              {t('goOnline')}
            </button>
          )}
        </Connection>
      </Header>
      <main>
        <PeopleView
          people={people}
          linked={links.map(({ name }) => name)}
          fault={refusal === null ? '' : explain(refusal)}
          onWatch={(wanted) => {
            showPeople(wanted)
            void client.watch(wanted)
          }}
          onSend={isOnline && hasApplication ? (user) => void client.send(user) : null}
          onLink={isOnline ? (user) => void client.link(user) : null}
        />
        <LinksView
          links={links}
          onSay={(link, text) => client.say(link, text)}
          onEnd={(link) => void client.unlink(link)}
        />
        <NewsView news={news} />
        {isOnline && <TabView self={connection.self} client={client} />}
      </main>
    </div>
  )
}

/** The first four bytes of a sid are the number of its node, which is 0 for a standalone process. */
function nodeOf(sid: string): number {
  const bytes = atob(sid.replaceAll('-', '+').replaceAll('_', '/')).slice(0, 4)
  return Array.from(bytes).reduce((number, byte) => number * 256 + byte.charCodeAt(0), 0)
}

/** Shows how the server identifies this tab, and the tab's actions. */
function TabView({ self, client }: { self: Self; client: PresenceClient }): JSX.Element {
  const facts = [
    [t('sid'), self.sid],
    [t('device'), self.client],
    [t('node'), nodeOf(self.sid)],
    [t('domain'), self.domain],
    [t('resumed'), self.resumed ? t('yes') : t('no')],
  ] as const
  return (
    <section class="tab" aria-labelledby="tab">
      <h2 id="tab">{t('thisTab')}</h2>
      <dl>
        {facts.map(([name, value]) => (
          <div key={name}>
            <dt>{name}</dt>
            <dd>{value}</dd>
          </div>
        ))}
      </dl>
      <div class="row">
        <button type="button" onClick={() => client.reconnect()}>
          {t('lose')}
        </button>
        <button type="button" onClick={() => client.leave()}>
          {t('leave')}
        </button>
        {client.state.hasApplication && (
          <button type="button" onClick={() => void client.logOut()}>
            {t('logOut')}
          </button>
        )}
      </div>
    </section>
  )
}

function wordsFor({ connection, isOriginRefused }: State): string {
  if (isOriginRefused) return originRefused()
  switch (connection.phase) {
    case 'connecting':
      return t('connecting')
    case 'online':
      return t('online', { user: connection.self.user })
    case 'waiting':
      return t('lost')
    case 'ended':
      return t(`endings.${connection.ending}`)
  }
}

document.documentElement.lang = t.language
document.title = t('title')
if (page) {
  const { people, token } = takeFragment()
  const url = new URL('ws/presence', location.href)
  url.protocol = url.protocol.replace('http', 'ws')
  url.hash = ''
  const options = { url: url.href, client: device(), ...(token !== null && { token: () => token }) }
  const client: PresenceClient = new PresenceClient(options, (state) =>
    render(<App state={state} client={client} />, page),
  )
  client.start(people)
  // Handles another link to this page that is opened in the same tab.
  window.addEventListener('hashchange', () => location.reload())
}
