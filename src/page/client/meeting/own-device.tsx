// A browser keeps the member's key, and its address opens nothing elsewhere. These are the ways to end that, and to go on elsewhere.
import type { JSX } from 'preact'
import english from '../../../texts/en/device.json' with { type: 'json' }
import { CopyLink, readOwnLink } from '../kit/copy-link.tsx'
import { useArmed } from '../kit/dialog.tsx'
import { forgetDevice } from '../kit/key-cookie.ts'
import { hasHandle } from '../kit/key.ts'
import { request } from '../kit/request.ts'
import { catalogue } from '../kit/texts.ts'
import { pagePath } from '../live/addresses.ts'
import { useTools, withKey } from '../live/hooks.ts'

const t = catalogue(english)

// They are known before anything is drawn, so that no button moves.
const [{ isBesideSite }, link] = await Promise.all([
  request(pagePath.replace(/[^/]+$/, 'address.json'))
    .then((answer) => answer.json() as Promise<{ isBesideSite: boolean }>)
    .catch(() => ({ isBesideSite: false })),
  readOwnLink(pagePath),
])

export const CopyOwnLink = (): JSX.Element | null =>
  link === null ? null : <CopyLink link={link} look="slim" />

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
