// The secretariat reads rules and drafts that this door has stored, and may not import their types. This file stops
// compiling when its own types no longer fit them. Nothing imports it.

import type { Draft } from '../preparation/advance/items.ts'
import type { SharedRules } from '../preparation/rules.ts'
import type { usualRules } from '../voting/usual-rules.ts'
import type { Rules } from '../assembly/rules.ts'
import type { Terms } from '../assembly/terms.ts'

type Fits<Written extends Read, Read> = Written

/** Makes every key required, at any depth. Otherwise an optional key could be renamed on one side only. */
type Complete<T> = { [Key in keyof T]-?: Complete<T[Key]> }

export type SharedTypesFit = [
  Fits<Rules, SharedRules>,
  Fits<Complete<Rules>, Complete<SharedRules>>,
  Fits<typeof usualRules, Rules>,
  Fits<Terms, Draft>,
  Fits<Complete<Terms>, Complete<Draft>>,
]
