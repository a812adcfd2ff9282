import type { JSX } from 'preact'
import { useEffect, useRef, useState } from 'preact/hooks'
import { countedIn } from '../../../meeting/voting/needed.ts'
import type { Assembly } from '../live/assembly/protocol.ts'
import { Gauge } from '../ballot/gauge.tsx'
import { hasEarlierQuorum, needsQuorum, sharesHere } from '../ballot/shares.tsx'
import { t } from './texts.ts'

type QuorumProps = { assembly: Assembly }

export const QuorumBadge = ({ assembly }: QuorumProps): JSX.Element | null =>
  !needsQuorum(assembly) ? null : hasEarlierQuorum(assembly) ? (
    <span class="badge plain">{t('quorum.earlier')}</span>
  ) : (
    <span class={assembly.quorate ? 'badge' : 'badge no'}>
      {t(assembly.quorate ? 'quorum.yes' : 'quorum.no')}
    </span>
  )

/** Those who are represented are in the first figure only if they count towards the quorum. */
export const presenceOf = ({ present, represented, presentAlone, entitled }: Assembly): string =>
  t(presentAlone ? 'quorum.hereInPerson' : 'quorum.here', {
    n: presentAlone ? present : present + represented,
    represented,
    of: entitled,
  })

/** Attendance against the quorum. */
export function Quorum({ assembly }: QuorumProps): JSX.Element {
  const { advance, entitled, needed, rules } = assembly
  const asked = rules.quorum?.represented === false ? 'quorum.neededInPerson' : 'quorum.needed'
  return (
    <div class="attendance">
      <p class="spread">
        <span>{presenceOf(assembly)}</span> <QuorumBadge assembly={assembly} />
      </p>
      {needed > 0 && <Gauge value={countedIn(assembly)} of={entitled} mark={needed} />}
      {advance && <p class="hint">{t('quorum.advance', { n: advance })}</p>}
      {assembly.shares && <p class="hint">{sharesHere(assembly)}</p>}
      {needed > 0 && <p class="hint">{t(asked, { n: needed })}</p>}
      {!needsQuorum(assembly) && <p class="hint">{t('quorum.none')}</p>}
    </div>
  )
}

const spokenMs = 8000

/** Returns a region that screen readers read out, and the function that puts a sentence there for a while. */
export function useSpoken(): [JSX.Element, (sentence: string) => void] {
  const [spoken, speak] = useState('')
  useEffect(() => {
    const timer = setTimeout(() => speak(''), spokenMs)
    return () => clearTimeout(timer)
  }, [spoken])
  return [
    <p class="hidden" role="status">
      {spoken}
    </p>,
    speak,
  ]
}

/** Screen readers hear of the attendance only when the quorum is reached or lost. */
export function QuorumAnnouncer({ assembly }: QuorumProps): JSX.Element {
  const { quorate, needed } = assembly
  const [region, speak] = useSpoken()
  const before = useRef(quorate)
  useEffect(() => {
    if (before.current !== quorate)
      speak(
        assembly.shares?.quorum
          ? `${t(quorate ? 'quorum.yes' : 'quorum.no')}. ${sharesHere(assembly)}`
          : t(quorate ? 'quorum.reached' : 'quorum.lost', { n: countedIn(assembly), needed }),
      )
    before.current = quorate
  }, [quorate])
  return region
}
