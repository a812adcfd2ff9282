// With a call, the desk may be on a screen that the whole meeting sees.

import type { ComponentChildren, JSX } from 'preact'
import { useLayoutEffect, useState } from 'preact/hooks'
import { t } from '../../forms/terms/texts.ts'
import { askInDialog } from '../../kit/ask.tsx'
import { isKeyHidden } from '../../live/addresses.ts'
import type { State } from '../../live/state.ts'
import { hideKey } from './hidden-key.ts'
import { isAtDesk } from './who.ts'
import { hasCall } from './call.ts'

const askToStopSharing = (about: 'key' | 'ballot'): Promise<boolean> =>
  askInDialog({
    title: t('share.stop'),
    children: <p>{t(`share.${about}`)}</p>,
    yes: t('share.stopped'),
    no: t('do.back'),
    isHarmless: true,
  })

/** A phone keeps the key in its address: it may forget a tab's storage whenever it needs the memory. */
const isComputer = (): boolean => matchMedia('(hover: hover) and (pointer: fine)').matches

/** Hides the key once the desk has a call. It stays hidden on whichever page the user has later. */
export function HiddenKey({ state }: { state: State }): null {
  const isWanted = isKeyHidden() || (isAtDesk(state) && hasCall(state) && isComputer())
  useLayoutEffect(() => (isWanted ? hideKey(() => askToStopSharing('key')) : undefined), [isWanted])
  return null
}

/** Folds away whatever shows the user's secret choice. */
export function FoldedBallot({ children }: { children: ComponentChildren }): JSX.Element {
  const [isShown, show] = useState(false)
  return (
    <>
      <button
        type="button"
        class="slim desk-unfold"
        aria-expanded={isShown}
        onClick={() => (isShown ? show(false) : void askToStopSharing('ballot').then(show))}
      >
        {t(isShown ? 'share.fold' : 'share.unfold')}
      </button>
      {isShown && children}
    </>
  )
}
