/** What compares texts. A member's page loads it once the agenda has an amendment or a present wording. */
export { AmendmentOnBallot, wordingOf } from '../../ballot/wording.tsx'
export { asDebated, wordsNow } from '../../ballot/words.ts'
export { OldAndNew } from '../../kit/changes.tsx'
export { AmendmentList } from '../member/amendment-list.tsx'
