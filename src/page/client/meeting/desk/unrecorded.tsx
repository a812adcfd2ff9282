// Words that one officer was typing when another went ahead. They stay in sight until they are recorded or dismissed.

import type { JSX } from 'preact'
import { textBeforeCorrection } from '../../../../meeting/voting/words.ts'
import { t } from '../../forms/terms/texts.ts'
import { unrecordedName } from '../../forms/unsaved/names.ts'
import { useKept } from '../../live/hooks.ts'
import { fold } from '../../live/prepared.ts'
import type { State } from '../../live/state.ts'
import { textToAmend } from '../../../../meeting/parts/agenda/standing/wording.ts'
import type { Local } from './phase.ts'

type Typed = readonly (string | undefined)[]

const nothing: readonly string[] = []

function recordedIn({ agenda, poll, result }: State): Set<string> {
  const ofVotes = [poll, result].flatMap((vote) =>
    vote ? [textBeforeCorrection(vote), vote.correction] : [],
  )
  const ofItems = agenda.flatMap((item) => [item.text, textToAmend(agenda, item), item.mover, item.seconder])
  return new Set(['', ...ofVotes, ...ofItems].map((words = '') => fold(words)))
}

export function typedAtDesk({ review, amending, wording }: Local): Typed {
  const terms = review?.terms.kind === 'motion' && !review.terms.items ? review.terms : {}
  return [textBeforeCorrection(terms), review?.terms.correction, amending?.text, wording]
}

/** `rescue` takes what a form had when the meeting went on. */
export function useUnrecorded(state: State): { notice: JSX.Element | null; rescue: (typed: Typed) => void } {
  const [words, keep] = useKept(unrecordedName, nothing)
  function rescue(typed: Typed): void {
    const all = [...new Set([...words, ...typed])].flatMap((one) => one ?? [])
    if (all.length === 0) return
    const recorded = recordedIn(state)
    keep(all.filter((one) => !recorded.has(fold(one))))
  }
  const notice =
    words.length === 0 ? null : (
      <p class="desk-warning" role="alert" dir="auto">
        {t('words.unrecorded', { words: words.join('; ') })}{' '}
        <button type="button" class="link" onClick={() => keep(nothing)}>
          {t('do.leaveSo')}
        </button>
      </p>
    )
  return { notice, rescue }
}
