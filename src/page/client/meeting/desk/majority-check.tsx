import type { JSX } from 'preact'
import { DoubtOnMajority } from '../../forms/rules/doubt.tsx'
import { doubtOn } from '../../forms/terms/open-majority.ts'
import type { Item } from '../../live/assembly/items.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

type CheckProps = { state: State; item: Item; terms: Draft; onAnswer: (majority: string) => void }

/** Before its vote, asks about a motion that names the club rules and for which nobody has chosen a majority. */
export function MajorityCheck({ state, item, terms, onAnswer }: CheckProps): JSX.Element | null {
  const { kind, purpose, majority } = terms
  if (purpose !== 'choice' && (kind !== 'motion' || purpose !== 'motion')) return null
  const { majorities = {} } = state.assembly?.rules ?? {}
  return (
    <DoubtOnMajority
      doubt={doubtOn(state, item, terms)}
      majorities={majorities}
      value={typeof majority === 'string' ? majority : undefined}
      onAnswer={onAnswer}
    />
  )
}
