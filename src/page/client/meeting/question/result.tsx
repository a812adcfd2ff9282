import type { JSX } from 'preact'
import { Awaited } from '../../kit/awaited.tsx'
import type { Result as Ended } from '../../live/protocol.ts'
import { usePart } from '../use-part.ts'
import { Decided } from '../../ballot/decided.tsx'
import { OwnRecount } from './recount.tsx'
import { bltAddress } from '../../ballot/secret.ts'
import type { Item } from '../../live/assembly/items.ts'

/** What came of a vote: the verdict, the numbers of its method, and this page's check of a secret ballot. */
export function Result({ result, agenda }: { result: Ended; agenda: readonly Item[] }): JSX.Element {
  const outcome = result.annulled ? null : result.outcome
  const ranked = outcome?.election?.ranked
  const { part: ranks } = usePart('ranked', ranked !== undefined)
  return (
    <>
      <Decided result={result} agenda={agenda}>
        {outcome && result.mode === 'secret' && <OwnRecount poll={result.id} />}
        {ranked && ranks && <ranks.Ranked result={result} count={ranked} blt={bltAddress(result.id)} />}
        {ranked && ranks && <ranks.FirstPreferences result={result} />}
      </Decided>
      {ranked && !ranks && <Awaited />}
    </>
  )
}
