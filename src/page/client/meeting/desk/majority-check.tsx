import type { JSX } from 'preact'
import { majorityDoubt } from '../../../../meeting/voting/majority-doubt.ts'
import { DoubtOnMajority } from '../../forms/rules/doubt.tsx'
import { termsOf } from '../../forms/terms/terms.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

type CheckProps = { state: State; item: Item; terms: Draft; onAnswer: (majority: string) => void }

/** Before its vote, asks about a motion that names the club rules and for which nobody has chosen a majority. */
export function MajorityCheck({ state, item, terms, onAnswer }: CheckProps): JSX.Element | null {
  const { kind, purpose, question, text = item.text, majority } = terms
  if (kind !== 'motion' || purpose !== 'motion' || termsOf(item, state).majority) return null
  const { majorities = {} } = state.assembly?.rules ?? {}
  return (
    <DoubtOnMajority
      doubt={majorityDoubt({ kind, title: item.title, text: `${question}\n${text}` }, majorities)}
      majorities={majorities}
      value={typeof majority === 'string' ? majority : undefined}
      onAnswer={onAnswer}
    />
  )
}
