// The one rule for how an item differs from what was announced. The opening asks it, and then each question.

import { isDeepStrictEqual } from 'node:util'
import { foldText } from '../../../hub/text.ts'
import type { Relation } from '../../parts/agenda/standing/data.ts'

type Aspects = {
  title: string | string[]
  /** The id of the item above it. */
  heading: number | null
  relation: Relation
  words: string
  /** A long vote's text. Its question is complete without one, so one that is added differs too. */
  explanation: string
  answers: readonly string[] | null
  candidates: readonly string[]
  seats: number | null
  counting: object
  majority: object | null
  isSecret: boolean
  voters: object
}

export type Aspect = keyof Aspects

/** An item as it was announced, opened or put. What either side leaves out is not compared. */
export type Offer = { readonly [Name in Aspect]?: Aspects[Name] | undefined }

const isOther = (was: unknown, is: unknown): boolean => !isDeepStrictEqual(was, is)

const rules: { [Name in Aspect]: (was: Aspects[Name], is: Aspects[Name]) => boolean } = {
  title: isOther,
  heading: isOther,
  // On its own it can be resolved although its motion fails, or beside its rival.
  relation: (was, is) => was !== is && is === 'independent',
  // An item that announces only a subject is meant to get its words later.
  words: (was, is) => was !== '' && foldText(was) !== foldText(is),
  explanation: isOther,
  answers: isOther,
  // A further name is a nomination from the floor.
  candidates: (was, is) => was.some((name) => !is.includes(name)),
  seats: isOther,
  counting: isOther,
  majority: isOther,
  // Added secrecy takes nothing from anybody.
  isSecret: (was, is) => was && !is,
  voters: isOther,
}

function differsIn<Name extends Aspect>(
  aspect: Name,
  was: Aspects[Name] | undefined,
  is: Aspects[Name] | undefined,
): boolean {
  return was !== undefined && is !== undefined && rules[aspect](was, is)
}

export const itemDifferences = (announced: Offer, now: Offer): Aspect[] =>
  (Object.keys(rules) as Aspect[]).filter((aspect) => differsIn(aspect, announced[aspect], now[aspect]))
