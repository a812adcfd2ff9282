// The page imports this file.
import { stampOf } from '../../hub/base-stamps.ts'
import { barredByName, type GroupTerms } from '../../secretariat/group-data.ts'
import type { DeskData } from './data.ts'

/** A group's members follow the voters, which the form stores before the plan. */
const withoutGroupMembers = (draft: GroupTerms): object => ({
  ...draft,
  barred: barredByName(draft),
  barredGroup: draft.barredGroup?.group,
  class: draft.class?.group ?? draft.class,
})

/** Changes with whatever `POST vote.plan` replaces. */
export function planStamp({ plan, rules }: DeskData): number {
  const questions = plan.questions.map((one) => ({ ...one, draft: withoutGroupMembers(one.draft) }))
  return stampOf([{ ...plan, questions }, rules])
}
