import type { JSX } from 'preact'
import { useTeller } from './teller.ts'
import type { Poll } from '../live/protocol.ts'
import type { State } from '../live/state.ts'
import { Alarm } from './step.tsx'
import { t } from './texts.ts'

const namesOf = (people: readonly { name: string }[]): string => t.list(people.map(({ name }) => name))

/** Who can open a sealed ballot box, and who signs its papers. */
export const sealSentences = ({ tellers, signers }: Poll): string[] => [
  ...(tellers ? [tellers.length === 0 ? t('seal.none') : t('seal.by', { names: namesOf(tellers) })] : []),
  ...(signers ? [t('seal.signedBy', { names: namesOf(signers) })] : []),
]

/** The tellers whose pages have yet to give a key, to sign papers or to open the box. */
function awaitedSentence({ signers = [], tellers = [], phase }: Poll): string | null {
  if (phase === 'closed') return tellers.length > 0 ? t('seal.closed', { names: namesOf(tellers) }) : null
  const awaited = signers.filter(
    ({ member }) => (tellers.find((one) => one.member === member)?.unsigned ?? 1) > 0,
  )
  return phase === 'papers' && awaited.length > 0 ? t('seal.awaited', { names: namesOf(awaited) }) : null
}

/** Does a teller's duties. `notes` are for when no paper is being marked; `alarm` cannot wait until then. */
export function useTellerNotes(
  state: State,
  poll: Poll,
): { notes: JSX.Element | null; alarm: JSX.Element | null } {
  const standing = useTeller(state, poll)
  if (!poll.tellers) return { notes: null, alarm: null }
  const sentence = awaitedSentence(poll)
  const awaited = sentence === null ? null : <p class="hint">{sentence}</p>
  if (!standing) return { notes: awaited, alarm: null }
  const { key, signed, t: ofTeller } = standing
  // While papers are given out, the line that names the key may still be on its way.
  const isUnnamed = key === 'unnamed' && poll.phase !== 'papers'
  return {
    alarm: (
      <>
        {signed && signed.twice !== null && <Alarm text={ofTeller('twice', { name: signed.twice })} />}
        {isUnnamed && <Alarm text={ofTeller('unnamed')} />}
      </>
    ),
    notes: (
      <>
        {awaited}
        {!isUnnamed && (
          <p class="step-text" role="status">
            {ofTeller(key === 'named' && poll.phase === 'closed' ? 'opening' : key)}
          </p>
        )}
        {signed && (
          <details>
            <summary>{ofTeller('signed', { n: signed.names.length })}</summary>
            <p class="hint">{ofTeller('signedMore')}</p>
            <p dir="auto">{t.list(signed.names)}</p>
          </details>
        )}
      </>
    ),
  }
}
