import english from '../../../texts/en/check.json' with { type: 'json' }
import minutes from '../../../texts/en/minutes.json' with { type: 'json' }
import reasons from '../../../texts/en/reasons.json' with { type: 'json' }
import { catalogue } from '../kit/texts.ts'

export const t = catalogue(english)

/** Decisions are said in the words of the minutes. */
export const minutesTexts = catalogue(minutes)
export const reasonTexts = catalogue(reasons)
