import type { JSX } from 'preact'
import { useMeetingPath } from './meeting-path.ts'
import { t } from '../rules/texts.ts'

/** The two pages to print. Their addresses have no key, since a browser prints the address too. */
export function GuideLinks(): JSX.Element {
  const path = useMeetingPath()
  return (
    <>
      {(['chair', 'member'] as const).map((reader) => (
        <a key={reader} href={path.replace(/[^/]+$/, `${reader}-guide`)} target="_blank" rel="noopener">
          {t(`guide.${reader}`)}
        </a>
      ))}
    </>
  )
}
