import type { JSX } from 'preact'
import { useEffect, useLayoutEffect, useRef, useState } from 'preact/hooks'
import { request } from '../kit/request.ts'
import { minutesAddress, pagePath, recordAddress } from '../live/addresses.ts'
import { useTools } from '../live/hooks.ts'
import { elsewhereCode, finishedCode, isForGood, kickedCode } from '../live/protocol.ts'
import { refusalText } from '../live/refusals.ts'
import { isInLobby, type State } from '../live/state.ts'
import { t } from '../live/texts.ts'
import { goneWords } from '../live/words.ts'

/** The view shown after the user has left or the connection has ended permanently. */
export function Gone({ phase, wasIn }: Pick<State, 'phase' | 'wasIn'>): JSX.Element {
  const { client } = useTools()
  const heading = useRef<HTMLHeadingElement>(null)
  useLayoutEffect(() => {
    // The focused element was removed along with the meeting view.
    if (wasIn && document.activeElement === document.body) heading.current?.focus()
  }, [])
  const code = phase.type === 'ended' ? phase.code : 0
  const [hasMinutes, knowMinutes] = useState(false)
  useEffect(() => {
    if (code === finishedCode && !wasIn)
      request(`${pagePath}/documents.json`)
        .then((answer) => answer.json() as Promise<{ hasMinutes: boolean }>)
        // Without an answer the link is offered, and its page says whether there are minutes.
        .then(
          (known) => knowMinutes(known.hasMinutes),
          () => knowMinutes(true),
        )
  }, [code])
  const isWaiting = isInLobby(phase)
  const [words, more] = isWaiting
    ? [t('gone.waiting'), t('gone.waitingMore')]
    : (phase.type === 'left' && phase.why) ||
      (goneWords(code) ?? [phase.type === 'ended' ? refusalText({ text: phase.text }) : '', ''])
  return (
    <section class="gone" role="alert">
      <h2 ref={heading} tabIndex={-1}>
        {words}
      </h2>
      {more !== '' && <p>{more}</p>}
      {hasMinutes && (
        <p>
          <a href={minutesAddress}>{t('gone.minutes')}</a>
        </p>
      )}
      {code === finishedCode && (
        <p>
          <a href={recordAddress}>{t('record')}</a>
        </p>
      )}
      {!isForGood(code) && !isWaiting && (
        <button type="button" class={code === finishedCode ? '' : 'main'} onClick={() => client.comeBack()}>
          {code === 0 || code === kickedCode
            ? t('gone.comeBack')
            : code === elsewhereCode
              ? t('gone.useThis')
              : t('gone.tryAgain')}
        </button>
      )}
    </section>
  )
}
