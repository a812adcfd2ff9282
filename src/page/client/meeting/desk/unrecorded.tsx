// Words that one officer was typing for a decision when another recorded it.

import type { ComponentChildren, JSX } from 'preact'
import { textBeforeCorrection } from '../../../../meeting/voting/words.ts'
import { t } from '../../forms/terms/texts.ts'
import { fold } from '../../live/prepared.ts'
import type { Draft, Result } from '../../live/protocol.ts'

type Field = readonly [typed: string | undefined, recorded: string | undefined]

export const unrecordedOf = (...fields: Field[]): string[] =>
  fields.flatMap(([typed = '', recorded = '']) => (['', fold(recorded)].includes(fold(typed)) ? [] : typed))

type Props = Readonly<{ words: readonly string[]; children?: ComponentChildren }>

export const Unrecorded = ({ words, children }: Props): JSX.Element | null =>
  words.length === 0 ? null : (
    <p class="desk-warning" role="alert" dir="auto">
      {t('words.unrecorded', { words: words.join('; ') })} {children}
    </p>
  )

/** What the desk's last form had, and this result on its item lacks. */
export function unrecordedIn(terms: Draft | undefined, result: Result): string[] {
  if (!terms || terms.item !== result.item || result.kind !== 'motion' || result.items) return []
  return unrecordedOf(
    [textBeforeCorrection(terms), textBeforeCorrection(result)],
    [terms.correction, result.correction],
  )
}
