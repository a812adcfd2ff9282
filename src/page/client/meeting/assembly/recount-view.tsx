import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import type { Recount } from '../ballot/types.ts'
import type { Result } from '../protocol.ts'
import { Alarm } from './alarm.tsx'
import { ballotsOf, listAddress } from './secret.ts'
import { words } from './words.ts'

const { secret } = words

/** Not everybody asks for the list at once. */
const maxWaitMs = 5000

/** What this page has found when it counted a secret vote by itself, and where all ballots are to be had. */
export function RecountView({ result, isSmall }: { result: Result; isSmall: boolean }): JSX.Element | null {
  const { id } = result
  const [found, tell] = useState<Recount | 'unread' | null>(null)
  useEffect(() => {
    const ballots = ballotsOf(id)
    if (!ballots) return
    const timer = setTimeout(
      () => void ballots.recount(listAddress(id)).then(tell, () => tell('unread')),
      Math.random() * maxWaitMs,
    )
    return () => clearTimeout(timer)
  }, [id])
  const counted = found === 'unread' ? null : found
  const isStray = counted !== null && ballotsOf(id)?.hasStrayPaper(counted)
  // A result folds as soon as somebody speaks, which must neither stop the count nor hide what is wrong.
  if (isSmall && !isStray && counted?.isRight !== false) return null
  return (
    <>
      {isStray && <Alarm text={secret.inYourName} />}
      <p role="status">
        {found !== null &&
          (found === 'unread'
            ? secret.unread
            : found.isRight
              ? secret.recounted(found.counted.length, found.ballots)
              : secret.wrong)}{' '}
        {found !== null && found !== 'unread' && found.proof !== null && (
          <a
            class="link"
            download="ballots-missing.json"
            href={`data:application/json,${encodeURIComponent(found.proof)}`}
          >
            {secret.proof}
          </a>
        )}{' '}
        <a class="link" href={listAddress(id)} target="_blank" rel="noopener">
          {secret.list}
        </a>
      </p>
    </>
  )
}
