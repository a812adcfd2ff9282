import english from '../../../../texts/en/sheets.json' with { type: 'json' }
import { catalogue } from '../../kit/texts.ts'

/** The words that only a member's forms and the last screen need, and that are loaded with them. */
export const s = catalogue(english)
