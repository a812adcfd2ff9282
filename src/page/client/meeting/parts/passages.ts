/** What compares texts. A member's page loads it once the agenda has an amendment. */
export { AmendmentOnBallot, wordingOf } from '../../ballot/wording.tsx'
export { wordsNow } from '../../ballot/words.ts'
export { Competitors } from '../../proceedings/items.tsx'
