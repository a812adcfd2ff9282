import type { JSX } from 'preact'
import { DoubtOnMajority } from '../../forms/rules/doubt.tsx'
import { doubtAtVote } from '../../forms/terms/open-majority.ts'
import type { Draft } from '../../live/protocol.ts'
import type { State } from '../../live/state.ts'

type CheckProps = { state: State; terms: Draft; onAnswer: (majority: string) => void }

/** Before its vote, asks about a motion that names the club rules and for which nobody has chosen a majority. */
export function MajorityCheck({ state, terms, onAnswer }: CheckProps): JSX.Element {
  const { majority } = terms
  const { majorities = {} } = state.assembly?.rules ?? {}
  return (
    <DoubtOnMajority
      doubt={doubtAtVote(state, terms)}
      majorities={majorities}
      value={typeof majority === 'string' ? majority : undefined}
      onAnswer={onAnswer}
    />
  )
}
