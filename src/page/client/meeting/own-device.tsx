// A browser keeps the member's key, and its address opens nothing elsewhere. These are the ways to end that, and to go on elsewhere.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import english from '../../../texts/en/device.json' with { type: 'json' }
import { useArmed } from '../kit/dialog.tsx'
import { forgetDevice } from '../kit/key-cookie.ts'
import { hasHandle } from '../kit/key.ts'
import { request } from '../kit/request.ts'
import { catalogue } from '../kit/texts.ts'
import { pagePath } from '../live/addresses.ts'
import { useTools, withKey } from '../live/hooks.ts'

const t = catalogue(english)

// It is known before anything is drawn, so that no button moves.
const { isBesideSite } = await request(pagePath.replace(/[^/]+$/, 'address.json'))
  .then((answer) => answer.json() as Promise<{ isBesideSite: boolean }>)
  .catch(() => ({ isBesideSite: false }))

/** Beside pgeu-system no mail has the link. */
export function CopyOwnLink(): JSX.Element | null {
  const [outcome, setOutcome] = useState<'copied' | 'notCopied' | null>(null)
  const link = location.origin + withKey(pagePath)
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(link)
      setOutcome('copied')
    } catch {
      setOutcome('notCopied')
    }
  }
  if (!isBesideSite || !hasHandle()) return null
  return (
    <div class="own-link">
      <button type="button" class="slim" onClick={() => void copy()}>
        {t('copy')}
      </button>
      {outcome && (
        <p class="hint" role="status">
          {t(outcome)} {outcome === 'notCopied' && <code>{link}</code>}
        </p>
      )}
    </div>
  )
}

/** Forgetting leaves the meeting, so it stands only beside that warning, or after it. Stored papers stay: a lost one cannot be replaced. */
export function OwnDevice(): JSX.Element | null {
  const { client } = useTools()
  const isArmed = useArmed()
  async function forget(): Promise<void> {
    if (!isArmed) return
    client.leave()
    await forgetDevice(withKey(pagePath), { isBesideSite })
  }
  if (!hasHandle()) return null
  return (
    <div class="own-device">
      <button type="button" class="slim" aria-disabled={!isArmed} onClick={() => void forget()}>
        {t('forget')}
      </button>
      <CopyOwnLink />
    </div>
  )
}
