import type { JSX } from 'preact'
import { Meter } from '../meeting/assembly/meter.tsx'
import { sumsOf, turnoutOf } from './outcome.ts'
import type { Assembly } from '../meeting/assembly/protocol.ts'
import { hereOf } from '../meeting/assembly/sentences.ts'
import { words } from '../meeting/assembly/words.ts'
import { ruleOf, verdictSentence } from '../meeting/election/rule.ts'
import { words as ofElections } from '../meeting/election/words.ts'
import type { Poll, Result } from '../meeting/protocol.ts'

export { spokenResult } from './outcome.ts'

export const { numbered } = words
export const candidatesTitle = ofElections.candidates.title

/** Shows how many are present or represented, and whether that is a quorum. */
export function QuorumFigure({ assembly }: { assembly: Assembly }): JSX.Element {
  const { entitled, needed, quorate, rules } = assembly
  const here = hereOf(assembly, rules)
  const say = rules.quorum?.represented === false ? words.hereAlone : words.here
  return (
    <p class="figure quorum">
      <span>
        {say(here, entitled)}
        {needed > 0 && `, ${words.needed(needed)}`}
      </span>{' '}
      <b class={quorate ? '' : 'missing'}>
        {needed === 0 ? words.noneNeeded : quorate ? `✓ ${words.reached}` : words.notReached}
      </b>
    </p>
  )
}

/** Shows the question's decision rule, if it has one. */
export function Rule({ poll }: { poll: Poll }): JSX.Element | null {
  return poll.kind ? <p class="rule">{ruleOf(poll)}</p> : null
}

/** Shows a question's outcome, its arithmetic, and a bar that marks the required majority. */
export function Decided({ result }: { result: Result }): JSX.Element | null {
  const { kind, answers, outcome } = result
  if (!kind || !outcome) return null
  const { yes, of, needed, base, tally } = outcome
  return (
    <>
      <p class="verdict">{verdictSentence(result)}</p>
      {kind === 'motion' && base && of > 0 && <Meter value={yes} of={of} mark={needed} />}
      <p class="rule">
        {kind === 'motion' && `${sumsOf(answers, tally)} – `}
        {turnoutOf(outcome)}
      </p>
    </>
  )
}
