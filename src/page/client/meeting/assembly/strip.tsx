import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { Check } from '../../kit/icons.tsx'
import { Meter } from './meter.tsx'
import type { Assembly } from './protocol.ts'
import { hereOf } from './sentences.ts'
import { words } from './words.ts'

const spokenMs = 8000

/** Shows attendance against the quorum. Screen readers hear it only when the quorum is reached or lost. */
export function Strip({ assembly }: { assembly: Assembly }): JSX.Element {
  const { entitled, needed, quorate, rules } = assembly
  const here = hereOf(assembly, rules)
  return (
    <section class={`quorum${quorate ? ' there' : ''}`} aria-label={words.quorum}>
      <p>
        {(rules.quorum?.represented === false ? words.hereAlone : words.here)(here, entitled)}
        {needed > 0 && <>, {words.needed(needed)}</>}{' '}
        <span class="tag">
          {needed === 0 ? (
            words.noneNeeded
          ) : quorate ? (
            <>
              <Check /> <span class="reached">{words.reached}</span>
            </>
          ) : (
            words.notReached
          )}
        </span>
      </p>
      {needed > 0 && <Meter value={here} of={entitled} mark={needed} />}
      <QuorumAnnouncer assembly={assembly} />
    </section>
  )
}

function QuorumAnnouncer({ assembly }: { assembly: Assembly }): JSX.Element {
  const { quorate, needed, entitled } = assembly
  const [spoken, speak] = useState('')
  const before = useRef(quorate)
  useEffect(() => {
    if (before.current === quorate) return
    before.current = quorate
    const here = hereOf(assembly, assembly.rules)
    speak(quorate ? words.tellReached(here, entitled) : words.tellLost(here, needed))
    const timer = setTimeout(() => speak(''), spokenMs)
    return () => clearTimeout(timer)
  }, [quorate])
  return (
    <p class="hidden" role="status">
      {spoken}
    </p>
  )
}
