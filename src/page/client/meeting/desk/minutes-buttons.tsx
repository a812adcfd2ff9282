import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { isOnlyHere } from '../../../../association/invitations/data.ts'
import { t } from '../../forms/terms/texts.ts'
import { request } from '../../kit/request.ts'
import { minutesAddress, pagePath } from '../../live/addresses.ts'
import { useNow } from '../../live/hooks.ts'
import { useFetched } from './fetched.ts'
import type { State } from '../../live/state.ts'

const refreshMs = 5000

/** After the finish: sending is the main button, until the members have the minutes as they are now. */
export function MinutesButtons({ state, look }: { state: State; look: string }): JSX.Element {
  const [tries, setTries] = useState({ count: 0, hasFailed: false })
  const [isBusy, setBusy] = useState(false)
  const now = useNow(refreshMs)
  const isConnected = state.phase.type === 'in'
  const mailing = useFetched('minutes.mails', `${isConnected && now} ${tries.count}`)
  const { unsent = 0, waiting = 0, sent = 0, unreached = 0 } = mailing ?? {}

  async function send(): Promise<void> {
    setBusy(true)
    const answer = await request(`${pagePath}/minutes.mails`, { method: 'POST' }).catch(() => null)
    setTries(({ count }) => ({ count: count + 1, hasFailed: !answer?.ok }))
    setBusy(false)
  }

  const news = [
    unsent > 0 && tries.hasFailed && t('send.failed'),
    unsent > 0 && isOnlyHere(location.origin) && t('send.onlyHere'),
    waiting > 0 ? t('send.waiting', { n: waiting }) : sent > 0 && t('send.sent', { n: sent }),
    unreached > 0 && t('send.unreached', { n: unreached }),
  ].filter(Boolean)
  return (
    <div class="minutes-buttons" aria-busy={isBusy || (isConnected && !mailing)}>
      <p class="hint" role="status">
        {news.join(' ')}
      </p>
      <a class={unsent > 0 ? 'link' : `${look} main`} href={minutesAddress}>
        {t('do.minutes')}
      </a>
      {unsent > 0 && (
        // The second half of a double click on "Finish" must not send.
        <button
          type="button"
          class={`${look} main`}
          onClick={({ detail }) => !isBusy && detail < 2 && void send()}
        >
          {t('do.sendMinutes')}
        </button>
      )}
    </div>
  )
}
