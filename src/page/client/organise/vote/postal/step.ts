import { useMemo } from 'preact/hooks'
import type { DeskData } from '../../../../../meeting/long/data.ts'
import type { DeskPost } from '../../../../../meeting/long/secret/data.ts'
import { useKept } from '../../../kit/kept.ts'
import { openVault } from '../../../kit/vault.ts'

export type StepProps = { desk: DeskData; post: DeskPost; onDone: () => Promise<void> }

/** What is ticked or typed, and not stored yet. Counting takes an hour, in which the page may be loaded anew. */
export function useUnsent<Value>(
  meeting: number,
  name: string,
): [Value | null, (value: Value | null) => void] {
  const vault = useMemo(() => openVault(`postal count ${meeting}`), [meeting])
  return useKept<Value | null>(vault, name, null)
}
