import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { withKey } from '../kit/key.ts'
import { loadPart } from '../kit/part.ts'
import { linkPath } from './addresses.ts'
import * as hooks from './hooks.ts'
import type * as part from './parts/post.ts'
import type { VoteProps } from './voting.tsx'

/** What the person in charge has to do about the postal ballots. */
export function PostalDuty({ client, data }: Pick<VoteProps, 'client' | 'data'>): JSX.Element | null {
  const [loaded, setLoaded] = useState<typeof part | null>(null)
  useEffect(() => void loadPart<typeof part>('post', hooks).then(setLoaded), [])
  return loaded && <loaded.ConfirmPost client={client} data={data} linkPath={withKey(linkPath)} />
}
