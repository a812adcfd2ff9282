import english from '../../../texts/en/vote-details.json' with { type: 'json' }
import { catalogue } from '../kit/texts.ts'

/** The words on a vote that a member does not need in order to vote, and so does not load first. */
export const detailTexts = catalogue(english)
