import { recommendationOf } from '../../parts/agenda/data.ts'
import type { MinutesTexts } from './wording.ts'

/** A motion's recommendation in a sentence, for the minutes and the invitation. It is empty if there is none. */
export function recommendationText(item: Parameters<typeof recommendationOf>[0], t: MinutesTexts): string {
  const values = recommendationOf(item)
  return values ? t('recommendation', values) : ''
}
