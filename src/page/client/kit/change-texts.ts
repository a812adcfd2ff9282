import english from '../../../texts/en/changes.json' with { type: 'json' }
import { catalogue } from './texts.ts'

/** A member's page loads these words only with what compares texts. */
export const changeTexts = catalogue(english)
