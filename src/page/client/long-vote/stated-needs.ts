import type { WrittenQuestion } from '../../../meeting/long/data.ts'
import { needsSentence } from '../ballot/terms.ts'

/** Only a question that is answered in advance has a `version`. The chair has yet to say what such a motion needs. */
export const statedNeeds = (question: WrittenQuestion): string =>
  question.version && question.kind === 'motion' ? '' : needsSentence(question)
