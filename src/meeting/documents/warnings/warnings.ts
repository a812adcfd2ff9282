// What the minutes say of officers' acts, by their weight.

import { catalogue } from '../../../texts/catalogue.ts'
import english from '../../../texts/en/warnings.json' with { type: 'json' }
import type { MinutesFacts } from '../../minutes/facts.ts'
import type { Vote } from '../minutes/votes.ts'
import type { Wording } from '../minutes/wording.ts'

const warningTexts = catalogue('warnings', english)

/** `lead` names nobody, and is fit for the public. `detail` says what was done, by whom and to whom, and may be empty. */
export type Warning = Readonly<{ lead: string; detail: string }>

/** The notes that stand at one decision, wherever it is printed. */
export function warningsAt(facts: MinutesFacts, vote: Vote, { t }: Wording): Warning[] {
  const isReopened = facts.circumstances?.reopened !== undefined && vote.poll.decision !== undefined
  return isReopened ? [{ lead: warningTexts(t.language)('reopened'), detail: '' }] : []
}

/** The sentence at the end of the short minutes, if any vote was touched. */
export function closingRemarks(facts: MinutesFacts, { t }: Wording): string[] {
  const incidents = facts.long?.incidents ?? facts.incidents ?? []
  const n = new Set(incidents.flatMap((one) => ('member' in one && 'by' in one ? one.member : []))).size
  return n > 0 ? [warningTexts(t.language)('closing', { n })] : []
}

/** For the full version: the touches that no other section of it lists. */
export function touchLines(_facts: MinutesFacts, _wording: Wording): string[] {
  return []
}
