import english from '../../../../texts/en/desk.json' with { type: 'json' }
import { catalogue } from '../../kit/texts.ts'

export const t = catalogue(english)
export type Key = keyof typeof english
