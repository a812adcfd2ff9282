import type { ComponentChildren, JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { read } from '../../kit/request.ts'
import { useMeetingPath } from './meeting-path.ts'
import { t } from '../rules/texts.ts'

/** The members' address if it has no https, or null; undefined until the server has said. */
let known: string | null | undefined

/** The chair may sit at the server itself, where a browser needs no https, so the page cannot go by its own address. */
async function ask(path: string): Promise<void> {
  const answer = await read(path.replace(/[^/]+$/, 'address.json'))
  known = ((await answer.json()) as { plainHttp: string | null }).plainHttp
}

/** Warns the chair if members' devices cannot cast secret ballots. `children` offer a way out. */
export function PlainHttp({ children }: { children?: ComponentChildren }): JSX.Element | null {
  const path = useMeetingPath()
  const [told, tell] = useState(known)
  useEffect(() => {
    // After a failure the next view asks again.
    if (known === undefined)
      ask(path).then(
        () => tell(known),
        () => undefined,
      )
  }, [])
  const url = told ?? (isSecureContext ? null : location.origin)
  return url === null ? null : (
    <div class="desk-warning" role="status">
      <p>{t('secret.plainHttp', { url })}</p>
      {children}
    </div>
  )
}
