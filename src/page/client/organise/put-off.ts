import type { NeedKind } from '../../../association/home/data.ts'
import { wallNow } from '../kit/clock.ts'
import { useKept } from '../kit/kept.ts'
import { openVault } from '../kit/vault.ts'

const weekMs = 7 * 86_400_000
const vault = openVault('organise')

type PutOff = { isPutOff: (kind: NeedKind) => boolean; putOff: (kind: NeedKind) => void }

/** Hides advice for a week, from this organiser in this browser. The others still get it. */
export function usePutOff(organiser: number): PutOff {
  const [times, keep] = useKept<Partial<Record<NeedKind, number>>>(vault, `putOff.${organiser}`, {})
  return {
    // A clock that was wrong must not hide it for longer.
    isPutOff: (kind) => Math.abs(wallNow() - (times[kind] ?? -Infinity)) < weekMs,
    putOff: (kind) => keep({ ...times, [kind]: wallNow() }),
  }
}
