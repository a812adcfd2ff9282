import { useEffect } from 'preact/hooks'
import type { VoteData } from '../../../meeting/long/data.ts'
import { useKept } from '../kit/kept.ts'
import type { Vault } from '../kit/vault.ts'
import type { VoteClient } from './client.ts'

/** The tracking codes of the ballot that counted at the press, and of the new one once that is encrypted. */
type BegunBallot = Readonly<{ former: string | null; tracker: string | null }>

type OwnBallot = Readonly<{
  /** The tracking code of the last ballot from this device that the server stored. */
  tracker: string | null
  /** Whether that ballot no longer counts. */
  isLost: boolean
  /** Whether a ballot was begun on this device, and the server does not have it. */
  isUnarrived: boolean
  /** Call it at the press, and again before sending. */
  begin: (tracker: string | null) => void
  /** Call it with the code of the stored ballot, or with null after a refusal. */
  end: (tracker: string | null) => void
}>

/** What this device knows of its secret ballot. A phone can discard the page at any step, so each is kept for the next tab. */
export function useOwnBallot(client: VoteClient, vault: Vault, { secret }: VoteData): OwnBallot {
  const [confirmed, keepConfirmed] = useKept<string | null>(vault, 'tracker', null)
  const [begun, keepBegun] = useKept<BegunBallot | null>(vault, 'begun', null)
  const counting = secret?.cast?.code ?? null
  const hasArrived = counting !== null && counting === begun?.tracker
  const tracker = hasArrived ? counting : confirmed
  // From the end on, the server no longer knows whose each ballot is.
  const isKnown = secret?.stage !== 'done' && secret?.stage !== 'abandoned'
  const isLost = isKnown && tracker !== null && tracker !== counting

  function end(stored: string | null): void {
    if (stored !== null) keepConfirmed(stored)
    keepBegun(null)
  }
  useEffect(() => {
    if (hasArrived) end(counting)
  }, [hasArrived])
  // Another tab may have sent that ballot.
  useEffect(() => void (isLost && client.refresh()), [tracker])
  return {
    tracker,
    isLost,
    isUnarrived: begun !== null && (isKnown ? begun.former === counting : begun.tracker === null),
    begin: (next) => keepBegun({ former: counting, tracker: next }),
    end,
  }
}
