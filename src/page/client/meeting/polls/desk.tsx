import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Bin, Down, Pen, Up } from '../../kit/icons.tsx'
import { hallAddress } from '../../live/addresses.ts'
import { useFocusAfter, useKept, useTools } from '../../live/hooks.ts'
import { MissingView, useLostVoters } from './missing.tsx'
import { PollForm } from './form.tsx'
import { draftOf, holdOf, isSame, keep, move, remove } from '../../live/prepared.ts'
import type { Prepared, PreparedPolls } from '../../live/prepared.ts'
import type { Draft } from '../../live/protocol.ts'
import { randomId } from '../../kit/id.ts'
import { isUnderWay, missingVoters } from '../../live/state.ts'
import type { State } from '../../live/state.ts'
import { t as ofMeeting } from '../../live/texts.ts'
import { t } from './texts.ts'

/** An irreversible action that the chair must confirm. */
export type Ask =
  | { type: 'open' }
  | { type: 'finish' }
  | { type: 'end' }
  | { type: 'abort' }
  | { type: 'kick'; user: number; name: string }
  | { type: 'remove'; question: string; onYes: () => void }

type DeskProps = {
  state: State
  onAsk: (ask: Ask) => void
  /** A refused poll to edit. `onTaken` is called when the form has taken it over. */
  refused: Draft | null
  onTaken: () => void
  /** The chair wants rules for this meeting, which has none. */
  onRules: () => void
}

/** The chair's desk. */
export function DeskView(props: DeskProps): JSX.Element {
  const { state, onAsk, onRules } = props
  const { meeting, poll } = state
  const isConnected = state.phase.type === 'in'
  const meetingState = meeting?.state ?? 'pending'
  const canOpen = isConnected && !isUnderWay(state, 'open')
  const canFinish = isConnected && !isUnderWay(state, 'finish')
  return (
    <div class="desk">
      {meetingState === 'pending' && (
        <section aria-labelledby="desk-assembly">
          <h3 id="desk-assembly">{t('assembly.ask')}</h3>
          <p class="hint">{t('assembly.more')}</p>
          <button type="button" onClick={onRules}>
            {t('assembly.prepare')}
          </button>
        </section>
      )}
      <section aria-labelledby="desk-meeting">
        <h3 id="desk-meeting">{t('theMeeting')}</h3>
        <p>
          <a class="link" href={hallAddress} target="_blank" rel="noopener">
            {t('bigScreen')}
          </a>
        </p>
        {meetingState === 'open' ? (
          <>
            <p class="hint">{t('openMore')}</p>
            <button
              type="button"
              aria-disabled={!canFinish}
              onClick={() => canFinish && onAsk({ type: 'finish' })}
            >
              {t('finishIt')}
            </button>
          </>
        ) : meetingState === 'closed' ? (
          <p class="hint">{ofMeeting('states.closed')}</p>
        ) : (
          <>
            <p class="hint">{meetingState === 'pending' ? t('pendingMore') : t('finishedMore')}</p>
            <button
              type="button"
              class={meetingState === 'pending' ? 'main' : ''}
              aria-disabled={!canOpen}
              onClick={() => canOpen && onAsk({ type: 'open' })}
            >
              {meetingState === 'pending' ? t('openIt') : t('reopenIt')}
            </button>
          </>
        )}
      </section>
      {poll && <PollUnderWay state={state} onAsk={onAsk} />}
      <PollDesk {...props} />
    </div>
  )
}

function PollUnderWay({ state, onAsk }: Pick<DeskProps, 'state' | 'onAsk'>): JSX.Element {
  const section = useRef<HTMLElement>(null)
  useFocusAfter(section, () => document.getElementById('desk-prepared'))
  const isConnected = state.phase.type === 'in'
  const missing = missingVoters(state)
  const lost = useLostVoters(state)
  return (
    <section aria-labelledby="desk-poll" ref={section}>
      <h3 id="desk-poll">{t('pollUnderWay')}</h3>
      {missing && (
        <>
          <p>{t('turnout', { voted: state.people.size - missing.length, all: state.people.size })}</p>
          {missing.length + lost.length === 0 && <p class="hint">{t('nobodyMissing')}</p>}
          {missing.length > 0 && (
            <MissingView summary={t('missing', { n: missing.length })} people={missing} />
          )}
          {lost.length > 0 && <MissingView summary={t('lost')} people={lost} />}
        </>
      )}
      <p class="row">
        {(['end', 'abort'] as const).map((type) => (
          <button
            key={type}
            type="button"
            aria-disabled={!isConnected}
            onClick={() => isConnected && onAsk({ type })}
          >
            {t(`${type}It`)}
          </button>
        ))}
      </p>
    </section>
  )
}

