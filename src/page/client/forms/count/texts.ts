import english from '../../../../texts/en/hall.json' with { type: 'json' }
import { catalogue } from '../../kit/texts.ts'

export const t = catalogue(english)
