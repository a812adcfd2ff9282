import type { LongTerms } from '../../../meeting/long/data.ts'
import { words } from './participation.tsx'
import { termsAbout } from '../../../meeting/voting/term-kinds.ts'
import { termSentences } from '../../../meeting/voting/term-words.ts'

export const eligibilitySentences = (terms: LongTerms): string[] =>
  termSentences(terms, termsAbout('eligibility'), 'shared', words)
