import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { loadPart } from '../kit/part.ts'
import { useAwaiting } from './awaiting.ts'
import { Fault } from './controls.tsx'
import * as hooks from './hooks.ts'
import type * as vote from './parts/vote.ts'
import type { SectionProps } from './section.ts'
import { t } from './texts.ts'

/** Loads the pages of a vote without a meeting, and shows one. `id` is `new` for the empty form. The tab `advance` is a meeting's. */
export function VotePart({ id, tab, ...props }: SectionProps & { id: string; tab: string }): JSX.Element {
  const [part, set] = useState<typeof vote | null>(null)
  const [failures, fail] = useState(0)
  useEffect(() => void loadPart<typeof vote>('vote', hooks, fail).then(set), [])
  useAwaiting(!part && failures === 0)
  if (!part) return <Fault>{failures > 0 ? t('partMissing') : null}</Fault>
  if (tab === 'advance') return <part.AdvanceVotes id={Number(id) || 0} />
  return id === 'new' ? (
    <part.NewVote key={tab} {...props} tab={tab} />
  ) : (
    <part.Vote key={id} {...props} id={Number(id) || 0} tab={tab} />
  )
}
