import outcomes from '../../../texts/en/outcomes.json' with { type: 'json' }
import reasons from '../../../texts/en/reasons.json' with { type: 'json' }
import english from '../../../texts/en/vote.json' with { type: 'json' }
import { catalogue } from '../kit/texts.ts'

export const t = catalogue(english)
export const outcomeTexts = catalogue(outcomes)
export const reasonTexts = catalogue(reasons)
