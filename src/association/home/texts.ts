import { catalogue } from '../../texts/catalogue.ts'
import english from '../../texts/en/needs.json' with { type: 'json' }

export const needTextsIn = catalogue('needs', english)
