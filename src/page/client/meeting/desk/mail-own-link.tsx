import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import { t } from '../../forms/terms/texts.ts'
import { request } from '../../kit/request.ts'
import { pagePath } from '../../live/addresses.ts'
import { withKey } from '../../live/hooks.ts'
import { useFetched } from './fetched.ts'

/** Offers an organiser who is the chair their own link. It shows nothing to any other. */
export function MailOwnLink(): JSX.Element | null {
  const own = useFetched('own-link', '')
  const [progress, setProgress] = useState<'sending' | 'sent' | 'failed' | null>(null)
  async function send(): Promise<void> {
    setProgress('sending')
    const post = { method: 'POST', body: new URLSearchParams() }
    const answer = await request(withKey(`${pagePath}/own-link`), post).catch(() => null)
    setProgress(answer?.ok ? 'sent' : 'failed')
  }
  if (!own?.isChair) return null
  return (
    <div class="desk-warning">
      <p role="status">
        {t(progress === 'sent' || progress === 'failed' ? `ownLink.${progress}` : 'ownLink.about')}
      </p>
      {progress !== 'sent' && (
        <button
          type="button"
          aria-busy={progress === 'sending'}
          onClick={() => progress !== 'sending' && void send()}
        >
          {t('ownLink.send')}
        </button>
      )}
    </div>
  )
}
