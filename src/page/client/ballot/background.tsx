import type { JSX } from 'preact'
import { linked } from '../kit/linked.tsx'
import { t } from './texts.ts'

/** A motion's reasons. At a ballot they are folded, so that the answers stay in view. */
export const Background = ({
  text,
  isFolded,
}: {
  text: string | undefined
  isFolded?: boolean
}): JSX.Element | null =>
  text ? (
    <details class="background" open={!isFolded}>
      <summary>{t('background')}</summary>
      <p dir="auto">{linked(text)}</p>
    </details>
  ) : null
