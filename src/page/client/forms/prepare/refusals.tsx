// What became of an officer's commands that were not stored.
import type { JSX } from 'preact'
import { useLayoutEffect, useRef } from 'preact/hooks'
import { AskDialog } from '../../kit/dialog.tsx'
import { Cross } from '../../kit/icons.tsx'
import { useTools } from '../../live/hooks.ts'
import type { Command } from '../../live/protocol.ts'
import { named } from '../../live/refusals.ts'
import { isUnconfirmed, type State } from '../../live/state.ts'
import { DroppedAdvanceBox } from '../box-ahead.tsx'
import { deskRefusalText } from '../terms/refusals.ts'
import { t } from '../terms/texts.ts'

/** The commands whose refusal is of no use once the desk has gone on. */
const ofTheStep: ReadonlySet<Command['type'] | undefined> = new Set([
  ...(['newpoll', 'goto', 'open', 'finish', 'endpoll', 'openurn', 'extendpoll', 'byhand'] as const),
  ...(['abortpoll', 'tiebreak', 'amend', 'accept', 'papercount', 'confirmcount', 'adopt'] as const),
])

/** Why the server has refused something, above the main button. `step` changes whenever the desk goes on. */
export function Refusals({ state: { refusals }, step }: { state: State; step: string }): JSX.Element {
  const { client } = useTools()
  const shown = refusals.filter(
    ({ command, code }) =>
      command?.type !== 'message' && code !== 'advanceAffected' && code !== 'substitutionAffects',
  )
  const earlier = useRef(shown)
  useLayoutEffect(() => {
    for (const { key, command } of earlier.current)
      if (ofTheStep.has(command?.type)) client.dismissRefusal(key)
  }, [step])
  useLayoutEffect(() => {
    earlier.current = shown
  })
  const last = shown.at(-1)
  return (
    <div class="desk-refusal" role="alert">
      {last && (
        <>
          <p key={last.key}>
            <b>{last.command?.type === 'vote' ? t('refused.vote', named(last.command)) : t('refused')}</b>{' '}
            {deskRefusalText(last)}
          </p>
          <button
            type="button"
            class="bare"
            aria-label={t('dismiss')}
            onClick={() => shown.forEach(({ key }) => client.dismissRefusal(key))}
          >
            <Cross />
          </button>
        </>
      )}
    </div>
  )
}

/** Asks before any command that concerns votes in advance. */
export function AskAboutAdvance({ state }: { state: State }): JSX.Element | null {
  const { client } = useTools()
  const asked = state.refusals.find(isUnconfirmed)
  if (!asked) return null
  return (
    <AskDialog
      key={asked.key}
      title={t('ask.advance')}
      yes={t('do.goAhead')}
      no={t('do.back')}
      onYes={() => client.confirm(asked)}
      onClose={() => client.decline(asked)}
    >
      <p>{deskRefusalText(asked)}</p>
      {asked.command?.type !== 'finish' && <DroppedAdvanceBox lapsing={asked.values?.['lapsing']} />}
    </AskDialog>
  )
}

/** A command that has waited too long for the connection is not sent again. */
export function Unconfirmed({ state }: { state: State }): JSX.Element | null {
  const { client } = useTools()
  const stale = state.queue.filter(({ asks, command }) => asks && command.type !== 'message')
  return stale.length === 0 ? null : (
    <div class="desk-warning" role="status">
      <p>{t('notSaved')}</p>
      <button type="button" onClick={() => stale.forEach(({ id }) => client.discard(id))}>
        {t('dismiss')}
      </button>
    </div>
  )
}
