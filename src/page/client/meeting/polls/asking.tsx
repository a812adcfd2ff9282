import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { AskDialog } from '../../kit/dialog.tsx'
import type { Ask } from './desk.tsx'
import { useTools } from '../../live/hooks.ts'
import { MissingView } from './missing.tsx'
import { sumOf } from '../../live/results.ts'
import type { State } from '../../live/state.ts'
import { t as ofMeeting } from '../../live/texts.ts'
import { t } from './texts.ts'

type AskingProps = { ask: Ask; state: State; onClose: () => void; children?: JSX.Element }

/** Confirms an irreversible action and explains its consequences. */
export function Asking({ ask, state, onClose, children }: AskingProps): JSX.Element {
  const { client } = useTools()
  const [canRejoin, setRejoin] = useState(true)
  switch (ask.type) {
    case 'open':
      return (
        <AskDialog
          title={t('ask.open')}
          yes={t('ask.openYes')}
          no={ofMeeting('cancel')}
          isHarmless
          onYes={() => client.give({ type: 'open' })}
          onClose={onClose}
        >
          <p>{t('ask.openMore')}</p>
          <WhoIsHere state={state} />
        </AskDialog>
      )
    case 'finish':
      return (
        <AskDialog
          title={t('ask.finish')}
          yes={t('ask.finishYes')}
          no={ofMeeting('cancel')}
          onYes={() => client.give({ type: 'finish' })}
          onClose={onClose}
        >
          <p>{t('ask.finishMore')}</p>
          {state.poll && <p>{t('ask.finishPoll')}</p>}
        </AskDialog>
      )
    case 'end':
      return (
        <AskDialog
          title={t('ask.end')}
          yes={t('ask.endYes')}
          no={t('ask.abortNo')}
          onYes={() => client.give({ type: 'endpoll', poll: state.newestPoll, to: 'count' })}
          onClose={onClose}
        >
          <p>
            <strong dir="auto">{state.poll?.question}</strong>
          </p>
          <p>{t('ask.endMore')}</p>
        </AskDialog>
      )
    case 'abort':
      return (
        <AskDialog
          title={t('ask.abort')}
          yes={t('ask.abortYes')}
          no={t('ask.abortNo')}
          onYes={() => client.give({ type: 'abortpoll', poll: state.newestPoll })}
          onClose={onClose}
        >
          <p>
            <strong dir="auto">{state.poll?.question}</strong>
          </p>
          <p>{t('ask.abortMore', { n: state.poll?.cast ?? sumOf(state.poll?.tally ?? []) })}</p>
        </AskDialog>
      )
    case 'remove':
      return (
        <AskDialog
          title={t('ask.remove')}
          yes={t('ask.removeYes')}
          no={ofMeeting('cancel')}
          onYes={ask.onYes}
          onClose={onClose}
        >
          <p>
            <strong dir="auto">{ask.question}</strong>
          </p>
          <p>{t('ask.removeMore')}</p>
        </AskDialog>
      )
    case 'kick':
      return (
        <AskDialog
          title={t('ask.kick', { name: ask.name })}
          yes={t('ask.kickYes', { name: ask.name })}
          no={ofMeeting('cancel')}
          onYes={() => client.give({ type: 'kick', user: ask.user, canrejoin: canRejoin })}
          onClose={onClose}
        >
          <p>{t(state.assembly ? 'ask.kickTold' : 'ask.kickMore')}</p>
          {children}
          <fieldset>
            <legend class="hidden">{t('ask.kickAfter')}</legend>
            {[true, false].map((may) => (
              <label key={String(may)} class="choice">
                <input type="radio" name="kick" checked={may === canRejoin} onChange={() => setRejoin(may)} />
                {may ? t('ask.kickReturn') : t('ask.kickForGood')}
              </label>
            ))}
          </fieldset>
        </AskDialog>
      )
  }
}

/** This delay avoids one request per person when a hundred join at once. */
const askAgainMs = 500

/** Shows the present and the absent members. */
function WhoIsHere({ state: { people, absent, phase } }: { state: State }): JSX.Element {
  const { client } = useTools()
  const isConnected = phase.type === 'in'
  useEffect(() => {
    if (!isConnected) return
    const timer = setTimeout(() => client.askAbsent(), absent ? askAgainMs : 0)
    return () => clearTimeout(timer)
  }, [people.size, isConnected])
  return (
    <>
      <p>{t('ask.openHere', { n: people.size })}</p>
      {absent?.count === 0 && <p>{t('ask.nobodyAbsent')}</p>}
      {absent && absent.count > 0 && (
        <MissingView
          summary={t('ask.absent', { n: absent.count })}
          people={absent.people}
          more={absent.count - absent.people.length}
        />
      )}
    </>
  )
}
