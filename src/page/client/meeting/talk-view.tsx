import type { ComponentChildren, JSX } from 'preact'
import { useMemo, useState } from 'preact/hooks'
import { Composer } from '../kit/talk/composer.tsx'
import { linked } from '../kit/linked.tsx'
import { LogView } from '../kit/talk/log-view.tsx'
import type { LogWords } from '../kit/talk/log-view.tsx'
import { isStuck } from '../kit/talk/command-queue.ts'
import { t as ofTalk } from '../kit/talk/texts.ts'
import { RefusalView, WaitingView } from '../kit/talk/waiting-view.tsx'
import { useKept, useTools } from '../live/hooks.ts'
import type { Tools } from '../live/hooks.ts'
import { comingsOf, talliesOf, votersOf } from '../live/log.ts'
import type { Entry } from '../live/command-queue.ts'
import type { Draft } from '../live/protocol.ts'
import { refusalText } from '../live/refusals.ts'
import { sumOf } from '../live/results.ts'
import { isWritten } from '../live/state.ts'
import type { State } from '../live/state.ts'
import { t } from '../live/texts.ts'
import { translated } from '../live/translated.ts'
import { wordsOf } from '../live/words.ts'
import type { LogLine } from '../kit/talk/log.ts'

type TalkProps = {
  state: State
  canWrite: boolean
  /** The chair wants to change a poll that was refused. */
  onEditPoll?: (draft: Draft) => void
  /** What stands above the composer. */
  children?: ComponentChildren
}

/** Shows the log, pending messages and the composer. */
export function TalkView({ state, canWrite, onEditPoll, children }: TalkProps): JSX.Element {
  const tools = useTools()
  const { client } = tools
  const words = useMemo(() => logWords(tools), [tools])
  const [text, write] = useKept('draft', '')
  const [said, setSaid] = useState(0)
  const edit = (refused: string): void => {
    write(text.trim() === '' ? refused : `${text}\n${refused}`)
    document.getElementById('message')?.focus()
  }
  // Commands that are only briefly in flight are not shown.
  const isConnected = state.phase.type === 'in'
  const waiting = state.queue.filter((entry) => {
    const { command, asks } = entry
    return command.type === 'message' || asks || isStuck(entry) || (!isConnected && command.type !== 'vote')
  })
  return (
    <section class="talk" aria-labelledby="talk-title">
      <h2 id="talk-title" class="hidden">
        {ofTalk('talk')}
      </h2>
      <LogView
        log={state.log}
        words={words}
        seen={state.seen}
        unseen={state.unseen}
        you={state.you?.id ?? null}
        said={said}
        isKnown
        hasEarlier={state.hasEarlier}
        onBrowse={() => client.browses()}
        onLook={(looking) => client.look(looking)}
      >
        {waiting.length > 0 && (
          <ul class="waiting" aria-label={ofTalk('notSaidYet')}>
            {waiting.map((entry) => (
              <EntryView key={entry.id} entry={entry} state={state} onEdit={edit} />
            ))}
          </ul>
        )}
      </LogView>
      {/* Each refusal is announced once, and not repeated with the next. */}
      <div role="alert" aria-atomic="false" class="refusals">
        {state.refusals.map(({ key, command, ...why }) => (
          <RefusalView
            key={key}
            what={
              command?.type === 'message'
                ? ofTalk('notSaid')
                : command
                  ? `${t('refused')} (${wordsOf(command, state)})`
                  : t('refused')
            }
            why={refusalText(why)}
            text={command?.type === 'message' ? command.message : null}
            onEdit={
              isWritten(command)
                ? () => {
                    if (command?.type === 'message') edit(command.message)
                    if (command?.type === 'newpoll') onEditPoll?.(command)
                    client.dismissRefusal(key)
                  }
                : null
            }
            onDismiss={() => client.dismissRefusal(key)}
          />
        ))}
      </div>
      {children}
      {canWrite && (
        <Composer
          text={text}
          limit={state.limits.message}
          onWrite={write}
          onSay={(message) => {
            client.give({ type: 'message', message })
            setSaid(said + 1)
          }}
        />
      )}
      {state.meeting?.state === 'closed' && <p class="hint closed">{t('closedForWords')}</p>}
    </section>
  )
}

type EntryProps = { entry: Entry; state: State; onEdit: (text: string) => void }

function EntryView({ entry, state, onEdit }: EntryProps): JSX.Element {
  const { client } = useTools()
  const isConnected = state.phase.type === 'in'
  const { id, asks, command, sentAt, onWire } = entry
  const isTroubled = asks || isStuck(entry)
  const hint = asks
    ? ofTalk('asks')
    : !isConnected
      ? ofTalk('waiting')
      : isTroubled
        ? ofTalk('stuck')
        : ofTalk('sending')
  const mayChange = isTroubled || (!isConnected && sentAt === null)
  const discard = (): void => client.discard(id)
  return (
    <WaitingView
      text={wordsOf(command, state)}
      hint={isTroubled || !isConnected || !onWire ? hint : null}
      isTroubled={isTroubled}
      onSend={asks ? () => client.sendAnyway(id) : null}
      onEdit={
        mayChange && command.type === 'message'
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

/** The maximum number of names in a summary of arrivals or votes. */
const maxNames = 2

function named(names: readonly string[], key: 'cameIn' | 'wentOut' | 'haveVoted'): string[] {
  const more = names.length > maxNames ? [t('morePeople', { n: names.length - maxNames })] : []
  return names.length > 0
    ? [t(key, { n: names.length, names: t.list([...names.slice(0, maxNames), ...more]) })]
    : []
}

const logWords = ({ language, client }: Tools): LogWords => ({
  language,
  timeOf: ({ stamp }) => t('inZone', { time: stamp, zone: client.state.clock.zone.name }),
  SystemText,
  inShort(lines) {
    if (lines[0]?.kind === 'vote') return named(votersOf(lines), 'haveVoted').join('')
    if (lines[0]?.kind === 'tally') {
      const tallies = talliesOf(lines)
      const parts = tallies.map(({ answer, votes }) => t('share', { answer, votes }))
      return t('results', { n: sumOf(tallies.map(({ votes }) => votes)), parts: t.list(parts) })
    }
    const { came, went } = comingsOf(lines)
    return [...named(came, 'cameIn'), ...named(went, 'wentOut')].join(' · ')
  },
})

/** Shows a system line, translated if possible. The record has it in English. */
function SystemText({ line }: { line: LogLine }): JSX.Element {
  const pieces = translated(line)
  return (
    <p class="text" dir="ltr" lang={pieces ? undefined : 'en'}>
      {pieces
        ? pieces.map((piece, index) =>
            index % 2 === 0 ? (
              piece
            ) : (
              <bdi key={index} lang="">
                {linked(piece)}
              </bdi>
            ),
          )
        : linked(line.text)}
    </p>
  )
}
