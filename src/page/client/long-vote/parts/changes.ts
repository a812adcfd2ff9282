/** What compares texts. The page loads it for a motion with a present wording. */
export { OldAndNew } from '../../kit/changes.tsx'
