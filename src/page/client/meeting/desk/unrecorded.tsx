// Words that one officer was typing when another went ahead. They stay in sight until they are recorded or dismissed.

import type { JSX } from 'preact'
import { textBeforeCorrection } from '../../../../meeting/voting/words.ts'
import { termsOf } from '../../forms/terms/terms.ts'
import { t } from '../../forms/terms/texts.ts'
import { fold } from '../../live/prepared.ts'
import type { State } from '../../live/state.ts'
import { textToAmend } from '../../../../meeting/parts/agenda/standing/wording.ts'
import type { Typed } from './typed.ts'
import { useDeskValue } from '../../forms/unsaved/meeting-drafts.ts'

const nothing: readonly string[] = []

function recordedIn(state: State): Set<string> {
  const { agenda, poll, result } = state
  const ofVotes = [poll, result].flatMap((vote) =>
    vote ? [vote.question, textBeforeCorrection(vote), vote.correction, ...(vote.wordings ?? [])] : [],
  )
  const ofItems = agenda.flatMap((item) => [
    termsOf(item, state).question,
    item.text,
    textToAmend(agenda, item),
    item.mover,
    item.seconder,
  ])
  return new Set(['', ...ofVotes, ...ofItems].map((words = '') => fold(words)))
}

/** `rescue` takes what a form had when the meeting went on. `overtaken` is shown too, until `onDismiss`. */
export function useUnrecorded(
  state: State,
  overtaken: Typed = nothing,
  onDismiss?: () => void,
): { notice: JSX.Element | null; rescue: (typed: Typed) => void } {
  const [kept, keep] = useDeskValue('table.unrecorded', nothing)
  function withTyped(typed: Typed): readonly string[] {
    const all = [...new Set([...kept, ...typed])].flatMap((one) => one ?? [])
    if (all.length === 0) return nothing
    const recorded = recordedIn(state)
    return all.filter((one) => !recorded.has(fold(one)))
  }
  const rescue = (typed: Typed): void => keep(withTyped(typed))
  function dismiss(): void {
    keep(nothing)
    onDismiss?.()
  }
  const words = withTyped(overtaken)
  const notice =
    words.length === 0 ? null : (
      <p class="desk-warning" role="alert" dir="auto">
        {t('words.unrecorded', { words: words.join('; ') })}{' '}
        <button type="button" class="link" onClick={dismiss}>
          {t('do.leaveSo')}
        </button>
      </p>
    )
  return { notice, rescue }
}
