// Checks a vote on several sub-items, and gives it their words.

import { isDeepStrictEqual } from 'node:util'
import { isSecretBallot } from '../../voting/data.ts'
import type { Rejection } from '../../../hub/rejection.ts'
import type { Assembly } from '../../model/assembly.ts'
import type { QuestionDraft } from '../../model/question.ts'
import { refuse } from '../../model/rejections.ts'
import { areWordsTooLong, maxWords, type PutWords } from '../../voting/words.ts'
import { itemOf, noItem, putRefusal } from './items.ts'
import { canBeJoined, differsFrom, jointWords } from './joint-words.ts'
import { termsSettingOf } from './desk-data.ts'
import { standing } from './outcome.ts'
import { clausesOf } from './standing/relations.ts'
import { settingFor, storedMajority, termsFor } from '../../voting/item-terms.ts'
import { descendantsOf } from './tree.ts'
import type { Item } from './types.ts'

type JointDraft = QuestionDraft & { answers: readonly string[] }
type Setting = Pick<Assembly, 'parts' | 'rules' | 'advance'>

const spelledOut = ({ rules }: Setting, majority: unknown): unknown =>
  typeof majority === 'string' ? rules.majorities[majority] : (majority ?? rules.majorities['ordinary'])

/** A person's answer holds for all items that were prepared with the same majority as the first. */
function hasOtherMajority(assembly: Setting, prepared: unknown, draft: QuestionDraft): boolean {
  const { agenda } = assembly.parts
  const differs = (other: unknown): boolean =>
    !isDeepStrictEqual(spelledOut(assembly, prepared), spelledOut(assembly, other))
  const first = draft.isMajorityChosen && itemOf(agenda, draft.items?.[0] ?? null)
  return first ? differs(storedMajority(agenda, first)) : Boolean(prepared) && differs(draft.majority)
}

/** Whether this vote would pass over the majority, the secrecy or the voters that were prepared for an item. */
export function hasOtherTerms(assembly: Setting, item: Item, draft: QuestionDraft): boolean {
  const { parts } = assembly
  const setting = settingFor(draft, termsSettingOf(assembly))
  const prepared = { ...item.draft, ...termsFor(parts.agenda, item, setting) }
  const { majority, barred, class: voters, kind = 'motion' } = prepared
  return (
    kind !== 'motion' ||
    (isSecretBallot(prepared) && !isSecretBallot(draft)) ||
    hasOtherMajority(assembly, majority, draft) ||
    (Array.isArray(barred) && barred.some((member: number) => !draft.barred.includes(member))) ||
    (Boolean(voters) && !isDeepStrictEqual(voters, draft.class))
  )
}

function joinRefusal(assembly: Setting, item: Item, draft: JointDraft): Rejection | null {
  const named = { item: item.label }
  // A count takes the place of a declaration without naming it.
  const isRepeated = item.outcome?.isDeclared === true || standing(item.counts).at(-1)?.poll === draft.repeats
  if (item.state === 'postponed' || (item.outcome?.verdict === 'carried' && !isRepeated))
    return refuse('itemSettled', named)
  const hasAdvanceVotes = assembly.advance.given.some((given) => given.item === item.id)
  // The words of a joint vote have no room for clauses.
  const hasClauses = clausesOf(assembly.parts.agenda, item).length > 0
  if (!canBeJoined(item) || hasAdvanceVotes || hasClauses || hasOtherTerms(assembly, item, draft))
    return refuse('ownVoteNeeded', named)
  return putRefusal(assembly.parts.agenda, item.id)
}

/** The words of a vote on item `parent` that takes some of its sub-items. */
export function putJointly(
  assembly: Setting,
  parent: number | null,
  draft: JointDraft,
): PutWords | Rejection {
  const { items: ids, kind, bloc, answers } = draft
  if (!ids) return {}
  const fits = kind === 'choice' ? ids.length <= answers.length : kind === 'motion' && !bloc
  if (parent === null || !fits || new Set(ids).size < ids.length) return refuse('invalid', { field: 'items' })
  const { agenda } = assembly.parts
  // A motion competes with the rivals under it.
  const own = draft.purpose === 'choice' ? agenda.filter(({ id }) => id === parent) : []
  const items = ids.flatMap((id) => itemOf([...own, ...descendantsOf(agenda, parent)], id) ?? [])
  if (items.length < ids.length) return noItem
  const [refusal] = items.flatMap((item) => joinRefusal(assembly, item, draft) ?? [])
  if (refusal) return refusal
  const words = jointWords(draft, items)
  if (areWordsTooLong(words)) return refuse('jointTooLong', { max: maxWords })
  return differsFrom(words, draft) ? refuse('motionChanged') : words
}
