import english from '../../../texts/en/teller-notes.json' with { type: 'json' }
import { catalogue } from '../kit/texts.ts'

/** What only a teller reads. It comes with the teller's part, so other members do not load it. */
export const tellerTexts = catalogue(english)
