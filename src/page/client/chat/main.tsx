import { type JSX, render } from 'preact'
import { useState } from 'preact/hooks'
import { obstacleText } from '../kit/door-errors.ts'
import { keepFocus } from '../kit/focus.ts'
import { Connection, Header } from '../kit/header.tsx'
import { useKept } from '../kit/kept.ts'
import { readersTag } from '../kit/language.ts'
import { keepInTab, keptInTab, replaceAddress } from '../kit/tab.ts'
import { Composer } from '../kit/talk/composer.tsx'
import { LogView } from '../kit/talk/log-view.tsx'
import type { LogWords } from '../kit/talk/log-view.tsx'
import type { LogLine } from '../kit/talk/log.ts'
import { isStuck } from '../kit/talk/command-queue.ts'
import type { Entry } from '../kit/talk/command-queue.ts'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { RefusalView, WaitingView } from '../kit/talk/waiting-view.tsx'
import { localDay } from '../kit/talk/log.ts'
import { openVault, type Vault } from '../kit/vault.ts'
import { explain } from './refusal.ts'
import type { MessageCommand } from './module/connection.ts'
import { type Talk, ChatClient } from './talk.ts'
import { t } from './texts.ts'

const tag = readersTag()
keepFocus()
const page = document.getElementById('page')
const maxLength = 10_000

const words: LogWords = {
  language: tag,
  timeOf: ({ at, stamp }) => (Number.isNaN(at) ? stamp : new Date(at).toLocaleString(tag)),
  // A chat has no system lines.
  SystemText: () => null,
  inShort: () => '',
}

/** Removes the key from the address, where others could see it, and stores it for reloads. */
function takeKey(): string | null {
  const stored = `key of ${location.pathname}`
  const given = new URLSearchParams(location.search).get('session_key')
  if (given !== null) {
    replaceAddress(location.pathname)
    keepInTab(stored, given)
  }
  return given ?? keptInTab(stored)
}

type AppProps = { talk: Talk; client: ChatClient; vault: Vault }

function App({ talk, client, vault }: AppProps): JSX.Element {
  const { phase, user, error, queue, refusals } = talk
  const [text, write] = useKept(vault, 'draft', '')
  const [said, setSaid] = useState(0)
  const edit = (message: string): void => {
    write(text.trim() === '' ? message : `${text}\n${message}`)
    document.getElementById('message')?.focus()
  }
  const mayWrite = phase !== 'refused'
  return (
    <div class="page">
      <Header title={t('title')}>
        {user !== null && <span class="self">{t('speakingAs', { name: user })}</span>}
        <Connection
          words={phase === 'in' ? ofTalk('connected') : phase === 'waiting' ? ofTalk('lost') : ''}
          isWell={phase !== 'waiting'}
        >
          {phase === 'waiting' && (
            <button type="button" class="link" onClick={() => client.retryNow()}>
              {ofTalk('tryNow')}
            </button>
          )}
        </Connection>
      </Header>
      <main class="talk">
        <h2 class="hidden">{ofTalk('talk')}</h2>
        <LogView
          log={talk.log}
          words={words}
          seen={talk.seen}
          unseen={talk.unseen}
          you={user}
          said={said}
          isKnown={talk.live && queue.length === 0}
          onLook={(looking) => client.look(looking)}
        >
          {user === null && mayWrite && (
            <p class="empty">{talk.obstacle ? obstacleText(talk.obstacle) : ofTalk('connecting')}</p>
          )}
          {queue.length > 0 && (
            <ul class="waiting" aria-label={ofTalk('notSaidYet')}>
              {queue.map((entry) => (
                <EntryView
                  key={entry.id}
                  entry={entry}
                  phase={phase}
                  client={client}
                  onEdit={mayWrite ? edit : null}
                />
              ))}
            </ul>
          )}
        </LogView>
        <div role="alert" aria-atomic="false" class="refusals">
          {!mayWrite && <p class="fault">{whyRefused(talk)}</p>}
          {mayWrite && error !== null && <p class="fault">{explain(error)}</p>}
          {refusals.map(({ key, text, message }) => (
            <RefusalView
              key={key}
              what={ofTalk('notSaid')}
              why={explain(text)}
              text={message}
              onEdit={
                mayWrite
                  ? () => {
                      client.dismissRefusal(key)
                      edit(message)
                    }
                  : null
              }
              onDismiss={() => client.dismissRefusal(key)}
            />
          ))}
        </div>
        {mayWrite && (
          <Composer
            text={text}
            limit={maxLength}
            onWrite={write}
            onSay={(message) => {
              client.say(message)
              setSaid(said + 1)
            }}
          />
        )}
      </main>
    </div>
  )
}

/** Explains why the page does not reconnect, and what the user can do. */
function whyRefused({ ending, error }: Talk): string {
  if (ending === 'options') return explain(error ?? 'Invalid or no message')
  return ending === 'database' ? t('unreadable') : t('notAllowed')
}

type EntryProps = {
  entry: Entry<MessageCommand>
  phase: Talk['phase']
  client: ChatClient
  /** Moves the message into the composer. It is null if there is no composer. */
  onEdit: ((message: string) => void) | null
}

function EntryView({ entry, phase, client, onEdit }: EntryProps): JSX.Element {
  const { id, command, asks, sentAt } = entry
  const isTroubled = asks || isStuck(entry)
  const isLost = phase !== 'in'
  const mayChange = isTroubled || phase === 'refused' || (isLost && sentAt === null)
  const discard = (): void => client.discard(id)
  return (
    <WaitingView
      text={command.message}
      hint={
        asks ? ofTalk('asks') : isLost ? ofTalk('waiting') : isTroubled ? ofTalk('stuck') : ofTalk('sending')
      }
      isTroubled={isTroubled}
      onSend={asks && !isLost ? () => client.sendAnyway(id) : null}
      onEdit={
        mayChange && onEdit
          ? () => {
              discard()
              onEdit(command.message)
            }
          : null
      }
      onDiscard={mayChange ? discard : null}
    />
  )
}

/** Announces other people's lines to screen readers, once the history has arrived. */
function createAnnouncer(): (news: readonly LogLine[], talk: Talk) => void {
  const place = document.createElement('div')
  place.className = 'hidden'
  place.setAttribute('role', 'status')
  document.body.append(place)
  return (news, { live, user }) => {
    const others = news.filter(({ from }) => from !== user)
    if (live && others.length > 0)
      place.textContent = others
        .slice(-3)
        .map(({ name, text }) => `${name}: ${text}`)
        .join('\n')
  }
}

/** Visitors without a key see this explanation instead of an empty chat. */
const noKey = (
  <div class="page">
    <Header title={t('title')} />
    <main>
      <p class="empty">{t('noKey')}</p>
    </main>
  </div>
)

document.documentElement.lang = t.language
document.title = t('title')
const key = takeKey()
if (page && key === null) render(noKey, page)
else if (page && key !== null) {
  const announce = createAnnouncer()
  const vault = openVault(`chat ${key}`)
  const client = new ChatClient(
    { page: new URL(location.href), key, vault, dayOf: localDay },
    (talk, news) => {
      render(<App talk={talk} client={client} vault={vault} />, page)
      announce(news, talk)
    },
  )
  client.start()
}
