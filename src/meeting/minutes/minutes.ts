import type { Change } from '../model/change.ts'
import { changeIn, type Part } from '../model/part.ts'
import { digestText } from '../parts/ballot/texts.ts'
import type { Meeting } from '../model/view.ts'
import type { SealData } from './data.ts'
import { type SystemLine, systemLine } from '../model/lines.ts'

/** A new seal of the record. `changed` lists the lines whose older seals no longer match. */
export type SealJob = SealData &
  Readonly<{
    type: 'seal'
    /** Whether to write the digest into the record, which makes everybody who saves the log a witness. */
    isSaid: boolean
    changed: readonly number[]
    /** The final seal has the address of the minutes. */
    address: string | null
    /** The facts contradict the record, so there are no minutes. */
    isRefused?: true
  }>

const changedLine = (line: number): SystemLine => systemLine('recordChanged', { line })

/** Announces a seal that is already stored, unless the meeting is closed. */
export function tellSeal(
  { state }: Meeting,
  { line, hash, isSaid, changed, address, isRefused }: SealJob,
): Change {
  if (state === 'closed') return changeIn('minutes', [])
  const digest = isSaid ? [systemLine('digest', { digest: digestText(hash) })] : []
  const refusal = isRefused ? [systemLine('minutesInvalid')] : []
  // The chair may have reopened the meeting while the seal was made.
  const where = address !== null && state === 'finished' ? [systemLine('minutesAddress', { address })] : []
  return changeIn('minutes', [...changed.map(changedLine), ...digest, ...where, ...refusal], undefined, {
    type: 'sealed',
    seal: { line, hash },
  })
}

const eventOf = (seal: SealData) => ({ type: 'seal', data: seal }) as const

export const minutes: Part<'minutes'> = {
  commands: {},
  decide: (_meeting, _by, command): never => command,
  build: (stored = null) => stored,
  pack: (seal) => seal,
  apply({ assembly }, fact) {
    if (fact.type === 'part' && fact.part === 'minutes') assembly.parts.minutes = fact.fact.seal
  },
  tell: (_meeting, fact) =>
    fact.type === 'part' && fact.part === 'minutes'
      ? [{ to: 'everyone', event: eventOf(fact.fact.seal) }]
      : [],
  greet({ assembly }) {
    const seal = assembly.parts.minutes
    const told = seal ? [eventOf(seal)] : []
    return () => told
  },
}
