import type { JSX } from 'preact'
import { useEffect, useState } from 'preact/hooks'
import { CopyLink, readOwnLink } from '../kit/copy-link.tsx'
import { pagePath } from '../live/addresses.ts'

export function OwnLink(): JSX.Element | null {
  const [link, setLink] = useState<string | null>(null)
  useEffect(() => void readOwnLink(pagePath).then(setLink), [])
  return link === null ? null : <CopyLink link={link} look="link" />
}
