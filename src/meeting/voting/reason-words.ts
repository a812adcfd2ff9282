// The words that explain a result, for pages, mails and minutes alike. Pages import this file.

import type english from '../../texts/en/reasons.json'
import type { Texts, Values } from '../../texts/texts.ts'

export type ReasonTexts = Texts<typeof english>

/** A sentence in no language yet. `names` become a list, and `decimals` are written as numbers. */
export type Reason = Readonly<{
  type: keyof typeof english
  values?: Values
  names?: readonly string[]
  decimals?: Readonly<Record<string, string>>
}>

export const reasonText = ({ type, values, names = [], decimals = {} }: Reason, t: ReasonTexts): string =>
  t(type, {
    ...values,
    ...Object.fromEntries(Object.entries(decimals).map(([name, decimal]) => [name, t.number(decimal)])),
    names: t.list(names),
  })
