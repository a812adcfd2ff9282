import type { JSX } from 'preact'
import { useEffect } from 'preact/hooks'
import { Cross } from '../../kit/icons.tsx'
import type { Ballots, Recount } from '../ballot/types.ts'
import { useTools } from '../hooks.ts'
import type { Result } from '../protocol.ts'
import { Alarm } from './alarm.tsx'
import { ballotsOf, listAddress, redrawSecretViews, useSecretChanges } from './secret.ts'
import { words } from './words.ts'

const { secret } = words

/** A random delay keeps pages from all fetching the list at once. */
const maxWaitMs = 5000
const maxAttempts = 3

/** `found` is null while the count is under way. */
type Count = { result: Result; found: Recount | 'unread' | null; isStray: boolean; isDismissed: boolean }

/** Recounts by poll id. They outlive the result card, which the next question removes. */
const counts = new Map<number, Count>()
/** The polls whose result is on the page. */
const shown = new Set<number>()

const isAlarming = ({ found, isStray }: Count): boolean =>
  isStray || found === 'unread' || found?.isRight === false

async function countAgain(result: Result, ballots: Ballots): Promise<void> {
  const count: Count = { result, found: null, isStray: false, isDismissed: false }
  counts.set(result.id, count)
  let found: Recount | null = null
  for (let attempt = 0; attempt < maxAttempts && !found; attempt++) {
    await new Promise((resolve) => setTimeout(resolve, Math.random() * maxWaitMs))
    found = await ballots.recount(listAddress(result.id), result.tally ?? []).catch(() => null)
  }
  count.found = found ?? 'unread'
  count.isStray = found !== null && ballots.hasStrayPaper(found)
  redrawSecretViews()
}

/** Recounts each secret vote that ends, and shows problems with those whose result is no longer displayed. */
export function Recounts({ result }: { result: Result | null }): JSX.Element {
  const { texts } = useTools()
  useSecretChanges()
  useEffect(() => {
    const ballots = result?.outcome && ballotsOf(result.id)
    if (result && ballots && !counts.has(result.id)) void countAgain(result, ballots)
  })
  const dismiss = (count: Count): void => {
    count.isDismissed = true
    redrawSecretViews()
  }
  return (
    <>
      {Array.from(counts.values())
        .filter((count) => isAlarming(count) && !count.isDismissed && !shown.has(count.result.id))
        .map((count) => (
          <section key={count.result.id} class="recount" aria-label={count.result.question}>
            <div role="alert">
              <strong dir="auto">{count.result.question}</strong>
              <Findings poll={count.result.id} />
            </div>
            <button type="button" class="bare" aria-label={texts.closeResult} onClick={() => dismiss(count)}>
              <Cross />
            </button>
          </section>
        ))}
    </>
  )
}

/** Shows this page's own recount of a secret vote, and links to the list of ballots. */
export function RecountView({
  result: { id },
  isSmall,
}: {
  result: Result
  isSmall: boolean
}): JSX.Element | null {
  useSecretChanges()
  useEffect(() => {
    shown.add(id)
    redrawSecretViews()
    return () => {
      shown.delete(id)
      redrawSecretViews()
    }
  }, [id])
  const count = counts.get(id)
  // A result collapses as soon as somebody speaks, but that must not hide a problem.
  return isSmall && !(count && isAlarming(count)) ? null : <Findings poll={id} />
}

function Findings({ poll }: { poll: number }): JSX.Element {
  const { found = null, isStray = false } = counts.get(poll) ?? {}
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
        <a class="link" href={listAddress(poll)} target="_blank" rel="noopener">
          {secret.list}
        </a>
      </p>
    </>
  )
}
