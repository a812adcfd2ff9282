import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/reasons.json' with { type: 'json' }

export const reasonTexts = catalogue('reasons', english)
