import type { JSX } from 'preact'
import { t } from './texts.ts'

/** Tells people who join before the opening what happens next. */
export function PendingView({ chair }: { chair: boolean }): JSX.Element {
  return (
    <section class="before-opening" aria-labelledby="pending-title">
      <h2 id="pending-title">{t('pendingTitle')}</h2>
      <p>{chair ? t('pendingChair') : t('pendingMember')}</p>
    </section>
  )
}
