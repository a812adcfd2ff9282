// The word for what has become of a motion. Pages import this file, so it must import nothing server-only.

import type english from '../../../texts/en/outcomes.json'
import type { Texts } from '../../../texts/texts.ts'

export type MotionOutcome = Readonly<{
  verdict: 'carried' | 'rejected' | 'accepted' | 'disposed'
  /** What was put. `title` is a motion without words of its own, `approval` is of minutes or a report, and `step` whatever resolves no words, such as an amendment. */
  on: 'motion' | 'title' | 'approval' | 'clause' | 'step'
  /** The chair's words for how it was disposed of. */
  how?: string | undefined
}>

const carriedAs = { motion: 'resolved', title: 'adopted', approval: 'approved', step: 'carried' } as const

export function outcomeWord({ verdict, on, how }: MotionOutcome, outcomes: Texts<typeof english>): string {
  if (verdict === 'disposed') return how ?? outcomes('disposed')
  if (verdict === 'accepted') return outcomes('accepted')
  if (verdict === 'rejected') return outcomes(on === 'clause' ? 'struck' : 'rejected')
  return on === 'clause' ? outcomes('clause') : outcomes('carried', { as: carriedAs[on] })
}
