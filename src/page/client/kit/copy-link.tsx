// A page's address opens nothing in another browser, such as the one that a mail app offers to open it in.
import type { JSX } from 'preact'
import { useState } from 'preact/hooks'
import english from '../../../texts/en/device.json' with { type: 'json' }
import { hasHandle, withKey } from './key.ts'
import { request } from './request.ts'
import { catalogue } from './texts.ts'

const t = catalogue(english)

/** The member's link to the page at `path`, if this browser has opened it and it lasts. Otherwise null. */
export async function readOwnLink(path: string): Promise<string | null> {
  if (!hasHandle(path)) return null
  const answer = await request(path, { headers: { 'plenum-cookie': 'link' } }).catch(() => null)
  const isKey = answer?.status === 200 && answer.headers.get('content-type')?.startsWith('text/plain')
  return isKey ? location.origin + withKey(path, await answer.text()) : null
}

export function CopyLink({ link, look }: { link: string; look: string }): JSX.Element {
  const [outcome, setOutcome] = useState<'copied' | 'notCopied' | null>(null)
  async function copy(): Promise<void> {
    try {
      await navigator.clipboard.writeText(link)
      setOutcome('copied')
    } catch {
      setOutcome('notCopied')
    }
  }
  return (
    <div class="own-link">
      <button type="button" class={look} onClick={() => void copy()}>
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
