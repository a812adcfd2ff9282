import type { JSX } from 'preact'
import { recommendationOf } from '../../../meeting/parts/agenda/data.ts'
import type { Item } from '../live/assembly/items.ts'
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

export function Recommendation({ item }: { item: Item | undefined }): JSX.Element | null {
  const values = item && recommendationOf(item)
  return values ? <p dir="auto">{t('recommendation', values)}</p> : null
}
