import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { helpWords } from './help.tsx'
import { serverPrefix } from './prefix.ts'
import { request } from './request.ts'

type Kinds = readonly ('privacy' | 'imprint')[]

/** Links to the privacy notice and the imprint, if the association has given them. `children` are further links. */
export function LegalLinks({ children }: { children?: ComponentChildren }): JSX.Element | null {
  const [kinds, setKinds] = useState<Kinds>([])
  const folder = `${serverPrefix() ?? ''}/help`
  useEffect(() => {
    request(`${folder}/legal.json`, { credentials: 'omit' })
      .then((answer) => answer.json() as Promise<Kinds>)
      // In front of pgeu-system, the web server may not pass this address on.
      .then(setKinds, () => undefined)
  }, [])
  return kinds.length > 0 || children ? (
    <p class="legal">
      {children}
      {kinds.map((kind) => (
        <a key={kind} href={`${folder}/${kind}`} target="_blank" rel="noreferrer">
          {helpWords(kind)}
        </a>
      ))}
    </p>
  ) : null
}
