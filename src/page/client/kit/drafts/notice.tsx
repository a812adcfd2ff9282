import type { JSX } from 'preact'
import english from '../../../../texts/en/drafts.json' with { type: 'json' }
import { catalogue } from '../texts.ts'
import type { DraftHandle } from './use-draft.ts'

const t = catalogue(english)

/** Says that a form has begun with a draft. */
export function DraftNotice({ found, discard }: Pick<DraftHandle, 'found' | 'discard'>): JSX.Element | null {
  if (!found) return null
  return (
    <p class="draft-notice" role="status">
      {t(found)} {/* The button that opens the form may have been in the same place. */}
      <button type="button" class="link" onClick={({ detail }) => detail < 2 && discard()}>
        {t('discard')}
      </button>
    </p>
  )
}
