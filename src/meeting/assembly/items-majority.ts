import * as v from 'valibot'
import type { Rejection } from '../../hub/rejection.ts'
import type { Assembly } from '../model/assembly.ts'
import type { QuestionDraft } from '../model/question.ts'
import { refuse } from '../model/rejections.ts'
import { termsSettingOf } from '../parts/agenda/desk-data.ts'
import { itemsPut } from '../parts/agenda/put-purpose.ts'
import { settingFor, termsFor } from '../voting/item-terms.ts'
import { MajorityChoice } from './rules.ts'
import { resolvesWords } from '../voting/motion-majorities.ts'

/** A question that names no majority has that of its items. Rivals need what they would need as motions. */
export function withItemsMajority(assembly: Assembly, draft: QuestionDraft): QuestionDraft | Rejection {
  const { agenda } = assembly.parts
  const [first] = itemsPut(agenda, draft)
  if (!first || draft.majority !== null) return draft
  // On a page, a choice without a majority reads "The most votes".
  if (draft.kind === 'choice' && draft.isMajorityChosen !== undefined && !resolvesWords(draft)) return draft
  const { majority } = termsFor(agenda, first, settingFor(draft, termsSettingOf(assembly)))
  if (!majority) return draft.purpose === 'choice' ? { ...draft, majority: 'ordinary' } : draft
  // A draft is stored unchecked.
  const read = v.safeParse(MajorityChoice, majority)
  return read.success ? { ...draft, majority: read.output } : refuse('invalidMajority')
}
