import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { loadPart } from '../kit/part.ts'
import { useAwaiting } from './awaiting.ts'
import { Fault } from './controls.tsx'
import * as hooks from './hooks.ts'
import type * as prepare from './parts/prepare.ts'
import type { PreparationProps } from './prepare/preparation.tsx'
import { t } from './texts.ts'

/** Loads the editors of a meeting's rules and agenda, and shows them. */
export function PreparePart(props: PreparationProps): JSX.Element {
  const [part, set] = useState<typeof prepare | null>(null)
  const [failures, fail] = useState(0)
  useEffect(() => void loadPart<typeof prepare>('prepare', hooks, fail).then(set), [])
  useAwaiting(!part && failures === 0)
  return part ? <part.Preparation {...props} /> : <Fault>{failures > 0 ? t('partMissing') : null}</Fault>
}
