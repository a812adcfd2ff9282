// With a call, the desk may be on a screen that the whole meeting sees.

import type { ComponentChildren, JSX } from 'preact'
import { useState } from 'preact/hooks'
import { t } from '../../forms/terms/texts.ts'
import { askInDialog } from '../../kit/ask.tsx'

const askToStopSharing = (): Promise<boolean> =>
  askInDialog({
    title: t('share.stop'),
    children: <p>{t('share.ballot')}</p>,
    yes: t('share.stopped'),
    no: t('do.back'),
    isHarmless: true,
  })

/** Folds away whatever shows the user's secret choice. */
export function FoldedBallot({ children }: { children: ComponentChildren }): JSX.Element {
  const [isShown, show] = useState(false)
  return (
    <>
      <button
        type="button"
        class="slim desk-unfold"
        aria-expanded={isShown}
        onClick={() => (isShown ? show(false) : void askToStopSharing().then(show))}
      >
        {t(isShown ? 'share.fold' : 'share.unfold')}
      </button>
      {isShown && children}
    </>
  )
}