function PollDesk({ state, onAsk, refused, onTaken }: DeskProps): JSX.Element {
  const [polls, keepPolls] = useKept<PreparedPolls>('prepared', [])
  const { client, vault } = useTools()
  // An effect or a dialog runs later than it was drawn, and `polls` may be out of date by then.
  const change = (edit: (kept: PreparedPolls) => PreparedPolls): void =>
    keepPolls(edit(vault.read<PreparedPolls>('prepared', [])))
  const [edited, setEdited] = useState<Prepared | null>(null)
  /** Each poll has its own form: opening or finishing one moves the focus to the first field. */
  const edit = (poll: Prepared | null): void => {
    setEdited(poll)
    requestAnimationFrame(() => document.getElementById('poll-form-question')?.focus())
  }
  const heading = useRef<HTMLHeadingElement>(null)
  useEffect(() => {
    if (!refused) return
    const known = polls.find((poll) => isSame(poll, refused))
    const poll = { ...draftOf(refused), id: known?.id ?? randomId(), held: false }
    change((kept) => keep(kept, poll))
    edit(poll)
    onTaken()
  }, [refused])
  // An aborted poll does not count as held.
  useEffect(() => {
    const { result } = state
    if (result?.tally) change((kept) => holdOf(kept, result))
  }, [state.result?.id])
  const canStart =
    state.phase.type === 'in' &&
    state.meeting?.state === 'open' &&
    !state.poll &&
    !isUnderWay(state, 'newpoll')
  const start = (draft: Draft): void => void client.give({ type: 'newpoll', ...draftOf(draft) })
  return (
    <>
      <section aria-labelledby="desk-prepared">
        <h3 id="desk-prepared" ref={heading} tabIndex={-1}>
          {t('prepared')}
        </h3>
        <p class="hint">{polls.length > 0 ? t('preparedMore') : t('noPrepared')}</p>
        <ol class="prepared">
          {polls.map((poll, index) => (
            <li key={poll.id} class={poll.held ? 'held' : ''}>
              <p class="prepared-question">
                <bdi>{poll.question}</bdi> {poll.held && <span class="tag">{t('held')}</span>}
              </p>
              <p class="hint">
                {t.list(poll.answers)} · {t('minutes', { n: poll.minutes })}
              </p>
              <div class="row">
                <button
                  type="button"
                  class={poll.held ? '' : 'main'}
                  aria-disabled={!canStart}
                  aria-label={t('startPoll', { question: poll.question })}
                  onClick={() => {
                    if (!canStart) return
                    start(poll)
                  }}
                >
                  {t('start')}
                </button>
                <span class="tools">
                  <button
                    type="button"
                    class="bare"
                    aria-label={t('up', { question: poll.question })}
                    aria-disabled={index === 0}
                    onClick={() => change((kept) => move(kept, poll.id, -1))}
                  >
                    <Up />
                  </button>
                  <button
                    type="button"
                    class="bare"
                    aria-label={t('down', { question: poll.question })}
                    aria-disabled={index === polls.length - 1}
                    onClick={() => change((kept) => move(kept, poll.id, 1))}
                  >
                    <Down />
                  </button>
                  <button
                    type="button"
                    class="bare"
                    aria-label={t('editPoll', { question: poll.question })}
                    onClick={() => edit(poll)}
                  >
                    <Pen />
                  </button>
                  <button
                    type="button"
                    class="bare"
                    aria-label={t('deletePoll', { question: poll.question })}
                    onClick={() =>
                      onAsk({
                        type: 'remove',
                        question: poll.question,
                        onYes() {
                          change((kept) => remove(kept, poll.id))
                          heading.current?.focus()
                        },
                      })
                    }
                  >
                    <Bin />
                  </button>
                </span>
              </div>
            </li>
          ))}
        </ol>
        {!canStart && polls.length > 0 && <p class="hint">{t('whyNoStart')}</p>}
      </section>
      <PollForm
        key={edited?.id ?? 'new'}
        edited={edited}
        limits={state.limits}
        canStart={canStart}
        onKeep={(draft) => {
          change((kept) =>
            keep(kept, { ...draft, id: edited?.id ?? randomId(), held: edited?.held ?? false }),
          )
          if (edited) edit(null)
        }}
        onStart={start}
        onCancel={() => edit(null)}
      />
    </>
  )
}
