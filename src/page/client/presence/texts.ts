import english from '../../../texts/en/presence.json' with { type: 'json' }
import { catalogue } from '../kit/texts.ts'

export const t = catalogue(english)
