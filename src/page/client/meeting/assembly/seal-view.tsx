import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { digestText } from '../../../../meeting/ballot/texts.ts'
import { linesAfter } from '../../kit/talk/log.ts'
import { minutesAddress } from '../addresses.ts'
import type { State } from '../state.ts'
import { type Computed, computeDigest, type SealedLine } from './digest.ts'
import type { Seal } from './protocol.ts'
import { words } from './words.ts'

async function check({ meeting, log }: State, seal: Seal): Promise<Computed> {
  const answer = await fetch(`${minutesAddress}.lines.json`, { cache: 'no-store' })
  if (!answer.ok || !meeting) return { type: 'unknown' }
  return await computeDigest(meeting.id, seal, (await answer.json()) as SealedLine[], linesAfter(log, 0))
}

/** Shows the record's latest digest, with which a member can check the minutes later, and whose word it is. */
export function SealView({ state, seal }: { state: State; seal: Seal }): JSX.Element {
  const { title, more, minutes, computed } = words.seal
  // In a crowd thousands of pages would fetch the record at once, so there it takes a click.
  const [attempt, setAttempt] = useState(state.here === 0 ? 1 : 0)
  const [known, setKnown] = useState<{ of: string; found: Computed } | null>(null)
  const hasLines = state.log.last >= seal.line
  const of = `${seal.hash} ${attempt} ${hasLines}`
  useEffect(() => {
    let isCurrent = true
    if (attempt > 0)
      void check(state, seal)
        .catch((): Computed => ({ type: 'unknown' }))
        .then((found) => isCurrent && setKnown({ of, found }))
    return () => (isCurrent = false)
  }, [of])
  const found = known?.of === of ? known.found : null
  const isUnknown = attempt === 0 || found?.type === 'unknown'
  return (
    <section class="seal">
      <p>
        {title} <code>{digestText(seal.hash)}</code>
      </p>
      {found?.type === 'other' ? (
        <p role="alert">
          <strong>{computed.other}</strong>
        </p>
      ) : (
        <p class="hint">
          {found?.type === 'same' ? computed.same(found.lines) : isUnknown ? computed.unknown : computed.busy}{' '}
          {isUnknown && (
            <button type="button" onClick={() => setAttempt(attempt + 1)}>
              {computed.check}
            </button>
          )}
        </p>
      )}
      <p class="hint">
        {more}{' '}
        <a href={minutesAddress} target="_blank" rel="noopener">
          {minutes}
        </a>
      </p>
    </section>
  )
}
